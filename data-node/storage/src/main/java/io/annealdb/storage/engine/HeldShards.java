package io.annealdb.storage.engine;

import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.ShardFolders;
import io.annealdb.storage.shard.state.ShardCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards that a folder holds, made, brought back and opened; those that cannot be opened are
 * tried again after a while. Changed under the engine's lock, and by the loading of {@link
 * PendingShards}; looking a shard up needs no lock.
 */
final class HeldShards {
    private static final Logger LOG = LoggerFactory.getLogger(HeldShards.class);

    /** Where the content of a shard is that this folder does not hold. */
    enum Origin {
        /** It has none. */
        NEW,
        /** It was here. */
        LOST,
        /** They will copy it here. */
        OTHER_OWNERS
    }

    private static final String LOST = "this data folder does not have it, but the node owns it";
    private static final Duration OPEN_AGAIN = Duration.ofSeconds(5);

    /** Threads that help to open shards at a start; each holds a log in memory. */
    private static final int OPENING_HELPERS = 3;

    /** The newest shards, which writes and dashboards want first. */
    static final int OPENED_AT_START = 8;

    private record Unopened(ShardList.Entry entry, String why, Cooldown tried) {}

    private final EngineOptions options;
    private final Directory root;
    private final InstantSource clock;
    private final ShardList list;
    private final Journal journal;
    private final DroppedFolders dropped;
    private final UnlistedFolders unlisted;
    private final Databases databases;
    private final NavigableMap<ShardId, HeldShard> shards = new ConcurrentSkipListMap<>();
    private final Map<ShardId, Unopened> unopened = new ConcurrentSkipListMap<>();
    private final PendingShards pending = new PendingShards(this::loadListed);
    private final Runnable replayed;
    private volatile Set<ShardId> newest = Set.of();

    /**
     * @param replayed is called after a helper has loaded a shard, whose rows may be in a cache
     */
    HeldShards(
            EngineOptions options,
            Directory root,
            InstantSource clock,
            ShardList list,
            Journal journal,
            DroppedFolders dropped,
            Databases databases,
            Runnable replayed) {
        this.replayed = replayed;
        this.options = options;
        this.root = root;
        this.clock = clock;
        this.list = list;
        this.journal = journal;
        this.dropped = dropped;
        this.unlisted = new UnlistedFolders(root);
        this.databases = databases;
    }

    /** Loads it if it is pending. */
    Optional<Shard> get(ShardId id) {
        return Optional.ofNullable(loadAndGet(id));
    }

    private HeldShard loadAndGet(ShardId id) {
        pending.load(id);
        return shards.get(id);
    }

    /** Of one that is loaded or pending; never waits. */
    Optional<ShardSpec> spec(ShardId id) {
        return pending.spec(id).or(() -> Optional.ofNullable(shards.get(id)).map(Shard::spec));
    }

    /** Of all: pending, loaded and unopened. Never waits. */
    List<ShardSpec> specs() {
        Map<ShardId, ShardSpec> all = new LinkedHashMap<>();
        pending.specs().forEach(spec -> all.put(spec.id(), spec));
        unopened.forEach((id, shard) -> all.put(id, shard.entry().spec()));
        shards.forEach((id, shard) -> all.put(id, shard.spec()));
        return List.copyOf(all.values());
    }

    boolean isPending(ShardId id) {
        return pending.spec(id).isPresent();
    }

    int pendingCount() {
        return pending.size();
    }

    /**
     * @throws IOException if one is not held
     */
    List<HeldShard> get(List<ShardId> ids) throws IOException {
        List<HeldShard> found = new ArrayList<>(ids.size());
        for (ShardId id : ids) {
            HeldShard shard = loadAndGet(id);
            if (shard == null) {
                throw new IOException("shard " + id + " is not in this folder");
            }
            found.add(shard);
        }
        return found;
    }

    /** Those that are loaded, in the order of their numbers; later ones show in it. */
    Collection<HeldShard> loaded() {
        return shards.values();
    }

