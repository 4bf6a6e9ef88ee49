package io.annealdb.data.local;

import com.google.common.collect.Iterables;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DroppedInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.storage.Engine;
import io.annealdb.storage.ShardSpec;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node's folder holds and the cluster image does not place here any more. It is set aside
 * first, and removed once nobody can want it back.
 *
 * <pre>
 *   dropped by meta, on its record alone (rules.md D4) ─▶ dropped/ ── the image has forgotten it ─▶ gone
 *   an orphan: others own it (O5)                      ─▶ orphans/ ── they have a certificate ─▶ gone
 * </pre>
 *
 * What drops or removes by an image is for one thread at a time; the rest for any.
 */
final class UnownedShards {
    private static final Logger LOG = LoggerFactory.getLogger(UnownedShards.class);

    /** Each takes some 25 ms, and others wait for the caller: new shards, for instance. */
    private static final int DROPPED_AT_ONCE = 4;

    /** Of those that are set aside, which takes an fsync or two each. */
    private static final int REMOVED_AT_ONCE = 16;

    private final Engine engine;
    private final NodeId self;

    /** Databases that may be left empty, and that the engine may not have opened. */
    private final Set<String> ofUnopened = new TreeSet<>();

    /** While an image has this very list, all in {@code dropped/} stays. */
    private List<DroppedInfo> allKeptBy = List.of();

    UnownedShards(Engine engine, NodeId self) {
        this.engine = engine;
        this.self = self;
    }

    /**
     * Drops what meta has dropped, a few shards a call, since others wait meanwhile. One that is
     * pending is left for a later call: the replay of its log may take seconds.
     *
     * @param candidates held shards, among them all that are dropped; those that go are taken out
     * @return whether more are left
     */
    boolean drop(ClusterImage image, Set<ShardId> candidates) {
        engine.unopened().keySet().forEach(spec -> ofUnopened.add(spec.database()));
        int dropped = 0;
        boolean anyPending = false;
        // An image from before the shard's record does not name it either.
        for (ShardId id : Iterables.filter(candidates, image::hasDropped)) {
            if (dropped == DROPPED_AT_ONCE) {
                return true;
            }
            if (engine.isPending(id)) {
                anyPending = true;
                continue;
            }
            candidates.remove(id); // first: another thread may make the copy again
            if (drop(id, image.isSetAside(id))) {
                dropped++;
            } else {
                candidates.add(id);
            }
        }
        if (anyPending) {
            return true;
        }
        dropEmptyDatabases(image);
        return removeSetAside(image);
    }

    private void dropEmptyDatabases(ClusterImage image) {
        Set<String> held = new TreeSet<>(engine.seriesCounts().keySet());
        held.addAll(ofUnopened);
        ofUnopened.clear();
        held.removeAll(image.databases().stream().map(db -> db.name()).collect(Collectors.toSet()));
        if (held.isEmpty()) {
            return;
        }
        held.removeAll(
                engine.specs().stream().map(ShardSpec::database).collect(Collectors.toSet()));
        for (String database : held) {
            try {
                engine.dropEmptyDatabase(database);
            } catch (IOException | RuntimeException e) {
                LOG.error("database {} cannot be dropped: {}", database, e.toString());
            }
        }
    }

