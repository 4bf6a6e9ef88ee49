package io.annealdb.data.peer;

import io.annealdb.points.ShardId;
import java.io.IOException;

/**
 * One copy cannot be opened or written, while the node's others may be. On the wire it is a refusal
 * like any other; the words, which nodes of all releases use, tell it apart.
 */
public final class UnwritableShardException extends RefusedException {
    private static final long serialVersionUID = 1;

    private static final String OF_ROWS = "cannot write shard ";
    private static final String OF_DELETE = "cannot store the delete: ";

    private UnwritableShardException(String message) {
        super(message);
    }

    public static UnwritableShardException ofRows(ShardId shard, IOException why) {
        return new UnwritableShardException(OF_ROWS + shard + ": " + why);
    }

    public static UnwritableShardException ofDelete(IOException why) {
        return new UnwritableShardException(OF_DELETE + why);
    }

    /** Whether the failure of a peer is one of these. */
    public static boolean is(PeerException failure) {
        return failure.kind() == PeerException.Kind.REFUSED
                && (failure.getMessage().contains(OF_ROWS)
                        || failure.getMessage().contains(OF_DELETE));
    }
}