    /** The first of them whose number is not less. */
    Optional<Shard> loadedFrom(ShardId id) {
        return Optional.ofNullable(shards.ceilingEntry(id)).map(Map.Entry::getValue);
    }

    /** All of them, once none is pending. */
    Collection<HeldShard> all() {
        pending.load(spec -> true);
        return shards.values();
    }

    /** Returns once no shard of a database is pending. */
    void load(String database) {
        pending.load(spec -> spec.database().equals(database));
    }

    List<HeldShard> of(String database) {
        load(database);
        return shards.values().stream()
                .filter(shard -> shard.spec().database().equals(database))
                .toList();
    }

    /** Whether any shard, in whatever state, is such a one. */
    boolean holdsAny(Predicate<ShardSpec> wanted) {
        return pending.specs().stream().anyMatch(wanted)
                || unopened.values().stream().anyMatch(shard -> wanted.test(shard.entry().spec()))
                || shards.values().stream().anyMatch(shard -> wanted.test(shard.spec()));
    }

    /** Each with the reason why it cannot be opened now. */
    Map<ShardSpec, String> unopened() {
        Map<ShardSpec, String> all = new LinkedHashMap<>();
        unopened.values().forEach(each -> all.put(each.entry().spec(), each.why()));
        return all;
    }

    int unopenedCount() {
        return unopened.size();
    }

    /**
     * At the start: all that are listed are pending, after what unfinished ones have left is gone.
     * Those that are not whole, or may not be, are loaded at once: a pending shard is reported as
     * whole.
     */
    void start() throws IOException {
        try {
            unlisted.sweep(list.entries());
        } catch (IOException e) {
            LOG.warn("What unfinished shards have left is not removed: {}", e.getMessage());
        }
        List<ShardList.Entry> entries = list.entries();
        List<ShardId> ids = entries.stream().map(entry -> entry.spec().id()).toList();
        journal.keepOnly(ids);
        entries.forEach(pending::add);
        int opened = Math.min(ids.size(), Math.min(OPENED_AT_START, options.openShardsMax()));
        newest = Set.copyOf(ids.subList(ids.size() - opened, ids.size()));
        pending.load(spec -> journal.mayHaveLost(spec.id()) || isKnownNotWhole(spec));
    }

    /** As {@link io.annealdb.storage.Engine#loadNewest}. */
    void loadNewest(Scheduler scheduler) {
        startHelpers(scheduler, Math.min(OPENING_HELPERS, newest.size()), this::isNewest);
    }

    /** As {@link io.annealdb.storage.Engine#loadPending}. */
    void loadPending(Scheduler scheduler) {
        startHelpers(scheduler, Math.min(OPENING_HELPERS, pending.size()), spec -> true);
    }

    boolean isNewestPending() {
        return newest.stream().anyMatch(this::isPending);
    }

    private boolean isNewest(ShardSpec spec) {
        return newest.contains(spec.id());
    }

    private boolean isKnownNotWhole(ShardSpec spec) {
        return list.entry(spec.id())
                .filter(entry -> entry.health() != ShardHealth.WHOLE)
                .isPresent();
    }

    /** As {@link io.annealdb.storage.Engine#awaitNewest}. */
    void awaitNewest() {
        pending.load(this::isNewest);
    }

    private void startHelpers(Scheduler scheduler, int count, Predicate<ShardSpec> wanted) {
        for (int helper = 0; helper < count; helper++) {
            scheduler.execute(() -> pending.help(wanted, replayed));
        }
    }

    /** Before the engine closes: shards that are still pending stay on disk as they are. */
    void stop() {
        pending.cancel(entry ->
                unopened.put(entry.spec().id(), unopened(entry, "the storage engine is closed")));
    }

