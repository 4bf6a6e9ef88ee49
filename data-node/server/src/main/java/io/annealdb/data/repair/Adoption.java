package io.annealdb.data.repair;

import com.google.common.util.concurrent.Striped;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.image.CertificateChanges;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.GroupChanges;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adopts certificates as the image brings them, and lifts fences whose repair it says to be over. A
 * copy that does not hold what its certificate says is behind: it missed the end of a ring, or its
 * disk is an old one. It must be reset before it is a source (rules.md R5), and answers no query
 * before that: it may hold what a delete hid that nobody remembers. Any thread may use it.
 */
public final class Adoption {
    private static final Logger LOG = LoggerFactory.getLogger(Adoption.class);

    private final NodeId self;
    private final Engine engine;
    private final Map<ShardId, ShardCertificate> seen = new ConcurrentHashMap<>();

    /** Shards whose certificate is to be looked at. Guarded by this, as are the next two. */
    private final Set<ShardId> awaited = new TreeSet<>();

    /** Shards that may have the fence of a repair that is over. */
    private final Set<ShardId> fenced = new TreeSet<>();

    private ClusterImage followed = ClusterImage.EMPTY;

    /** What copies here could not adopt; a reset may have taken them there since. */
    private final Map<ShardId, ShardCertificate> missed = new ConcurrentHashMap<>();

    /** Certificates of shards that were pending, or not made yet: their first use adopts them. */
    private final Map<ShardId, ShardCertificate> postponed = new ConcurrentHashMap<>();

    /** Held while a shard adopts, so that the outcome of the newest certificate stands. */
    private final Striped<Lock> adopting = Striped.lock(16);

    public Adoption(NodeId self, Engine engine) {
        this.self = self;
        this.engine = engine;
    }

    /** Looks at each certificate once, and again only after a failure of the disk. */
    public synchronized void follow(ClusterImage image) {
        ClusterImage before = followed;
        followed = image;
        for (ShardId changed : CertificateChanges.between(before, image)) {
            awaited.add(changed);
            if (image.certificate(changed).isEmpty()) {
                seen.remove(changed);
                missed.remove(changed);
            }
        }
        GroupChanges.between(
                before,
                image,
                (database, policy, gone, come) ->
                        come.ifPresent(
                                group -> group.shards().forEach(shard -> awaited.add(shard.id()))));
        awaited.removeIf(shard -> isDone(shard, image));
        fenced.addAll(mayBeFenced(before, image));
        fenced.removeIf(this::isFenceChecked);
    }

    /** Goes on with the shards that the last image has found pending; to be called now and then. */
    public synchronized void resume() {
        awaited.removeIf(shard -> postponed.containsKey(shard) && isDone(shard, followed));
        fenced.removeIf(this::isFenceChecked);
    }

    /** To be called before a copy says how far it has settled, or takes something late. */
    void adoptPostponed(Shard shard) {
        ShardId id = shard.spec().id();
        if (postponed.containsKey(id)) {
            adoptInTurn(shard, () -> Optional.ofNullable(postponed.get(id)));
        }
    }

    /** After a copy has forgotten what it had settled: it may hold what its certificate says. */
    void adoptAgain(Shard shard) {
        adoptInTurn(
                shard,
                () ->
                        Optional.ofNullable(postponed.get(shard.spec().id()))
                                .or(() -> Optional.ofNullable(seen.get(shard.spec().id()))));
    }

    private boolean isFenceChecked(ShardId id) {
        if (engine.isPending(id)) {
            return false;
        }
        engine.shard(id).ifPresent(this::liftIfOver);
        return true;
    }

    private boolean isDone(ShardId id, ClusterImage image) {
        Optional<ShardCertificate> certificate = image.certificate(id);
        boolean owned = image.shard(id).flatMap(place -> place.shard().owner(self)).isPresent();
        if (!owned || certificate.isEmpty() || certificate.get().equals(seen.get(id))) {
            postponed.remove(id);
            return true;
        }
        if (engine.isPending(id)) {
            postponed.put(id, certificate.get());
            return false;
        }
        Optional<Shard> copy = engine.shard(id);
        if (copy.isEmpty() && OwnedShards.isFilledAt(self, image, id)) {
            postponed.put(id, certificate.get());
            return true; // a drain has thousands, made one by one: no image is to look at all
        }
        return copy.filter(shard -> adoptInTurn(shard, () -> certificate)).isPresent();
    }

