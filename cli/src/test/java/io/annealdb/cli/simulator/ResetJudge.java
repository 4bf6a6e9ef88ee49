package io.annealdb.cli.simulator;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;

/**
 * A copy that is whole after its reset holds all that has settled (rules.md R5): the next owner
 * that loses something is reset against it, and drops what it misses.
 */
final class ResetJudge {
    private ResetJudge() {}

    static void judge(ResetTask order, SimulatedNode owner, SimulatedNode witness) {
        try {
            Optional<Shard> own = whole(order, owner);
            Optional<Shard> other = whole(order, witness);
            if (own.isEmpty()
                    || other.isEmpty()
                    || !Set.copyOf(other.get().deletes()).containsAll(own.get().deletes())) {
                return;
            }
            Versions held = Versions.of(witness, order.shard());
            for (Versions.Value value : held.lackedBy(Versions.of(owner, order.shard()))) {
                long settled = settledAt(order, own.get().spec().grid(), value.row());
                if (held.stamps().get(value).hlc() <= settled && whole(order, owner).isPresent()) {
                    throw new BrokenInvariant(
                            "R5: %s is whole after its reset, and misses %s"
                                    .formatted(owner, value));
                }
            }
        } catch (UncheckedIOException | DamagedException e) {
            // The storm keeps a copy from being read.
        }
    }

    private static Optional<Shard> whole(ResetTask order, SimulatedNode node) {
        return node.up()
                ? node.life()
                        .engine
                        .shard(order.shard())
                        .filter(shard -> shard.health() == ShardHealth.WHOLE)
                : Optional.empty();
    }

    private static long settledAt(ResetTask order, GridGeometry grid, Versions.Row row) {
        int bucket = GridGeometry.bucket(new ItemHash(grid.key()).series(row.series()));
        return order.settled().at(grid.window(row.time()), bucket);
    }
}
