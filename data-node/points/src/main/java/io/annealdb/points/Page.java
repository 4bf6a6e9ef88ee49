package io.annealdb.points;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Some of the names in a sorted list that may be longer than a heap: those after one, as many as
 * take so much.
 *
 * @param names sorted, each once
 * @param more whether others follow
 */
public record Page<T extends Page.Name<T>>(List<T> names, boolean more) {
    private static final int PAGE_BYTES = 4 << 20;

    public Page {
        names = Collections.unmodifiableList(names);
        if (more && names.isEmpty()) {
            throw new IllegalArgumentException("an empty page cannot be followed by others");
        }
    }

    /** Of a list without names. */
    public static <T extends Name<T>> Page<T> empty() {
        return new Page<T>(List.of(), false);
    }

    /** Goes through a list page by page. */
    public static <T extends Name<T>> void forEach(
            Function<Wanted<T>, Page<T>> list, Consumer<T> each) {
        Page<T> page = list.apply(new Wanted<>(null, PAGE_BYTES));
        page.names.forEach(each);
        while (page.more) {
            page = list.apply(new Wanted<>(page.names.get(page.names.size() - 1), PAGE_BYTES));
            page.names.forEach(each);
        }
    }

    /** What stands in such a list. */
    public interface Name<T> extends Comparable<T> {
        /** What it takes, about. */
        long heapBytes();
    }

    /**
     * Which page is asked for.
     *
     * @param after the last name of the page before; null for the first page
     * @param bytesMax heap of its names, about; the first has its place whatever it takes
     */
    public record Wanted<T extends Name<T>>(T after, long bytesMax) {
        /** Pages that are added up stop growing here: the sum has to fit into a message. */
        private static final long SUM_BYTES_MAX = 8 << 20;

        private static final int LARGE = 64;

        public Wanted {
            if (bytesMax < 1) {
                throw new IllegalArgumentException("a page of " + bytesMax + " bytes");
            }
        }

        /** All names in one. */
        public static <T extends Name<T>> Wanted<T> all() {
            return new Wanted<>(null, Long.MAX_VALUE);
        }

        /** The same of one who holds at most so many bytes at once; all names stay all. */
        public Wanted<T> within(long bytes) {
            return bytesMax == Long.MAX_VALUE
                    ? this
                    : new Wanted<>(after, Math.min(bytesMax, bytes));
        }

        /** One page in the place of several of this size. */
        public Wanted<T> times(int pages) {
            return bytesMax >= SUM_BYTES_MAX
                    ? this
                    : new Wanted<>(after, Math.min(SUM_BYTES_MAX, bytesMax * pages));
        }

        /**
         * For a source that goes through all of its names for each page. First pages stay small:
         * those of all shards are held at once.
         */
        public Wanted<T> large() {
            return after == null ? this : times(LARGE);
        }

        /** Whether a name comes before the page. */
        public boolean isBefore(T name) {
            return after != null && name.compareTo(after) <= 0;
        }
    }

    /** Picks the names of a page out of any number of them, in any order. For one thread. */
    public static final class Builder<T extends Name<T>> {
        private final Wanted<T> wanted;
        private final UnaryOperator<List<T>> sorting;
        private List<T> names = new ArrayList<>();
        private long bytes;

        /** Of the last names, as far as they have come in their order. */
        private long sortedBytes;

        /** What follows it is left to later pages; null while nothing is. */
        private T last;

        public Builder(Wanted<T> wanted) {
            this(wanted, Builder::sorted);
        }

        /**
         * @param sorting gives names in their order, where there is a faster way than to compare
         *     them in pairs
         */
        public Builder(Wanted<T> wanted, UnaryOperator<List<T>> sorting) {
            this.wanted = wanted;
            this.sorting = sorting;
        }

        private static <T extends Name<T>> List<T> sorted(List<T> names) {
            names.sort(null);
            return names;
        }

        public void add(T name) {
            if (wanted.isBefore(name) || isLeftOut(name)) {
                return;
            }
            T before = names.isEmpty() ? null : names.getLast();
            if (before == null || name.compareTo(before) <= 0) {
                sortedBytes = 0;
            } else if (sortedBytes >= wanted.bytesMax()) {
                last = before;
                return;
            }
            names.add(name);
            sortedBytes += name.heapBytes();
            bytes += name.heapBytes();
            if (bytes / 2 > wanted.bytesMax()) {
                shorten();
            }
        }

        /** Adds a page of a part of the list, such as one shard has. */
        public void add(Page<T> part) {
            if (part.more) {
                T end = part.names.get(part.names.size() - 1);
                last = isLeftOut(end) ? last : end;
            }
            part.names.forEach(this::add);
        }

        /** Whether a name, and with it all that follow it, is left to later pages. */
        public boolean isLeftOut(T name) {
            return last != null && name.compareTo(last) > 0;
        }

        private void shorten() {
            List<T> first = new ArrayList<>();
            List<T> sorted = sortedBytes == bytes ? names : sorting.apply(names);
            T before = null;
            bytes = 0;
            for (T name : sorted) {
                if (isLeftOut(name)) {
                    break;
                }
                if (before == null || name.compareTo(before) != 0) {
                    if (bytes >= wanted.bytesMax()) {
                        last = before;
                        break;
                    }
                    first.add(name);
                    bytes += name.heapBytes();
                    before = name;
                }
            }
            names = first;
            sortedBytes = bytes;
        }

        /** The part of the page that is taken, up to 1; may sort what was added. */
        public double fill() {
            if (last == null) {
                shorten();
            }
            return last == null ? Math.min(1, (double) bytes / wanted.bytesMax()) : 1;
        }

        public Page<T> build() {
            shorten();
            return new Page<>(names, last != null);
        }
    }
}