    /** False if the disk refuses: the next image is a reason to try again. */
    private boolean drop(ShardId id, boolean keep) {
        try {
            if (keep) {
                engine.keepDropped(id);
                LOG.info("Shard {} is set aside: meta has dropped its group.", id);
            } else {
                engine.drop(id);
                LOG.info("Dropped shard {}: meta has dropped its group.", id);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.error("shard {} cannot be dropped: {}", id, e.toString());
            return false;
        }
    }

    /**
     * Removes for good what was set aside and is wanted back by nobody, a few shards a call.
     *
     * @return whether more may be left
     */
    boolean removeSetAside(ClusterImage image) {
        return dropOrphans(image, REMOVED_AT_ONCE) || giveUpDropped(image);
    }

    /** Those whose time is over, and those that came back to other owners. */
    private boolean giveUpDropped(ClusterImage image) {
        if (image.dropped() == allKeptBy && !allKeptBy.isEmpty()) {
            return false; // a dropped database leaves thousands there for a day
        }
        int removed = 0;
        boolean allKept = true;
        for (ShardId id : engine.dropped()) {
            allKept &= image.isSetAside(id);
            boolean comesBack =
                    image.shard(id).flatMap(place -> place.shard().owner(self)).isPresent();
            if (id.value() < image.next().shard() && !image.isSetAside(id) && !comesBack) {
                try {
                    engine.drop(id);
                    LOG.info("Shard {} is gone for good: it was dropped long enough ago.", id);
                    if (++removed == REMOVED_AT_ONCE) {
                        return true;
                    }
                } catch (IOException | RuntimeException e) {
                    LOG.error("dropped shard {} cannot be removed: {}", id, e.toString());
                }
            }
        }
        allKeptBy = allKept ? image.dropped() : List.of();
        return false;
    }

    /** Whether it has stopped after so many. */
    private boolean dropOrphans(ClusterImage image, int most) {
        int removed = 0;
        try {
            for (ShardId id : engine.orphanIds()) {
                removed += dropOrphans(image, id) ? 1 : 0;
                if (removed == most) {
                    return true;
                }
            }
        } catch (IOException e) {
            LOG.error("orphans cannot be dropped: {}", e.toString());
        }
        return false;
    }

    private boolean dropOrphans(ClusterImage image, ShardId id) {
        try {
            if (image.hasDropped(id) && !image.isSetAside(id)) {
                engine.dropOrphans(id);
                return true;
            }
            if (isCertifiedWithoutIt(image, id)) {
                engine.dropOrphans(id);
                LOG.info("Removed orphans of shard {}: its owners have a certificate.", id);
                return true;
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("orphans of shard {} cannot be removed: {}", id, e.toString());
        }
        return false;
    }

    /**
     * Whether this node holds a shard that an image places on others. A node that was removed
     * touches nothing any more: its folder may be all that is left of something.
     */
    boolean holdsOrphans(ClusterImage image) {
        return image.dataNode(self).isPresent()
                && engine.specs().stream().anyMatch(spec -> isOrphan(image, spec.id()));
    }

    private boolean isOrphan(ClusterImage image, ShardId id) {
        return image.shard(id)
                .map(place -> place.shard().owner(self).isEmpty())
                .orElseGet(() -> image.history().gaveUp(id));
    }

    /** The shards held here that an image places on others; not those that are pending. */
    List<ShardId> orphans(ClusterImage image) {
        return engine.specs().stream()
                .map(ShardSpec::id)
                .filter(id -> isOrphan(image, id) && !engine.isPending(id))
                .toList();
    }

    /** Sets a shard aside if it is not owned (rules.md O5). */
    void setAsideIfOrphan(ClusterImage image, ShardId id) {
        if (!isOrphan(image, id)) {
            return;
        }
        try {
            engine.setAside(id);
            if (!isCertifiedWithoutIt(image, id)) { // else it has moved
                LOG.warn(
                        "Shard {} is an orphan: this node holds it, but meta names others as"
                                + " its owners. It is set aside in orphans/, is not read any more,"
                                + " and goes once these owners have a certificate.",
                        id);
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("orphan {} cannot be set aside: {}", id, e.toString());
        }
    }

    /** Removes the orphans that nobody can want back. */
    void dropOrphans(ClusterImage image) {
        dropOrphans(image, Integer.MAX_VALUE);
    }

    /** Meta has heard since the owners changed that all of them hold the same. */
    private static boolean isCertifiedWithoutIt(ClusterImage image, ShardId id) {
        return image.shard(id)
                .flatMap(place ->
                        image.certificate(id)
                                .filter(certificate ->
                                        certificate.ownerEpoch() == place.shard().ownerEpoch()))
                .isPresent();
    }
}