    /**
     * Opens a shard that is among the newest, or has rows to replay or anything unusual; {@link
     * ShardChecks} opens the others later. Whatever is thrown, it is held or unopened afterwards:
     * one that is neither would be made anew.
     */
    private void loadListed(ShardList.Entry entry) {
        ShardId id = entry.spec().id();
        try {
            openHeld(entry, !isNewest(entry.spec()));
        } catch (IOException e) {
            LOG.error("The node goes on without shard {}: {}", id, e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("The node goes on without shard {}", id, e);
        } finally {
            if (!shards.containsKey(id)) {
                journal.cannotTake(id);
                unopened.putIfAbsent(
                        id, unopened(entry, "shard " + id + " cannot be opened: see the log"));
            }
        }
    }

    private HeldShard openHeld(ShardList.Entry entry) throws IOException {
        return openHeld(entry, false);
    }

    /**
     * Opens a shard of the list once, or remembers why that is not possible now.
     *
     * @param mayRest whether it stays closed if it needs no opening
     */
    private HeldShard openHeld(ShardList.Entry entry, boolean mayRest) throws IOException {
        ShardId id = entry.spec().id();
        try {
            // An earlier attempt may have noted a loss in the list.
            HeldShard shard = held(list.entry(id).orElse(entry));
            if (journal.mayHold(id) || entry.hasFolders() && !(mayRest && restsUnopened(shard))) {
                shard.opened();
                shard.rest();
            }
            shards.put(id, shard);
            unopened.remove(id);
            return shard;
        } catch (IOException | UncheckedIOException e) {
            String why =
                    "shard "
                            + id
                            + " of database "
                            + entry.spec().database()
                            + " cannot be opened, and is left as it is: "
                            + e.getMessage();
            unopened.put(id, unopened(entry, why));
            throw new IOException(why, e);
        }
    }

    /** Also one that is known to be missing, and of which nothing is here. */
    private boolean restsUnopened(HeldShard shard) throws IOException {
        ShardSpec spec = shard.spec();
        return shard.restUnopened()
                || shard.health() == ShardHealth.MISSING
                        && hasNoFolders(spec)
                        && beginsWithoutDeletes(spec);
    }

    private boolean hasNoFolders(ShardSpec spec) throws IOException {
        return !root.exists(ShardFolders.dataFolder(spec))
                && !root.exists(ShardFolders.logFolder(spec));
    }

    private HeldShard held(ShardList.Entry entry) throws IOException {
        return databases.get(entry.spec().database()).held(entry);
    }

    private Unopened unopened(ShardList.Entry entry, String why) {
        return new Unopened(entry, why, new Cooldown(clock, OPEN_AGAIN).begin());
    }

    /** A shard that could not be opened; asked for again, it is tried again after a while. */
    private HeldShard openAgain(Unopened shard) throws IOException {
        if (!shard.tried().isOver()) {
            throw new IOException(shard.why());
        }
        HeldShard opened = openHeld(shard.entry());
        LOG.info("Shard {} is open now.", shard.entry().spec().id());
        return opened;
    }

    /** A shard that is not held, or not open yet. */
    HeldShard open(ShardSpec spec, Origin origin) throws IOException {
        if (dropped.holds(spec.id())) {
            return bringBack(spec);
        }
        Unopened unable = unopened.get(spec.id());
        return unable != null ? openAgain(unable) : make(spec, origin);
    }

    private HeldShard bringBack(ShardSpec spec) throws IOException {
        ShardList.Entry entry = dropped.giveBack(spec);
        list.put(entry);
        dropped.remove(spec.id());
        return openHeld(entry);
    }

    /** As {@link io.annealdb.storage.Engine#begin}. */
    void begin(Collection<ShardSpec> some) throws IOException {
        List<ShardList.Entry> begun = new ArrayList<>();
        long place = journal.place();
        for (ShardSpec spec : some) {
            if (options.journalBytesMax() > 0 && isNew(spec)) {
                begun.add(new ShardList.Entry(spec, ShardHealth.WHOLE, "", place));
            }
        }
        hold(begun);
    }

    /** As {@link io.annealdb.storage.Engine#beginAsMissing}. */
    void beginAsMissing(Collection<ShardSpec> some) throws IOException {
        // Without a manifest they would replay the journal's rows of a time when they were held.
        if (some.isEmpty() || list.journalFrom() > 0 || !root.list(Journal.FOLDER).isEmpty()) {
            return;
        }
        List<ShardList.Entry> lost = new ArrayList<>();
        for (ShardSpec spec : some) {
            if (isNew(spec) && hasNoFolders(spec)) {
                lost.add(new ShardList.Entry(spec, ShardHealth.MISSING, LOST));
            }
        }
        hold(lost);
        ShardCondition.logLosses(Each.map(lost, ShardList.Entry::spec), LOST);
    }

    private void hold(List<ShardList.Entry> entries) throws IOException {
        if (!entries.isEmpty()) {
            list.putAll(entries);
            for (ShardList.Entry entry : entries) {
                shards.put(entry.spec().id(), held(entry));
            }
        }
    }

    /** Whether nothing of a shard is here, and it needs no folders as long as it is empty. */
    private boolean isNew(ShardSpec spec) throws IOException {
        return spec(spec.id()).isEmpty()
                && !unopened.containsKey(spec.id())
                && !dropped.holds(spec.id())
                && !ShardFolders.leftovers(root, spec)
                && beginsWithoutDeletes(spec);
    }

    private boolean beginsWithoutDeletes(ShardSpec spec) throws IOException {
        return databases.get(spec.database()).store().keptDeletes(spec.grid().range()).isEmpty();
    }

    private HeldShard make(ShardSpec spec, Origin origin) throws IOException {
        if (origin == Origin.NEW) {
            begin(List.of(spec));
            if (shards.containsKey(spec.id())) {
                return shards.get(spec.id());
            }
        }
        try {
            return makeWithFolders(spec, origin);
        } catch (IOException | RuntimeException e) {
            sweepAfter(e, spec);
            throw e;
        }
    }

    /** The shard may be dropped before anybody makes it again. */
    private void sweepAfter(Exception failure, ShardSpec spec) {
        if (list.entries().stream().noneMatch(each -> each.spec().equals(spec))) {
            try {
                unlisted.sweep(spec);
            } catch (IOException e) {
                failure.addSuppressed(e); // the next start does it
            }
        }
    }

    private HeldShard makeWithFolders(ShardSpec spec, Origin origin) throws IOException {
        HeldShard shard = held(new ShardList.Entry(spec, ShardHealth.WHOLE, ""));
        try {
            shard.opened();
            list(shard, origin);
        } catch (IOException | RuntimeException e) {
            shard.close();
            throw e;
        }
        shards.put(spec.id(), shard);
        return shard;
    }

    private void list(HeldShard shard, Origin origin) throws IOException {
        if (origin == Origin.OTHER_OWNERS) {
            LOG.info(
                    "Shard {} of database {} is to be copied to this node.",
                    shard.spec().id(),
                    shard.spec().database());
            shard.markMissing("it is being copied to this node");
        } else if (origin == Origin.LOST
                || shard.rowCount() > 0
                || shard.health() != ShardHealth.WHOLE) {
            String why =
                    origin == Origin.LOST
                            ? LOST
                            : "its folder was found, but not in the list of shards held";
            ShardCondition.logLoss(shard.spec(), why);
            shard.markMissing(why);
        } else {
            list.put(new ShardList.Entry(shard.spec(), ShardHealth.WHOLE, ""));
        }
    }

    /** Rows of one that could not be opened may be in the journal alone, not in its folders. */
    void openToKeep(ShardId id) throws IOException {
        pending.load(id);
        Unopened unable = unopened.get(id);
        if (unable != null && journal.mayHold(id)) {
            openHeld(unable.entry());
        }
    }

    /** Takes a shard out of use; until it is forgotten it counts as unopened. */
    Optional<HeldShard> takeOut(ShardList.Entry entry, String why) {
        ShardId id = entry.spec().id();
        pending.load(id);
        unopened.put(id, unopened(entry, why));
        return Optional.ofNullable(shards.remove(id));
    }

    /** It goes on as it is after all. */
    void putBack(HeldShard shard) {
        shards.put(shard.spec().id(), shard);
        unopened.remove(shard.spec().id());
    }

    /** Nothing is left of it. */
    void forget(ShardId id) throws IOException {
        list.remove(id);
        unopened.remove(id);
        journal.forget(id);
    }
}
