package io.annealdb.data.http;

import java.util.Optional;

/** What {@code /health} tells of the node. */
public interface NodeHealth {
    /** Why the node does not take writes or do its work; empty if it does. */
    Optional<String> trouble();

    /** What it has yet to receive of what it missed before its start; empty once it has. */
    default Optional<String> catchingUp() {
        return Optional.empty();
    }

    /** What is wrong while it does its work all the same; "" if nothing is. */
    default String warning() {
        return "";
    }
}
