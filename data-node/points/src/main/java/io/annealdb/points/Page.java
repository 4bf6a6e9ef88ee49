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

        /** So many of the first names are sorted, each once; all are if the run begins at 0. */
        private int sorted;

        /** Of the last names, as far as they have come in their order. */
        private int runStart;

        private long runBytes;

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
            if (before != null && name.compareTo(before) <= 0) {
                endRun();
            } else if (runBytes >= wanted.bytesMax()) {
                last = before;
                return;
            }
            names.add(name);
            runBytes += name.heapBytes();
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

        /** Sources mostly have the same names: a long run is merged at once, and never sorted. */
        private void endRun() {
            if (runStart == 0) {
                sorted = names.size();
            } else if (runStart == sorted && 2 * (names.size() - runStart) >= sorted) {
                shorten();
            }
            runStart = names.size();
            runBytes = 0;
        }

        /** Merges the names that were added into the sorted ones, as far as the page takes them. */
        private void shorten() {
            List<T> own = runStart == 0 ? names : names.subList(0, sorted);
            List<T> added = names.subList(own.size(), names.size());
            if (runStart > own.size()) {
                added = distinct(sorting.apply(new ArrayList<>(added)));
            }
            names = new ArrayList<>(Math.max(own.size(), added.size()));
            bytes = 0;
            for (int left = 0, right = 0; left < own.size() || right < added.size(); ) {
                int order =
                        left < own.size() && right < added.size()
                                ? own.get(left).compareTo(added.get(right))
                                : Boolean.compare(left == own.size(), right == added.size());
                if (!keep(order <= 0 ? own.get(left) : added.get(right))) {
                    break;
                }
                left += order <= 0 ? 1 : 0;
                right += order >= 0 ? 1 : 0;
            }
            sorted = names.size();
            runStart = 0;
            runBytes = bytes;
        }

        /** Returns false if the page ends before the name. */
        private boolean keep(T name) {
            if (isLeftOut(name)) {
                return false;
            }
            if (bytes >= wanted.bytesMax()) {
                last = names.getLast();
                return false;
            }
            names.add(name);
            bytes += name.heapBytes();
            return true;
        }

        private static <T extends Name<T>> List<T> distinct(List<T> sorted) {
            List<T> distinct = new ArrayList<>(sorted.size());
            for (T name : sorted) {
                if (distinct.isEmpty() || name.compareTo(distinct.getLast()) != 0) {
                    distinct.add(name);
                }
            }
            return distinct;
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
