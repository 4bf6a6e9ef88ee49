package io.annealdb.data.repair;

import io.annealdb.image.CertificateChanges;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.GroupChanges;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Map<ShardId, ShardCertificate> seen = new HashMap<>(); // guarded by this

    /** Shards whose certificate is to be looked at. Guarded by this, as is the next one. */
    private final Set<ShardId> awaited = new TreeSet<>();

    private ClusterImage followed = ClusterImage.EMPTY;

    /** What copies here could not adopt; a reset may have taken them there since. */
    private final Map<ShardId, ShardCertificate> missed = new ConcurrentHashMap<>();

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
        fenced(before, image).forEach(shard -> liftIfOver(shard, image));
    }

    private boolean isDone(ShardId id, ClusterImage image) {
        Optional<ShardCertificate> certificate = image.certificate(id);
        boolean owned = image.shard(id).flatMap(place -> place.shard().owner(self)).isPresent();
        if (!owned || certificate.isEmpty() || certificate.get().equals(seen.get(id))) {
            return true;
        }
        Optional<Shard> shard = engine.shard(id);
        if (shard.isEmpty() || !adopt(shard.get(), certificate.get())) {
            return false;
        }
        seen.put(id, certificate.get());
        return true;
    }

    /** Shards that may have the fence of a repair that has ended since an earlier image. */
    private Collection<Shard> fenced(ClusterImage before, ClusterImage image) {
        Map<Long, RepairJob> jobs = new TreeMap<>();
        before.repairs().forEach(job -> jobs.put(job.id(), job));
        jobs.values().removeIf(job -> job.state().ended());
        image.repairs().stream()
                .filter(job -> job.id() >= before.next().repair() || jobs.containsKey(job.id()))
                .forEach(job -> jobs.put(job.id(), job));
        for (long id = before.next().repair(); id < image.next().repair(); id++) {
            if (!jobs.containsKey(id)) {
                return engine.shards(); // begun, ended and forgotten meanwhile
            }
        }
        return jobs.values().stream()
                .filter(job -> Admission.over(image, job.name()))
                .flatMap(job -> job.shards().stream())
                .flatMap(repair -> engine.shard(repair.shard()).stream())
                .toList();
    }

    /**
     * Takes away the fence of a shard whose repair is over, by the last image that was followed.
     *
     * @return whether there was one
     */
    public synchronized boolean liftIfOver(Shard shard) {
        return liftIfOver(shard, followed);
    }

    /** A fence whose repair ended without this node being notified bars nothing useful. */
    private static boolean liftIfOver(Shard shard, ClusterImage image) {
        Optional<Fence> fence = shard.settling().fence();
        if (fence.isEmpty() || !Admission.over(image, fence.get().repairId())) {
            return false;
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
