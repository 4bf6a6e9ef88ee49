package io.annealdb.cli.check;

import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.points.parallel.ParallelCalls;
import io.annealdb.repair.ring.Batching;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Has owners compare a few small shards at a time, as a repair does, and large ones in turn. */
public final class SmallShards {
    private static final ParallelCalls CALLS =
            new ParallelCalls(work -> new Thread(work, "compare").start(), Batching.HOPS_AT_ONCE);

    private SmallShards() {}

    /**
     * @param work for one shard; in any thread
     * @return its results, in the order of the shards
     */
    public static <R> List<R> map(
            List<ShardPlace> places, OwnerRoots roots, Function<ShardPlace, R> work) {
        Map<ShardId, R> ofSmall = new ConcurrentHashMap<>();
        try {
            CALLS.forEach(
                    Each.filter(places, place -> isSmall(place, roots)),
                    place -> {
                        ofSmall.put(place.shard().id(), work.apply(place));
                        return true;
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("The comparison was interrupted; nothing was changed.");
        }
        return Each.map(
                places,
                place -> ofSmall.computeIfAbsent(place.shard().id(), large -> work.apply(place)));
    }

    static boolean isSmall(ShardPlace place, OwnerRoots roots) {
        return roots.of(place.shard().id()).values().stream()
                .allMatch(copy -> Batching.isSmall(copy.bytes(), 0));
    }
}
