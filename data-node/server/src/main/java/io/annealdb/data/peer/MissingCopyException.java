package io.annealdb.data.peer;

/**
 * The copy that was asked for is lost: of those that are not whole it has the least to show. On the
 * wire it is a refusal like any other, which nodes of all releases understand; the end of its
 * message tells it apart.
 */
public final class MissingCopyException extends RefusedException {
    private static final long serialVersionUID = 1;
    private static final String ENDING = "; it waits for a copy";

    public MissingCopyException(String why) {
        super(why + ENDING);
    }

    /** Whether a failure is one of these, of this node or of a peer. */
    public static boolean is(RuntimeException failure) {
        return String.valueOf(failure.getMessage()).endsWith(ENDING);
    }
}
