package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.digest.ShardRoot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a leader remembers of a shard since it leads. A new leader begins with {@link #fresh}, and
 * has it all again after one check interval. Immutable.
 *
 * @param checked when its owners were last asked; at first, when this leader took office
 * @param equalRoot what all owners had then, if all of them answered alike
 * @param equalSince since when they have had that
 * @param suspicion the look that later ones are held against, while owners differ
 * @param strikes looks in a row in which owners differed, each time in another way
 * @param standing the owners differ, and no write under way explains it
 * @param troubledSince since when a debt or a lost copy is known
 * @param repair attempts at making owners equal
 * @param certifying attempts at certifying equal owners
 * @param ownerEpoch at the last moment
 * @param living owners at the last moment, so that a return is seen
 * @param bytes of the largest copy, by the last look; empty before the first one
 * @param equalBy the latest time of equality that was promised, while owners are known to differ
 */
record ShardMemory(
        Instant checked,
        Optional<ShardRoot> equalRoot,
        Instant equalSince,
        Optional<Look> suspicion,
        int strikes,
        boolean standing,
        Optional<Instant> troubledSince,
        Attempts repair,
        Attempts certifying,
        long ownerEpoch,
        Set<NodeId> living,
        OptionalLong bytes,
        HintProgress hints,
        Optional<Instant> equalBy) {
    /** Under steady load owners never stand still: after so many looks the ring finds out. */
    private static final int STRIKES_MAX = 3;

    /** Hints explain a difference until they have not shrunk for so many check intervals. */
    private static final int HINTS_INTERVALS_MAX = 10;

    /**
     * Jobs that were started and have not helped.
     *
     * @param last when the last one was started
     */
    record Attempts(int count, Instant last) {
        static final Attempts NONE = new Attempts(0, Instant.EPOCH);

        Attempts another(Instant now) {
            return new Attempts(count + 1, now);
        }

        /** Whether the wait after the last one is over, or the clock was set back behind it. */
        boolean due(Instant now, AntiEntropySettings settings) {
            return !now.isBefore(dueAt(settings)) || count > 0 && now.isBefore(last);
        }

        Instant dueAt(AntiEntropySettings settings) {
            return count == 0 ? Instant.EPOCH : last.plus(settings.backOff(count));
        }
    }

    static ShardMemory fresh(Instant now) {
        return new ShardMemory(
                now,
                Optional.empty(),
                now,
                Optional.empty(),
                0,
                false,
                Optional.empty(),
                Attempts.NONE,
                Attempts.NONE,
                0,
                Set.of(),
                OptionalLong.empty(),
                HintProgress.NONE,
                Optional.empty());
    }

    /** What image and heartbeats say now; a look is not needed for it. */
    ShardMemory heard(ShardFacts facts, Instant now) {
        boolean returned = !living.containsAll(facts.living());
        boolean helped = facts.certifiedSince(repair.last) && repair.count > 0;
        boolean trouble = facts.debt() || facts.troubled();
        boolean newLoss = trouble && troubledSince.isEmpty();
        boolean sameOwners = ownerEpoch == facts.ownerEpoch() && living.equals(facts.living());
        boolean promiseStands = sameOwners && !newLoss && !(helped && !trouble);
        // A ring would send what the hints bring as well.
        boolean awaitsHints = returned && facts.allHintBytes() > 0;
        return new ShardMemory(
                checked,
                equalRoot,
                notAfter(equalSince, now),
                suspicion,
                strikes,
                standing && !awaitsHints,
                trouble ? Optional.of(notAfter(troubledSince.orElse(now), now)) : Optional.empty(),
                returned || helped && !trouble ? Attempts.NONE : repair,
                returned || facts.certifiedSince(certifying.last) && !facts.certifiedAfter(now)
                        ? Attempts.NONE
                        : certifying,
                facts.ownerEpoch(),
                facts.living(),
                bytes,
                (returned ? HintProgress.NONE : hints).after(facts.allHintBytes(), now),
                promiseStands ? equalBy : Optional.empty());
    }

    /** The clock may have been set back. */
    private static Instant notAfter(Instant time, Instant now) {
        return time.isAfter(now) ? now : time;
    }

    /** Whether a look is equal only because the living owners that differed gave no root. */
    boolean isSuspectMissingFrom(Look look, ShardFacts facts) {
        Set<NodeId> missing = new HashSet<>(facts.living());
        missing.removeAll(look.roots().keySet());
        return look.equal()
                && suspicion.filter(earlier -> earlier.without(missing).equal()).isPresent();
    }

    /** Too few owners have answered a look for a comparison: what was suspected still is. */
    ShardMemory unanswered(Instant now) {
        return new ShardMemory(
                now,
                Optional.empty(),
                equalSince,
                suspicion,
                strikes,
                standing,
                troubledSince,
                repair,
                certifying,
                ownerEpoch,
                living,
                bytes,
                hints,
                equalBy);
    }

    /** What a look at the owners has shown. */
    ShardMemory after(Look look, ShardFacts facts, AntiEntropySettings settings) {
        if (look.equal()) {
            boolean all = look.roots().size() == facts.owners().size();
            boolean moved = !equalRoot.equals(Optional.of(look.root()));
            return new ShardMemory(
                    look.at(),
                    all ? Optional.of(look.root()) : Optional.empty(),
                    moved ? look.at() : equalSince,
                    Optional.empty(),
                    0,
                    false,
                    troubledSince,
                    troubledSince.isEmpty() ? Attempts.NONE : repair,
                    certifying,
                    ownerEpoch,
                    living,
                    OptionalLong.of(look.bytes()),
                    HintProgress.NONE,
                    troubledSince.isEmpty() ? Optional.empty() : equalBy);
        }
        Look first = suspicion.filter(earlier -> !earlier.at().isAfter(look.at())).orElse(look);
        boolean later = !look.at().isBefore(first.at().plus(settings.standing()));
        boolean same = look.differsAs(first);
        int struck = !later || same ? strikes : strikes + 1;
        Set<NodeId> hinted = facts.hintBytes().keySet();
        boolean explained =
                !hinted.isEmpty()
                        && !look.without(hinted).differsAs(first.without(hinted))
                        && look.at()
                                .isBefore(
                                        hints.shrunk()
                                                .plus(
                                                        settings.checkInterval()
                                                                .multipliedBy(
                                                                        HINTS_INTERVALS_MAX)));
        boolean stands = later && !explained && (same || struck >= STRIKES_MAX);
        return new ShardMemory(
                look.at(),
                Optional.empty(),
                equalSince,
                Optional.of(same && !explained ? first : look),
                struck,
                standing || stands,
                troubledSince,
                repair,
                certifying,
                ownerEpoch,
                living,
                OptionalLong.of(look.bytes()),
                hints,
                equalBy);
    }

    /** A job for it was started. */
    ShardMemory started(Instant now, boolean forCertificate) {
        return new ShardMemory(
                checked,
                equalRoot,
                equalSince,
                Optional.empty(),
                0,
                false,
                troubledSince,
                forCertificate ? repair : repair.another(now),
                forCertificate ? certifying.another(now) : certifying,
                ownerEpoch,
                living,
                bytes,
                hints,
                equalBy);
    }

    /** With a latest time of equality, or none. */
    ShardMemory promised(Optional<Instant> latest) {
        return new ShardMemory(
                checked,
                equalRoot,
                equalSince,
                suspicion,
                strikes,
                standing,
                troubledSince,
                repair,
                certifying,
                ownerEpoch,
                living,
                bytes,
                hints,
                latest);
    }

    /** Whether no write under way explains why its owners are not equal. */
    boolean differs(AntiEntropySettings settings, Instant now) {
        return standing || troubledFor(settings.standing(), now);
    }

    boolean troubledFor(Duration time, Instant now) {
        return troubledSince.filter(since -> !now.isBefore(since.plus(time))).isPresent();
    }
}
