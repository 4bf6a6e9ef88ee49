package io.annealdb.data.local;

import com.google.common.collect.Iterables;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.GroupChanges;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NameSource;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Fence;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the engine's shards in step with the cluster image. A shard that this node owns and that
 * its folder never held is new, and made at once, so that the folder's own list names it before
 * anything in it is acknowledged; but if meta knows that this node has held it, it was lost with
 * another folder, or since an older copy of this one was put back, and is missing (rules.md O2);
 * one that this node is to be filled with begins as missing, when it is first needed: each takes
 * five fsyncs, and a drain brings thousands in one image. What is not to be here any more is for
 * {@link UnownedShards}, and is found again should meta bring it back. Any thread may use it.
 */
public final class OwnedShards {
    private static final Logger LOG = LoggerFactory.getLogger(OwnedShards.class);

    /** Database of those that {@link #intoDropped} opens: meta takes no name with a slash. */
    private static final String REOPENED = "dropped/";

    /** Something that was under way to a shard. */
    interface Late {
        LateOutcome into(Shard shard) throws IOException;
    }

    private final Engine engine;
    private final NodeId self;
    private final UnownedShards unowned;
    private final Supersession supersession;

    /** The image that all here is in step with; empty if that is not known. Guarded by this. */
    private ClusterImage followed = ClusterImage.EMPTY;

    /**
     * What has dropped more shards than one call drops; empty if none are left. Guarded by this.
     */
    private Optional<ClusterImage> dropping = Optional.empty();

    /** Whether {@link #intoDropped} has opened any. Guarded by this. */
    private boolean reopened;

    /**
     * Held shards that the followed image may not have: opened by another image, gone from this
     * one, or not dropped for a failure. So an image costs what has changed, not what is held.
     */
    private final Set<ShardId> mayBeDropped = new ConcurrentSkipListSet<>();

    /**
     * @param rpcAddress that this process advertises
     */
    public OwnedShards(Engine engine, NodeId self, String rpcAddress) {
        this.supersession = new Supersession(self, engine.folderId().toString(), rpcAddress);
        this.engine = engine;
        this.self = self;
        this.unowned = new UnownedShards(engine, self);
    }

    /** This node's copy of a shard that the image places here. */
    public Shard open(ClusterImage image, ShardPlace place) throws IOException {
        Optional<String> refusal = superseded();
        if (refusal.isPresent()) {
            throw new RefusedException(refusal.get());
        }
        Optional<Shard> held = engine.shard(place.shard().id());
        if (held.isPresent()) {
            return held.get();
        }
        return open(image, place, spec(place));
    }

    /** Whether {@link #open} would have to load the shard first. */
    boolean isPending(ShardId id) {
        return engine.isPending(id);
    }

    /** As {@link Engine#names}, of shards that were opened. */
    NameSource names(List<ShardId> shards, Runnable progress) throws IOException {
        return engine.names(shards, progress);
    }

    private Shard open(ClusterImage image, ShardPlace place, ShardSpec spec) throws IOException {
        try {
            if (isFilledAt(self, image, spec.id())) {
                return engine.openToFill(spec);
            }
            return isLost(image, place) ? engine.openAsMissing(spec) : engine.openOrCreate(spec);
        } finally {
            mayBeDropped.add(spec.id());
        }
    }

    private static ShardSpec spec(ShardPlace place) {
        return new ShardSpec(
                place.shard().id(),
                place.database().name(),
                place.policy().name(),
                place.shard().grid());
    }

    /** Whether a shard that this folder does not hold is not simply new. */
    private boolean isLost(ClusterImage image, ShardPlace place) {
        return isFilledAt(self, image, place.shard().id())
                || image.dataNode(self)
                        .map(node -> hasHeld(node, place.shard().id()))
                        .orElse(false);
    }

    /** Whether a node is to become an owner of a shard and is filled with it now. */
    public static boolean isFilledAt(NodeId node, ClusterImage image, ShardId shard) {
        return image.shard(shard)
                .flatMap(place -> place.shard().owner(node))
                .filter(owner -> owner.state() == OwnerState.FILLING)
                .isPresent();
    }

    private boolean isOwnFolder(DataNodeInfo node) {
        return node.folderId().equals(engine.folderId().toString());
    }

    /** Why this process is no member any more; empty while it is one. Takes no lock. */
    public Optional<String> superseded() {
        return supersession.why();
    }

