package io.annealdb.storage;

import io.annealdb.points.Delete;
import io.annealdb.points.NameSource;
import io.annealdb.points.ShardId;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.DoubleSupplier;

/**
 * All shards of one data folder. It remembers, outside the shards' folders, every shard that it has
 * held ({@code shards.log}), so that a folder that is gone is a {@link ShardHealth#MISSING missing}
 * shard and never an empty one (rules.md O2). All methods may be called from any thread.
 *
 * <p>Just after a start most shards are <em>pending</em>: their logs are not replayed yet. A method
 * that returns a shard loads it first, unless it says that it never waits.
 */
public interface Engine extends Closeable {
    /** The random id of this data folder, kept in {@code node.id}; meta knows it. */
    UUID folderId();

    /**
     * The shard, made if this folder never held it. A new shard begins with the deletes that are
     * kept for its database.
     */
    Shard openOrCreate(ShardSpec spec) throws IOException;

    /**
     * Makes those of some shards that this folder never held, all in one step on disk. What cannot
     * be made so is left to {@link #openOrCreate}.
     */
    void begin(Collection<ShardSpec> some) throws IOException;

    /**
     * Notes a shard that this node owns by the image but that this folder, a new or an emptied one,
     * does not have: it is {@link ShardHealth#MISSING} until repair has filled it.
     */
    Shard openAsMissing(ShardSpec spec) throws IOException;

    /**
     * The same of many, in one step on disk: each gets its folders when it is first used. What
     * cannot be noted so is left to {@link #openAsMissing}.
     */
    void beginAsMissing(Collection<ShardSpec> some) throws IOException;

    /**
     * As {@link #openAsMissing}, of a shard that this node is to become an owner of: nothing was
     * lost.
     */
    Shard openToFill(ShardSpec spec) throws IOException;

    /** The shard if this folder has held it, whatever its health. */
    Optional<Shard> shard(ShardId id);

    /**
     * The names in several shards together. What fails is thrown by the result, as by a {@link
     * ShardView}.
     *
     * @param ids at least one
     * @param progress called as the work goes on; ends it by throwing
     * @throws IOException if this folder does not hold one, or they are not of one database
     */
    NameSource names(List<ShardId> ids, Runnable progress) throws IOException;

    /** Every shard that this folder has held and that was not dropped, but for those unopened. */
    List<Shard> shards();

    /** Of {@link #loadedShards} the one with that number, else the next. */
    Optional<Shard> loadedFrom(ShardId id);

    /** Those of {@link #shards} that are not pending; never waits. */
    List<Shard> loadedShards();

    /** Has the newest shards loaded in the background: writes and dashboards want them first. */
    void loadNewest();

    /** Whether {@link #awaitNewest} would wait. */
    boolean isNewestPending();

    /** Returns once the newest shards are loaded; it loads those that no thread has begun. */
    void awaitNewest();

    /**
     * Has all that are pending loaded in the background, the newest first. Until then older shards
     * are loaded on demand only, which leaves the processor to the rest of a start.
     */
    void loadPending();

    /** How many are pending. */
    int pendingCount();

    /** Whether {@link #shard} would have to load it first. */
    boolean isPending(ShardId id);

    /** Of a shard that is pending, or that {@link #shard} returns at once; never waits. */
    Optional<ShardSpec> spec(ShardId id);

    /** Of all shards of this folder, also those pending or unopened; never waits. */
    List<ShardSpec> specs();

    /** By database: how many series its shards in this folder hold, or held a moment ago. */
    Map<String, Integer> seriesCounts();

    /**
     * Reads the series of all databases again. Damage there is named in the log: shards keep all
     * that they hold, and a start mends it.
     */
    ShardScrub.Logs scrubSeries() throws IOException;

    /**
     * Shards that cannot be opened now, each with the reason: a later version wrote them, or the
     * disk refuses. Nothing of them is changed; {@link #openOrCreate} tries again. Never waits, so
     * a pending shard is not among them yet.
     */
    Map<ShardSpec, String> unopened();

    /**
     * Why rows are refused now, in words for the operator; empty if they are taken. Queries are
     * answered all the same.
     */
    Optional<String> writeRefusal();

    /** Whether rows were refused for want of disk space or heap at the last look; never waits. */
    boolean refusesWrites();

    /**
     * To be called after each garbage collection that has left little of the heap free: caches get
     * smaller, and if that is not enough rows are refused until there is room. Returns at once.
     *
     * @param liveShare collects all garbage, and returns the share of the heap that stays in use
     */
    void heapIsNearlyFull(DoubleSupplier liveShare);

    /** What will lead to refused rows unless somebody acts, for the operator; empty if nothing. */
    Optional<String> warning();

    /**
     * Takes a shard that meta has dropped, and remembers, out of use (rules.md D4). Its files are
     * kept where nothing reads them, until it is dropped for good, or the disk needs their room.
     * Opened once more, under whatever name, it is what it was. Does nothing if it is not held.
     */
    void keepDropped(ShardId id) throws IOException;

    /** Shards that are kept so. */
    Set<ShardId> dropped();

    /** The bytes that each of them takes on disk. */
    Map<ShardId, Long> droppedBytes() throws IOException;

    /** Drops a shard for good, also one set aside, on meta's record alone. */
    void drop(ShardId id) throws IOException;

    /**
     * Takes a shard that this node does not own out of use (rules.md O5): closed, forgotten, its
     * files put where nothing reads them. They go with {@link #dropOrphans}, or when meta drops the
     * shard. Does nothing if it is not held.
     */
    void setAside(ShardId id) throws IOException;

    /** Removes what was set aside of a shard; a copy that is held by now stays. */
    void dropOrphans(ShardId id) throws IOException;

    /** Shards that were set aside, with the bytes that they take on disk. */
    Map<ShardId, Long> orphans() throws IOException;

    /** The same without their sizes, for which each has to be measured once. */
    Set<ShardId> orphanIds() throws IOException;

    /**
     * Drops what is left of a database without its shards: series and kept deletes. Does nothing if
     * it has a shard, which may have come back since the caller looked.
     */
    void dropEmptyDatabase(String database) throws IOException;

    /** Keeps a delete for the shards of a database that this node may get later (rules.md D2). */
    void keepForNewShards(String database, Delete delete) throws IOException;

    /**
     * Forgets those of them that are stamped at or below the least closed stamp of all nodes: no
     * write or hint comes any more that they would hide (rules.md D2, R1).
     *
     * @param closedHlc a clock value, compared unsigned
     */
    void forgetKeptDeletes(String database, long closedHlc) throws IOException;

    /** Writes every cache into block files and closes. */
    @Override
    void close() throws IOException;
}
