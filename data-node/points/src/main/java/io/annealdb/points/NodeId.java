package io.annealdb.points;

/** The number of a data node; meta hands it out, and it is never used again. */
public record NodeId(int value) implements Comparable<NodeId> {
    public NodeId {
        if (value < 1) {
            throw new IllegalArgumentException("node id must be positive: " + value);
        }
    }

    @Override
    public int compareTo(NodeId other) {
        return Integer.compare(value, other.value);
    }

    /** Written out: a record's own goes through method handles, slow until fully compiled. */
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId id && value == id.value;
    }

    @Override
    public int hashCode() {
        return Integer.hashCode(value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
