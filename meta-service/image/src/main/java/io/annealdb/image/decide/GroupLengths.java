package io.annealdb.image.decide;

import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.placement.GroupBoundaries;
import io.annealdb.points.TimeRange;
import java.util.List;
import java.util.OptionalLong;

/**
 * How long new shard groups are. A write whose points are spread over very many groups, such as
 * daily values of centuries, gets longer ones for what lies far from the present: each shard is a
 * folder on every owner, and is looked at by each query and repair.
 *
 * @param now ns, by the clocks of a majority; empty if all groups are as long as the policy says
 * @param end ns; of a group that is to have the range that it had where it comes from
 */
record GroupLengths(OptionalLong now, OptionalLong end) {
    /** As long as the policy says. */
    static final GroupLengths USUAL = new GroupLengths(OptionalLong.empty(), OptionalLong.empty());

    /** So many new groups of the policy's length may come of one command. */
    static final int USUAL_MAX = 50;

    /** How many of the policy's lengths a long group has: of weeks a year. */
    static final int LONG = 52;

    /**
     * @param times that are to get groups
     */
    static GroupLengths of(DecisionDraft draft, RetentionPolicyInfo policy, List<Long> times) {
        boolean possible =
                draft.image().rules() >= MetaRules.LONG_GROUPS
                        && policy.duration() == 0 // a long group would keep some points for longer
                        && policy.groupDuration() <= Long.MAX_VALUE / (4 * LONG)
                        && times.size() > USUAL_MAX
                        && draft.agreedMillis().isPresent();
        if (!possible) {
            return USUAL;
        }
        long missing =
                times.stream()
                        .filter(time -> policy.groupAt(time).isEmpty())
                        .map(time -> GroupBoundaries.around(time, policy.groupDuration()))
                        .distinct()
                        .limit(USUAL_MAX + 1L)
                        .count();
        return missing > USUAL_MAX
                ? new GroupLengths(draft.agreedNanos(), OptionalLong.empty())
                : USUAL;
    }

    /** From the time that is asked for to an end after it. */
    static GroupLengths until(long end) {
        return new GroupLengths(OptionalLong.empty(), OptionalLong.of(end));
    }

    /** The range of a group around a time, as if it had no neighbours. */
    TimeRange around(long time, RetentionPolicyInfo policy) {
        if (end.isPresent()) {
            return new TimeRange(time, end.getAsLong());
        }
        long usual = policy.groupDuration();
        if (now.isPresent()) {
            TimeRange range = GroupBoundaries.around(time, LONG * usual);
            long today = now.getAsLong();
            if (range.end() <= today - usual || range.start() >= today + LONG * usual) {
                return range;
            }
        }
        return GroupBoundaries.around(time, usual);
    }
}
