package io.annealdb.repair.job;

import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;

/**
 * All owners of a shard answered one root behind a fence at R (rules.md R3).
 *
 * @param ownerEpoch of the owners that answered; later ones own it by a later epoch
 * @param at R, a clock value as in {@link io.annealdb.points.Stamp#hlc()}; never 0
 * @param root of the closed cells; where all cells were equal, of the whole shard
 * @param open cells in which an owner held something above R: of them nothing is said
 * @param millis since 1970, as the leader's clock said when it committed; 0 before
 * @param repairId of the job that gathered the roots
 */
public record ShardCertificate(
        ShardId shard,
        long ownerEpoch,
        long at,
        ShardRoot root,
        CellSet open,
        long millis,
        String repairId) {
    public ShardCertificate {
        if (at == 0 || ownerEpoch < 1) {
            throw new IllegalArgumentException(
                    "certificate of shard " + shard + ": R=" + at + ", epoch=" + ownerEpoch);
        }
    }

    /** The same of other owners: each of them was among those that answered. */
    public ShardCertificate ofEpoch(long epoch) {
        return new ShardCertificate(shard, epoch, at, root, open, millis, repairId);
    }

    /** Whether a copy's root of the whole shard is still this one. */
    public boolean isStill(ShardRoot now) {
        return now.matchesCertified(root);
    }

    public boolean isAfter(ShardCertificate former) {
        return Long.compareUnsigned(at, former.at) > 0;
    }
}