    /**
     * @param due the certificate, if any is still to be looked at when the shard's turn has come
     * @return false if the disk has failed
     */
    private boolean adoptInTurn(Shard shard, Supplier<Optional<ShardCertificate>> due) {
        ShardId id = shard.spec().id();
        Lock lock = adopting.get(id);
        lock.lock();
        try {
            Optional<ShardCertificate> certificate = due.get();
            Optional<ShardCertificate> examined = certificate.filter(some -> adopt(shard, some));
            examined.ifPresent(some -> seen.put(id, some));
            postponed.remove(id);
            return examined.equals(certificate);
        } finally {
            lock.unlock();
        }
    }

    /** Shards that may have the fence of a repair that has ended since an earlier image. */
    private List<ShardId> mayBeFenced(ClusterImage before, ClusterImage image) {
        Map<Long, RepairJob> jobs = new TreeMap<>();
        before.repairs().forEach(job -> jobs.put(job.id(), job));
        jobs.values().removeIf(job -> job.state().ended());
        image.repairs().stream()
                .filter(job -> job.id() >= before.next().repair() || jobs.containsKey(job.id()))
                .forEach(job -> jobs.put(job.id(), job));
        for (long id = before.next().repair(); id < image.next().repair(); id++) {
            if (!jobs.containsKey(id)) {
                // It has begun, ended and been forgotten meanwhile.
                return engine.specs().stream().map(ShardSpec::id).toList();
            }
        }
        return jobs.values().stream()
                .filter(job -> Admission.over(image, job.name()))
                .flatMap(job -> job.shards().stream())
                .map(ShardRepair::shard)
                .toList();
    }

    /**
     * Takes away the fence of a shard whose repair is over, by the last image that was followed. It
     * may have ended without this node being notified.
     *
     * @return whether there was one
     */
    public synchronized boolean liftIfOver(Shard shard) {
        Optional<Fence> before = shard.settling().fence();
        adoptPostponed(shard);
        Optional<Fence> fence = shard.settling().fence();
        if (fence.isEmpty() || !Admission.over(followed, fence.get().repairId())) {
            return !fence.equals(before);
        }
        try {
            shard.settling().liftFence(fence.get().repairId());
            return true;
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("The fence of shard {} stays: {}", shard.spec().id(), e.toString());
            return false;
        }
    }

    private boolean adopt(Shard shard, ShardCertificate certificate) {
        try {
            if (shard.settling().adopt(certificate.at(), certificate.root(), certificate.open())) {
                missed.remove(certificate.shard());
            } else {
                missed.put(certificate.shard(), certificate);
                if (shard.health() == ShardHealth.MISSING) {
                    return true; // it is logged as lost, or is being filled
                }
                LOG.warn(
                        "Shard {} here is behind the certificate of repair {}: it missed the end of"
                                + " that ring, or this disk is an old one. The next repair resets"
                                + " it; until then it answers no query, and is no source for other"
                                + " owners.",
                        certificate.shard(),
                        certificate.repairId());
            }
            return true;
        } catch (IOException | UncheckedIOException | DamagedException e) {
            LOG.error(
                    "Shard {} cannot adopt the certificate of repair {}: {}",
                    certificate.shard(),
                    certificate.repairId(),
                    e.toString());
            return false;
        }
    }

    /**
     * The certificate that this copy could not adopt and has not reached since; empty if there is
     * none. One that has just come and was not looked at yet is not among them.
     */
    public Optional<ShardCertificate> missed(Shard shard) {
        adoptPostponed(shard);
        return Optional.ofNullable(missed.get(shard.spec().id()))
                .filter(certificate -> !reached(shard, certificate));
    }

    /** The certificate of the image that this copy has not reached; empty if there is none. */
    static Optional<ShardCertificate> ahead(Shard shard, ClusterImage image) {
        return image.certificate(shard.spec().id())
                .filter(certificate -> !reached(shard, certificate));
    }

    private static boolean reached(Shard shard, ShardCertificate certificate) {
        CellSet closed = CellSet.ALL.minus(certificate.open());
        return shard.settling().settled().reach(certificate.at(), closed);
    }
}
