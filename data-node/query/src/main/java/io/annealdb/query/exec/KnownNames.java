package io.annealdb.query.exec;

/**
 * What shards have answered when earlier statements of this node were planned. It is never taken
 * for true: see {@link Assumptions}. Any thread may use it.
 */
public final class KnownNames {
    private final KnownFields columns;
    private final KnownUnions unions;

    /**
     * @param bytesMax of heap, about
     */
    public KnownNames(long bytesMax) {
        this.columns = new KnownFields(bytesMax / 3 * 2);
        this.unions = new KnownUnions(bytesMax / 3);
    }

    KnownFields columns() {
        return columns;
    }

    KnownUnions unions() {
        return unions;
    }
}
