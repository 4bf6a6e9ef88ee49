package io.annealdb.data.image;

import com.google.common.util.concurrent.Monitor;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.meta.client.ImageFollower;
import io.annealdb.meta.client.MetaService;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest cluster image that this node has seen: from the watch, from answers of meta, from
 * peers. It only ever moves forward, and only along one history: an image that has not come by this
 * one is from the past or of another meta service, and is not followed ({@link
 * io.annealdb.image.history.History}). The last one is kept on disk ({@link KeptImage}), so that
 * the node serves from it when it starts without meta. Any thread may use it.
 */
public final class ImageCache implements ClusterView, Closeable {
    /** What {@link #read} reads in the folder of a data node. */
    public static final String FILE = KeptImage.FILE;

    private static final Logger LOG = LoggerFactory.getLogger(ImageCache.class);

    /** A group that meta made is in the next linearizable image; more tries are for races. */
    private static final int ENSURE_ATTEMPTS = 3;

    /** Shard groups that one command asks for. */
    private static final int ENSURED_AT_ONCE = 1_000;

    /** How long the watch may take before meta is asked for an image that a peer spoke of. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    /** Longer than meta takes to start and elect, where it starts with this node. */
    private static final Duration START_OF_META = Duration.ofSeconds(8);

    /**
     * After so many heartbeats without a leader no election is under way. A meta node would hold a
     * call for longer than agents wait for a write.
     */
    private static final int LEADERLESS_BEATS_MAX = 10;

    private static final Duration WRITE_AGAIN = Duration.ofSeconds(10);

    /** Among the nodes that hints wait for: points that have no shard group yet. */
    private static final int UNASSIGNED = 0;

    private final KeptImage kept;
    private final MetaService meta;
    private final Scheduler scheduler;
    private final InstantSource clock;
    private final List<Consumer<ClusterImage>> listeners = new CopyOnWriteArrayList<>();
    private final Monitor advancing = new Monitor();
    private final AtomicBoolean asking = new AtomicBoolean();

    /** The highest version announced since the last fetch began; 0 if none. */
    private final AtomicLong announced = new AtomicLong();

    private final SharedQuestion newest;
    private final FailingCalls ensuring = new FailingCalls(last -> last);
    private final MetaStart metaStart = new MetaStart(START_OF_META);
    private volatile ClusterImage image;
    private volatile boolean metaAway;
    private final AtomicLong leaderlessBeats = new AtomicLong(); // in a row
    private volatile Set<NodeId> livingByMeta = Set.of();
    private volatile List<NodeLivenessProto> asMetaSeesThem = List.of(); // the living
    private volatile String metaTrouble = "";
    private Optional<ImageFollower> follower = Optional.empty();
    private boolean persisting; // guarded by persistLock
    private final Object persistLock = new Object();

    private ImageCache(KeptImage kept, MetaService meta, Scheduler scheduler, InstantSource clock) {
        this.kept = kept;
        this.meta = meta;
        this.scheduler = scheduler;
        this.clock = clock;
        this.image = kept.image();
        this.newest = new SharedQuestion(this::askMeta);
    }

    /** Begins with the image on disk; a damaged one is as good as none. */
    public static ImageCache open(
            Directory directory, MetaService meta, Scheduler scheduler, InstantSource clock)
            throws IOException {
        return new ImageCache(KeptImage.open(directory), meta, scheduler, clock);
    }

    /**
     * The image in a file that a node has kept.
     *
     * @throws DamagedException if it cannot be read
     */
    public static ClusterImage read(Directory directory, String file) throws IOException {
        return KeptImage.read(directory, file);
    }

    /** Follows meta from now on. */
    public synchronized void follow() {
        ImageFollower started = new ImageFollower(meta, scheduler, image.version(), this::advance);
        follower = Optional.of(started);
        started.start();
    }

    /** Called with each newer image, in order, one call at a time. */
    public void onChange(Consumer<ClusterImage> listener) {
        listeners.add(listener);
    }

    @Override
    public ClusterImage image() {
        return image;
    }

    /** Takes an image if it is newer than what is known, and of the same history. */
    public void advance(ClusterImage newer) {
        advancing.enter();
        try {
            if (!follows(image, newer)) {
                return;
            }
            image = newer;
            listeners.forEach(listener -> listener.accept(newer));
        } finally {
            advancing.leave();
        }
        synchronized (persistLock) {
            if (persisting) {
                return;
            }
            persisting = true;
        }
        scheduler.execute(this::persist);
    }

