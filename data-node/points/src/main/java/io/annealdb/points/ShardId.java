package io.annealdb.points;

/** The number of a shard, unique in the cluster and never used again. */
public record ShardId(long value) implements Comparable<ShardId> {
    public ShardId {
        if (value < 1) {
            throw new IllegalArgumentException("shard id must be positive: " + value);
        }
    }

    @Override
    public int compareTo(ShardId other) {
        return Long.compare(value, other.value);
    }

    /** Written out: a record's own goes through method handles, slow until fully compiled. */
    @Override
    public boolean equals(Object other) {
        return other instanceof ShardId id && value == id.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
