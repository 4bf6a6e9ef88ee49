package io.annealdb.query.exec;

/** A node does not send totals that hold so many different values: it is to be asked for rows. */
public final class TooManyValuesException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooManyValuesException(long bytesMax) {
        super(
                "the values take more than " + bytesMax + " bytes; ask for the rows",
                null,
                false,
                false);
    }
}