    private boolean hasHeld(DataNodeInfo node, ShardId shard) {
        if (!isOwnFolder(node)) {
            throw new RefusedException(supersession.withAnotherFolder());
        }
        return node.hasHeld(shard);
    }

    /**
     * Opens what is owned and not open yet, drops what meta has dropped.
     *
     * @return whether {@link #followMore} must be called from now on
     */
    public synchronized boolean follow(ClusterImage image) {
        boolean wasDropping = dropping.isPresent();
        dropping = Optional.empty();
        take(image, wasDropping);
        return dropping.isPresent() && !wasDropping;
    }

    /**
     * Drops some more of very many shards.
     *
     * @return whether it must be called again
     */
    public synchronized boolean followMore() {
        Optional<ClusterImage> image = dropping;
        dropping = Optional.empty();
        image.ifPresent(this::drop);
        return dropping.isPresent();
    }

    /**
     * Has a shard that was dropped, and can be brought back, take what was under way to it, also if
     * it was dropped before this node, an owner, had made its copy. It is open then until {@link
     * #dropReopened}.
     *
     * @return empty if this node has no copy of it, and would get none
     */
    Optional<LateOutcome> intoDropped(ClusterImage image, ShardId id, Late late)
            throws IOException {
        engine.shard(id); // waits for the replay of its log, under no lock that images need
        return intoLoaded(image, id, late);
    }

    private synchronized Optional<LateOutcome> intoLoaded(ClusterImage image, ShardId id, Late late)
            throws IOException {
        Optional<ShardPlace> place = image.setAside(id);
        if (place.isEmpty() || !holds(id) && !comesBackHere(place.get())) {
            return Optional.empty();
        }
        reopened = true;
        ShardSpec spec =
                new ShardSpec(
                        id, REOPENED, place.get().policy().name(), place.get().shard().grid());
        Shard shard = open(image, place.get(), spec);
        Optional<Fence> fence = shard.settling().fence();
        if (fence.isPresent()) {
            shard.settling().liftFence(fence.get().repairId()); // that ring ended with the shard
        }
        return Optional.of(late.into(shard));
    }

    private boolean holds(ShardId id) {
        return engine.spec(id).isPresent()
                || engine.dropped().contains(id)
                || unopened().contains(id);
    }

    private Set<ShardId> unopened() {
        return engine.unopened().keySet().stream().map(ShardSpec::id).collect(Collectors.toSet());
    }

    private boolean comesBackHere(ShardPlace dropped) {
        return dropped.shard()
                .owner(self)
                .filter(owner -> owner.state() != OwnerState.FILLING)
                .isPresent();
    }

    /**
     * Sets aside again what {@link #intoDropped} has opened; to be called now and then.
     *
     * @return whether {@link #followMore} must be called from now on
     */
    public synchronized boolean dropReopened() {
        if (!reopened || followed.version() == 0 || dropping.isPresent()) {
            return false;
        }
        reopened = false;
        drop(followed);
        return dropping.isPresent();
    }

    private void take(ClusterImage image, boolean wasDropping) {
        Set<ShardId> unopened = unopened();
        ClusterImage before = unopened.isEmpty() ? followed : ClusterImage.EMPTY;
        followed = ClusterImage.EMPTY;
        supersession.follow(image);
        Optional<String> superseded = superseded();
        if (superseded.isPresent() || image.dataNode(self).isEmpty()) {
            LOG.error(
                    "{}", superseded.orElse("Node " + self + " is not in the cluster's metadata."));
            return;
        }
        List<ShardPlace> placed = placedSince(before, image);
        begin(image, placed);
        boolean opened = true;
        for (ShardPlace place : placed) {
            ShardId id = place.shard().id();
            boolean made = engine.spec(id).isPresent() || unopened.contains(id);
            if (made || !isFilledAt(self, image, id)) {
                opened &= opens(image, place);
            }
        }
        boolean sameDatabases =
                before.databases().stream()
                        .map(DatabaseInfo::id)
                        .toList()
                        .equals(image.databases().stream().map(DatabaseInfo::id).toList());
        noteGone(before, image);
        boolean lookAtAll = before.version() == 0 || !sameDatabases;
        if (lookAtAll) {
            engine.specs().stream()
                    .map(ShardSpec::id)
                    .filter(image::hasDropped)
                    .forEach(mayBeDropped::add);
        }
        if (lookAtAll
                || wasDropping
                || Iterables.any(mayBeDropped, image::hasDropped)
                || unowned.removeSetAside(image)) {
            drop(image);
        }
        followed = opened ? image : ClusterImage.EMPTY;
    }