    /** Whether an image takes the place of the one that is known. */
    static boolean follows(ClusterImage image, ClusterImage newer) {
        if (image.version() == 0) {
            return newer.version() > 0;
        }
        if (newer.rules() < image.rules()) {
            return false; // a peer of an older release has left out what it does not know
        }
        return switch (newer.history().on(image.point(), newer.version())) {
            case HOLDS -> newer.version() > image.version() || newer.rules() > image.rules();
            case GAVE_UP -> true;
            case MISSES, CONTRADICTS -> false;
        };
    }

    /** What meta says now has all in it that this node knew before it asked. */
    private void askMeta() throws MetaUnavailableException {
        ClusterImage known = image;
        ClusterImage answered = meta.image(true);
        checkHistory(known, answered);
        advance(answered);
    }

    /**
     * Refuses what meta says if it is older than this node, or of another history.
     *
     * @throws MetaUnavailableException if it is: this node goes on as if meta were away
     */
    public void checkHistory(ClusterImage known, ClusterImage answered)
            throws MetaUnavailableException {
        String trouble = "";
        if (known.version() > 0) {
            trouble =
                    switch (answered.history().on(known.point(), answered.version())) {
                        case HOLDS, GAVE_UP -> "";
                        case MISSES, CONTRADICTS -> olderThan(known, answered);
                    };
        }
        if (!trouble.equals(metaTrouble)) {
            metaTrouble = trouble;
            if (trouble.isEmpty()) {
                LOG.info("The metadata of the meta service is up to date again.");
            } else {
                LOG.error(trouble);
            }
        }
        if (!trouble.isEmpty()) {
            throw new MetaUnavailableException(trouble);
        }
    }

    private static String olderThan(ClusterImage known, ClusterImage answered) {
        return "The meta service is older than what this node knows: it has version %d of the cluster's metadata, this node version %d of a later history. This node goes on with what it has; nothing can be changed until meta is recovered: anneal meta recover"
                .formatted(answered.version(), known.version());
    }

    @Override
    public String metaTrouble() {
        return metaTrouble;
    }

    /** Where it cannot be written, it is tried again until it can. */
    private void persist() {
        ClusterImage newest = image;
        boolean written = false;
        try {
            kept.keep(newest);
            written = true;
        } catch (IOException | RuntimeException | Error e) {
            LOG.error(
                    "The cluster's metadata could not be kept in {}: {}. Look at the disk.",
                    KeptImage.FILE,
                    e.toString());
        }
        boolean again;
        synchronized (persistLock) {
            again = !written || image != newest;
            persisting = again;
        }
        if (again) {
            scheduler.after(written ? Duration.ZERO : WRITE_AGAIN, this::persist);
        }
    }

    @Override
    public ClusterImage linearizable() throws MetaUnavailableException {
        newest.ask();
        return image;
    }

    /**
     * An image at least as new as one that a peer has spoken of.
     *
     * @throws MetaUnavailableException if it is not known here and meta does not answer
     */
    public ClusterImage atLeast(long version) throws MetaUnavailableException {
        return image.version() >= version ? image : linearizable();
    }

    /**
     * Waits for a version that a peer has, and for the listeners to have taken it.
     *
     * @return whether it is here
     */
    public boolean await(long version, Duration timeout) {
        heardOf(version);
        Monitor.Guard arrived = advancing.newGuard(() -> image.version() >= version);
        boolean inTime = advancing.enterWhenUninterruptibly(arrived, timeout);
        if (inTime) {
            advancing.leave();
        }
        return inTime;
    }

    /**
     * Somebody knows a newer image. The watch will most likely bring it; if it does not, meta is
     * asked.
     */
    public void heardOf(long version) {
        if (version > image.version()) {
            announced.accumulateAndGet(version, Math::max);
            scheduleFetch();
        }
    }

    private void scheduleFetch() {
        if (announced.get() > image.version() && asking.compareAndSet(false, true)) {
            scheduler.after(PATIENCE, this::fetchAnnounced);
        }
    }

    private void fetchAnnounced() {
        long version = announced.getAndSet(0);
        try {
            atLeast(version);
        } catch (MetaUnavailableException e) {
            LOG.debug("image {} is somewhere, but meta is away", version);
        } finally {
            asking.set(false); // not before: a new image may wait for the disk
            scheduleFetch();
        }
    }

