package io.annealdb.points;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Part of a scan that goes to several shards and needs of each series only the rows at one end of
 * time: as many as its limit, or, without one, a value of each field. A shard may leave out a
 * series of which another shard of the node has given these, so the caller has to merge the answers
 * of all shards. Any thread may use it.
 */
public final class ScanProgress {
    private final boolean oldestFirst;
    private final Map<Object, Object> states = new ConcurrentHashMap<>(2);

    /**
     * @param oldestFirst whether the oldest rows are needed, not the newest
     */
    public ScanProgress(boolean oldestFirst) {
        this.oldestFirst = oldestFirst;
    }

    /** A number that ascends with the distance of a time from the end that is needed. */
    public long distance(long time) {
        return oldestFirst ? time : ~time;
    }

    /**
     * What an engine remembers from one shard to the next.
     *
     * @param scope what these shards have in common
     */
    public <T> T state(Object scope, Class<T> type, Supplier<T> initial) {
        return type.cast(states.computeIfAbsent(scope, first -> initial.get()));
    }
}
