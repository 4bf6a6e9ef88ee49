package io.annealdb.query.exec;

import io.annealdb.query.HeldBytes;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The groups that rows have come to, in the order of the answer: those in memory, and after them
 * the next ones that are on disk. For one thread.
 */
final class ReadGroups {
    private final boolean ascending;
    private final HeldBytes held;
    private final Iterator<HeldGroups> more;
    private HeldGroups groups;

    /**
     * @param groups the first ones; where there are more they are in order
     * @param more those after them, on disk
     * @param held notified of what those from disk take
     */
    ReadGroups(HeldGroups groups, Iterator<HeldGroups> more, boolean ascending, HeldBytes held) {
        this.groups = groups;
        this.more = more;
        this.ascending = ascending;
        this.held = held;
    }

    /** Those in memory. */
    HeldGroups groups() {
        return groups;
    }

    /** Takes the next ones into memory, in place of those there. */
    private void readOn() {
        held.release();
        groups = more.next();
        held.are(groups.heapBytes());
    }

    /** Where a group is, or would be: reads on until it comes. */
    HeldGroups holderOf(GroupKey group) {
        while (more.hasNext() && isAfterThose(group)) {
            readOn();
        }
        return groups;
    }

    private boolean isAfterThose(GroupKey group) {
        int order = group.compareTo(groups.numbers().key(groups.size() - 1));
        return ascending ? order > 0 : order < 0;
    }

    /** Their keys, in order. */
    Iterator<GroupKey> keys() {
        if (!more.hasNext()) {
            return GroupKey.ordered(groups.numbers().keys(), ascending).iterator();
        }
        Numbers numbers = new Numbers();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return numbers.hasNext();
            }

            @Override
            public GroupKey next() {
                int number = numbers.next(); // may exchange the groups
                return groups.numbers().key(number);
            }
        };
    }

    /** The numbers that they have in {@link #groups}, one after the other. */
    Numbers numbers() {
        return new Numbers();
    }

    /** Goes through all groups; a number is good until the next one is asked for. */
    final class Numbers {
        private int next;

        boolean hasNext() {
            return next < groups.size() || more.hasNext();
        }

        int next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more groups");
            }
            if (next == groups.size()) {
                readOn();
                next = 0;
            }
            return next++;
        }
    }
}