    private boolean opens(ClusterImage image, ShardPlace place) {
        try {
            releaseIfRenamed(place);
            if (!engine.isPending(place.shard().id())) {
                open(image, place);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.error("shard {} cannot be opened: {}", place.shard().id(), e.toString());
            return false;
        }
    }

    private void noteGone(ClusterImage before, ClusterImage image) {
        GroupChanges.between(
                before,
                image,
                (database, policy, gone, come) ->
                        gone.stream()
                                .flatMap(group -> group.shards().stream())
                                .forEach(shard -> mayBeDropped.add(shard.id())));
        for (ShardId id : mayBeDropped) {
            mayBeDropped.remove(id); // first: another thread may make the copy just now
            if (image.shard(id).isEmpty() && engine.spec(id).isPresent()) {
                mayBeDropped.add(id);
            }
        }
    }

    /**
     * Notes what is new in one step on disk, however many shards a write has called for; likewise
     * what was lost with a disk.
     */
    private void begin(ClusterImage image, List<ShardPlace> placed) {
        try {
            List<ShardSpec> fresh = new ArrayList<>();
            List<ShardSpec> lost = new ArrayList<>();
            for (ShardPlace place : placed) {
                ShardId id = place.shard().id();
                if (engine.spec(id).isEmpty() && !isFilledAt(self, image, id)) {
                    (isLost(image, place) ? lost : fresh).add(spec(place));
                }
            }
            if (!lost.isEmpty() || !fresh.isEmpty()) {
                engine.beginAsMissing(lost);
                engine.begin(fresh);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("New shards are made one by one: {}", e.toString());
        }
    }

    /** What an image places here, without what stands as it did in one that was followed. */
    private List<ShardPlace> placedSince(ClusterImage before, ClusterImage image) {
        if (before.version() == 0) {
            return image.shardsOf(self);
        }
        List<ShardPlace> placed = new ArrayList<>();
        GroupChanges.between(
                before,
                image,
                (database, policy, gone, come) ->
                        come.stream()
                                .flatMap(group -> group.shards().stream())
                                .filter(shard -> shard.owner(self).isPresent())
                                .map(shard -> new ShardPlace(database, policy, come.get(), shard))
                                .forEach(placed::add));
        return placed;
    }

    /** What was dropped may be brought back under another name before this node has seen either. */
    private void releaseIfRenamed(ShardPlace place) throws IOException {
        ShardId id = place.shard().id();
        if (engine.spec(id)
                .filter(spec -> place.shard().broughtBack() || spec.database().equals(REOPENED))
                .filter(spec ->
                        !spec.database().equals(place.database().name())
                                || !spec.retentionPolicy().equals(place.policy().name()))
                .isPresent()) {
            engine.keepDropped(id);
        }
    }

    /**
     * The list of this folder names each shard below that number that an image places here, unless
     * it is to be filled; 0 if the image does not know this folder.
     */
    long heldBelow(ClusterImage image) {
        if (image.dataNode(self).filter(this::isOwnFolder).isEmpty()) {
            return 0;
        }
        Set<ShardId> unopened = unopened();
        return image.shardsOf(self).stream()
                .map(place -> place.shard().id())
                .filter(id -> engine.spec(id).isEmpty() && !unopened.contains(id))
                .filter(id -> !isFilledAt(self, image, id)) // it begins as missing in any case
                .mapToLong(ShardId::value)
                .min()
                .orElse(image.next().shard());
    }

    private void drop(ClusterImage image) {
        dropping = unowned.drop(image, mayBeDropped) ? Optional.of(image) : Optional.empty();
    }

    /** As {@link UnownedShards#holdsOrphans}. */
    public boolean holdsOrphans(ClusterImage image) {
        return unowned.holdsOrphans(image);
    }

    /**
     * Sets aside what is not owned (rules.md O5).
     *
     * @param confirmed an image that meta has given just now: by an older one a shard that came
     *     here since would not be owned yet
     * @param newest asked for each shard: thousands take minutes, in which one may come back
     */
    public void setAsideOrphans(ClusterImage confirmed, Supplier<ClusterImage> newest) {
        for (ShardId id : unowned.orphans(confirmed)) {
            synchronized (this) {
                unowned.setAsideIfOrphan(newest.get(), id);
            }
        }
        unowned.dropOrphans(newest.get());
    }
}
