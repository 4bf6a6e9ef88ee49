package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.job.ShardCertificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the leader knows of a shard at this moment, by image and heartbeats.
 *
 * @param ownerEpoch counts changes of its owners
 * @param owners sorted
 * @param living owners that are not silent
 * @param certificate its newest certificate, if its owners are those of the certificate
 * @param debt a living owner is known to lack something of it
 * @param troubled a living owner has lost its copy or a part of it
 * @param hintBytes by living owner that hints wait for, of whatever shard: they may explain a
 *     difference
 * @param suspected a node has heard by rumour that another copy differs from its own
 * @param busy a job, of whatever kind, is to repair it
 */
public record ShardFacts(
        ShardId shard,
        long ownerEpoch,
        List<NodeId> owners,
        Set<NodeId> living,
        Optional<ShardCertificate> certificate,
        boolean debt,
        boolean troubled,
        Map<NodeId, Long> hintBytes,
        boolean suspected,
        boolean busy) {
    public ShardFacts {
        owners = List.copyOf(owners);
        living = Set.copyOf(living);
        hintBytes = Map.copyOf(hintBytes);
    }

    long allHintBytes() {
        return hintBytes.values().stream().mapToLong(Long::longValue).sum();
    }

    boolean allLive() {
        return living.size() == owners.size();
    }

    /** Whether a living owner has somebody to compare with, and to be repaired from. */
    boolean comparable() {
        return living.size() > 1;
    }

    /** Whether it is worth to ask for roots: of a shard with one owner, for its certificate. */
    boolean worthALook() {
        return comparable() || allLive();
    }

    Optional<Instant> certifiedAt() {
        return certificate.map(known -> Instant.ofEpochMilli(known.millis()));
    }

    boolean certifiedSince(Instant time) {
        return certifiedAt().filter(at -> !at.isBefore(time)).isPresent();
    }

    /** True of the present only if a leader's clock was ahead. */
    boolean certifiedAfter(Instant time) {
        return certifiedAt().filter(at -> at.isAfter(time)).isPresent();
    }

    boolean isCertified(ShardRoot root) {
        return certificate.filter(known -> known.isStill(root)).isPresent();
    }

    /** Whether it left out cells that were not at rest at its R: they are certified later. */
    boolean leftCellsOpen() {
        return certificate.filter(known -> !known.open().isEmpty()).isPresent();
    }
}