    /**
     * A meta node has said how far its image has come. A follower may be a moment late; whether
     * meta itself is older than this node it is asked then.
     */
    public void heardFromMeta(long version) {
        heardOf(version);
        if (version < image.version() || !metaTrouble.isEmpty()) {
            try {
                linearizable();
            } catch (MetaUnavailableException e) {
                LOG.debug("meta is behind, or away", e);
            }
        }
    }

    /** Takes meta's answer to a heartbeat; empty if there was none. */
    public void afterHeartbeat(Optional<HeartbeatReply> reply) {
        metaAway = reply.map(HeartbeatReply::getLeaderless).orElse(true);
        if (!metaAway) {
            metaStart.leaderAnswered();
        }
        boolean leaderless = metaAway && reply.isPresent();
        leaderlessBeats.updateAndGet(before -> leaderless ? before + 1 : 0);
        List<NodeLivenessProto> living =
                reply.stream()
                        .flatMap(answer -> answer.getNodesList().stream())
                        .filter(node -> node.getState().equals("alive"))
                        .toList();
        livingByMeta =
                living.stream()
                        .map(node -> new NodeId(node.getNodeId()))
                        .collect(Collectors.toUnmodifiableSet());
        asMetaSeesThem = living;
    }

    /** For whom a node keeps hints, as meta says; for nobody if meta does not see it alive. */
    public Set<NodeId> hintTargets(NodeId holder) {
        return asMetaSeesThem.stream()
                .filter(node -> node.getNodeId() == holder.value())
                .flatMap(node -> node.getHintedList().stream())
                .filter(node -> node != UNASSIGNED)
                .map(NodeId::new)
                .collect(Collectors.toSet());
    }

    /** Notes that this node has started from its last image, while meta had no leader. */
    public void startedWithoutMeta() {
        metaStart.expect();
    }

    @Override
    public void awaitStartOfMeta() {
        metaStart.await();
    }

    @Override
    public boolean metaIsAway() {
        return metaAway;
    }

    @Override
    public boolean hasUnassignedPoints() {
        return asMetaSeesThem.stream().anyMatch(node -> node.getHintedList().contains(UNASSIGNED));
    }

    @Override
    public Set<NodeId> livingByMeta() {
        return livingByMeta;
    }

    @Override
    public boolean mayMissGroups(RetentionPolicyInfo policy, long maxTime) {
        if (!metaAway) {
            return false;
        }
        long last = Math.min(maxTime, TimeUnit.MILLISECONDS.toNanos(clock.millis()));
        return policy.groupAt(last).isEmpty();
    }

    @Override
    public Optional<DatabaseInfo> database(String name) throws MetaUnavailableException {
        Optional<DatabaseInfo> known = image.database(name);
        return known.isPresent() ? known : linearizable().database(name);
    }

    /**
     * Makes the shard groups of a policy for given times, where there are none, and returns an
     * image that has them. Very many are made by one command after the other: each is answered in
     * time, and meta decides others between them.
     *
     * @param times ns
     * @param living nodes that meta should prefer as owners
     */
    public ClusterImage ensureGroups(
            String database, String policy, Collection<Long> times, Collection<NodeId> living)
            throws MetaUnavailableException {
        if (leaderlessBeats.get() > LEADERLESS_BEATS_MAX) {
            throw new MetaUnavailableException(
                    "The meta nodes have no leader, so no shard group can be made. Start a majority of them.");
        }
        List<Long> all = List.copyOf(times);
        long version = 0;
        for (int from = 0; from < all.size(); from += ENSURED_AT_ONCE) {
            List<Long> some = all.subList(from, Math.min(all.size(), from + ENSURED_AT_ONCE));
            MetaCommand command = ensure(database, policy, some, living);
            version = ensuring.run(() -> meta.execute(command)).getImageVersion();
        }
        for (int i = 0; i < ENSURE_ATTEMPTS && image.version() < version; i++) {
            linearizable();
        }
        return image;
    }

    private MetaCommand ensure(
            String database, String policy, List<Long> times, Collection<NodeId> living) {
        return MetaCommand.newBuilder()
                .setNow(clock.millis())
                .setEnsureGroups(
                        EnsureGroups.newBuilder()
                                .setDatabase(database)
                                .setRetentionPolicy(policy)
                                .addAllTimes(times)
                                .addAllLiving(living.stream().map(NodeId::value).toList()))
                .build();
    }

    @Override
    public synchronized void close() {
        follower.ifPresent(ImageFollower::close);
        try {
            kept.close();
        } catch (IOException e) {
            LOG.warn("{} could not be closed: {}", KeptImage.FILE, e.toString());
        }
    }
}
