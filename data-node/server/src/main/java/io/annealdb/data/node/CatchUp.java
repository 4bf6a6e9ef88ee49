package io.annealdb.data.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether a node has replayed its logs and received its hints since its start. An upgrade must not
 * stop the next node before: hints on a node that is away are missing from answers, and nothing
 * says so. Any thread may ask.
 */
final class CatchUp {
    /** Hints that cannot be delivered must not keep all clients from a node for ever. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private final BooleanSupplier replays;
    private final Supplier<List<String>> holders;
    private final LongSupplier millis;
    private final long startMillis;

    /**
     * @param replays whether any of the newest shards is pending
     * @param holders names of the live nodes that may hold hints for it
     * @param millis of a steady clock
     */
    CatchUp(BooleanSupplier replays, Supplier<List<String>> holders, LongSupplier millis) {
        this.replays = replays;
        this.holders = holders;
        this.millis = millis;
        this.startMillis = millis.getAsLong();
    }

    /** Why not. A peer that is away is not awaited, but counts again when it is back. */
    Optional<String> pending() {
        if (replays.getAsBoolean()) {
            return Optional.of(
                    "it is replaying the logs of its newest shards. Next: wait; storage.shards.pending counts down");
        }
        List<String> names = holders.get();
        if (names.isEmpty() || millis.getAsLong() - startMillis >= PATIENCE.toMillis()) {
            return Optional.empty();
        }
        return Optional.of(
                "it has yet to receive its hints from "
                        + String.join(", ", names)
                        + ". Next: anneal hints");
    }
}
