package io.annealdb.storage.index;

import com.google.common.collect.Lists;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.series.KeyVisitor;
import io.annealdb.storage.series.Names;
import io.annealdb.storage.series.SeriesSet;
import io.annealdb.storage.series.SeriesUnion;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series that a {@link SeriesHead} had at one moment. It takes the index's lock for each
 * lookup, but tries and visits names and keys without it: writers and all other queries of the
 * database need that lock. A head only grows, so what it has said stays true. For one thread.
 */
final class HeadView implements SeriesSet {
    private final SeriesHead head;
    private final Object lock;
    private final RoaringBitmap numbers;
    private final KeysInMemory keys;
    private Set<String> tags; // null until asked for

    /** Under the lock. */
    HeadView(SeriesHead head, Object lock) {
        this.head = head;
        this.lock = lock;
        this.numbers = head.numbers().clone();
        this.keys = head.keys();
    }

    private <T> T locked(Supplier<T> lookup) {
        synchronized (lock) {
            return lookup.get();
        }
    }

    /** Without those that have come since. */
    private RoaringBitmap series(Supplier<RoaringBitmap> lookup) {
        return locked(() -> RoaringBitmap.and(lookup.get(), numbers));
    }

    @Override
    public Object identity() {
        return head.identity();
    }

    @Override
    public RoaringBitmap numbers() {
        return numbers;
    }

    @Override
    public int find(SeriesKey key) {
        int number = locked(() -> head.find(key));
        return keys.has(number) ? number : -1;
    }

    @Override
    public SeriesKey key(int number) {
        return keys.key(number);
    }

    @Override
    public void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        keys.forEach(some, visitor);
    }

    @Override
    public Names measurements() {
        return new NamesView(head.measurements());
    }

    @Override
    public Names values(String tag) {
        return new NamesView(locked(() -> head.values(tag)));
    }

    @Override
    public Set<String> tags() {
        if (tags == null) {
            tags = locked(() -> new HashSet<>(head.tags()));
        }
        return tags;
    }

    private final class NamesView implements Names {
        /** Writers of new series wait while so many are looked up. */
        private static final int NAMES_A_LOCK = 256;

        private final NamePostings names;

        NamesView(NamePostings names) {
            this.names = names;
        }

        @Override
        public int size() {
            return locked(names::size);
        }

        @Override
        public RoaringBitmap of(String name) {
            return locked(() -> names.of(name, numbers));
        }

        @Override
        public RoaringBitmap of(String name, RoaringBitmap among) {
            return series(() -> names.of(name, among));
        }

        @Override
        public RoaringBitmap ofAny(List<String> some) {
            SeriesUnion found = new SeriesUnion();
            for (List<String> batch : Lists.partition(some, NAMES_A_LOCK)) {
                locked(() -> {
                    batch.forEach(name -> names.addSeries(name, numbers, found));
                    return found;
                });
            }
            return found.finish(numbers);
        }

        @Override
        public long postingsBytes(String name) {
            return locked(() -> names.postingsBytes(name));
        }

        @Override
        public RoaringBitmap matching(TextPattern pattern, RoaringBitmap among, Runnable step) {
            int[] found = locked(() -> names.search(pattern, step)).toArray();
            return series(() -> names.seriesOf(found, among));
        }

        @Override
        public int triedBy(TextPattern pattern) {
            return locked(() -> names.triedBy(pattern));
        }

        @Override
        public RoaringBitmap ofAll() {
            return series(names::ofAll);
        }

        @Override
        public void forEach(RoaringBitmap some, String after, Visitor visitor) {
            RoaringBitmap known = RoaringBitmap.and(some, numbers);
            locked(() -> names.namesOf(known)).forEach(visitor);
        }

        @Override
        public boolean forEachWithSeries(
                RoaringBitmap among, BiPredicate<String, RoaringBitmap> visitor) {
            RoaringBitmap known = RoaringBitmap.and(among, numbers);
            return IntStream.range(0, size())
                    .allMatch(at ->
                            visitor.test(
                                    locked(() -> names.nameAt(at)),
                                    locked(() -> names.seriesAt(at, known))));
        }

        @Override
        public void forEachPostings(RoaringBitmap among, BiPredicate<String, Postings> visitor) {
            IntStream.range(0, size())
                    .allMatch(at ->
                            visitor.test(
                                    locked(() -> names.nameAt(at)),
                                    each -> forEachSeries(at, each)));
        }

        private void forEachSeries(int at, IntConsumer each) {
            synchronized (lock) {
                names.forEachSeries(at, each);
            }
        }
    }
}
