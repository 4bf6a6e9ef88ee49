package io.annealdb.points;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Part of a scan that goes to several shards and needs of each series only the rows at one end of
 * time: as many as its limit, or, without one, a value of each field. A shard may leave out a
 * series of which another shard of the node has given these, so the caller has to merge the answers
 * of all shards. Where the caller needs these rows only of each group, the other series of that
 * group may be left out too. Any thread may use it.
 */
public final class ScanProgress {
    private final boolean oldestFirst;
    private final Optional<List<String>> groupTags;
    private final Map<Object, Object> states = new ConcurrentHashMap<>(2);

    /**
     * @param oldestFirst whether the oldest rows are needed, not the newest
     * @param groupTags series of a measurement with the same values of these are a group; empty if
     *     each series is needed
     */
    public ScanProgress(boolean oldestFirst, Optional<List<String>> groupTags) {
        this.oldestFirst = oldestFirst;
        this.groupTags = groupTags;
    }

    public Optional<List<String>> groupTags() {
        return groupTags;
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
