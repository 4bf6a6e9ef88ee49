package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.keyed.KeyBatch;
import io.annealdb.points.keyed.KeyList;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.PinnedFile;
import java.io.IOException;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Series in a file that never changes:
 *
 * <pre>
 *   "ANSF" version 1 │ keys, each with its number │ where their chunks lie │ names, each with its numbers │
 *   where their chunks lie │ numbers │ places │ filter │ tags │ {@link Footer}
 * </pre>
 *
 * Whoever reads it holds a pin; a file that has given way to another is removed with the last. For
 * any thread.
 */
public final class SeriesFile extends PinnedFile implements SeriesSet {
    /** Fewer series are looked for one by one. */
    private static final int TOGETHER_MIN = 16;

    /** To walk a chunk of keys costs about as much as to read so many pages of places. */
    private static final int CHUNK_PAGES = 8;

    /** And so does finding the keys and the postings of a measurement. */
    private static final int MEASUREMENT_PAGES = 32;

    private final Object identity = new Object();
    private final FileSource source;
    private final Footer footer;
    private final SortedTable keys;
    private final SortedTable names;
    private final MeasurementTags measurementTags = new MeasurementTags(this);
    private final RoaringBitmap numbers;
    private final KeyPlaces places;
    private final Set<String> tags = new LinkedHashSet<>();
    private final long bytes;
    private final long numbersBytes;
    private volatile KeyFilter filter;
    private volatile boolean scanned;
    private volatile LeastHashes leastHashes;

    private SeriesFile(
            String path,
            Directory.ReadFile file,
            Optional<PostingsCache> cache,
            Runnable whenDamaged)
            throws IOException {
        super(path);
        this.bytes = file.size();
        this.footer = Footer.read(path, file);
        this.source = new FileSource(path, file, whenDamaged);
        FileSource.Place keyChunks = footer.place(Footer.KEYS);
        FileSource.Place nameChunks = footer.place(Footer.NAMES);
        this.keys =
                new SortedTable(
                        source, Footer.HEAD_BYTES, () -> source.read(keyChunks), Optional.empty());
        this.names =
                new SortedTable(
                        source,
                        keyChunks.offset() + keyChunks.length(),
                        () -> source.read(nameChunks),
                        cache);
        byte[] bitmap = source.read(footer.place(Footer.NUMBERS));
        this.numbers = Numbers.bitmap(bitmap, 0, bitmap.length);
        this.numbersBytes = numbers.getLongSizeInBytes();
        this.places = new KeyPlaces(source, footer.place(Footer.PLACES), numbers);
        byte[] texts = source.read(footer.place(Footer.TAGS));
        ByteReader in = new ByteReader(texts, 0, texts.length);
        for (int left = in.readCount(in.remaining(), "tags"); left > 0; left--) {
            tags.add(in.readText());
        }
    }

    /**
     * Reads the end of a file, whatever is before it.
     *
     * @param whenDamaged notified when a part turns out not to be what was written
     * @throws DamagedSeriesException if it is no whole series file
     * @throws io.annealdb.storage.TooNewException if a later version wrote it
     */
    public static SeriesFile open(Directory directory, String path, Runnable whenDamaged)
            throws IOException {
        return open(directory, path, Optional.empty(), whenDamaged);
    }

    /** The same for one that is queried. */
    public static SeriesFile open(
            Directory directory, String path, Optional<PostingsCache> cache, Runnable whenDamaged)
            throws IOException {
        Directory.ReadFile file = directory.open(path);
        try {
            return new SeriesFile(path, file, cache, whenDamaged);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public Object identity() {
        return identity;
    }

    @Override
    public RoaringBitmap numbers() {
        return numbers;
    }

    public long bytes() {
        return bytes;
    }

    /** Of what finds the chunks of its tables, which readers and a merge have in memory. */
    public long separatorBytes() {
        return (long) footer.place(Footer.KEYS).length() + footer.place(Footer.NAMES).length();
    }

    /** Heap taken, about, without the separators. */
    public long heapBytes() {
        return numbersBytes
                + (filter == null ? 0 : filter.heapBytes())
                + (leastHashes == null ? 0 : leastHashes.heapBytes());
    }

    private KeyFilter filter() {
        KeyFilter known = filter;
        if (known == null) {
            known = KeyFilter.of(source.read(footer.place(Footer.FILTER)));
            filter = known;
        }
        return known;
    }

    @Override
    public int find(SeriesKey key) {
        byte[] wanted = key.bytes();
        return mayHold(wanted) ? search(wanted) : -1;
    }

    /** The number of a key in the first of some files that has it; -1 if none has. */
    public static int find(SeriesKey key, List<SeriesFile> files) {
        byte[] wanted = key.bytes();
        long hash = KeyFilter.hash(wanted, wanted.length);
        for (int first = 0; first < files.size(); first += Long.SIZE) {
            long candidates = 0;
            for (int i = 0; i < Math.min(Long.SIZE, files.size() - first); i++) {
                candidates |= files.get(first + i).filter().mayHold(hash) << i;
            }
            for (; candidates != 0; candidates &= candidates - 1) {
                int number =
                        files.get(first + Long.numberOfTrailingZeros(candidates)).search(wanted);
                if (number >= 0) {
                    return number;
                }
            }
        }
        return -1;
    }

    private int search(byte[] wanted) {
        TableCursor cursor = keys.cursor();
        return cursor.seekExactly(wanted) ? cursor.number() : -1;
    }

    /**
     * Reads all keys, and looks each up in a list.
     *
     * @param into receives the numbers, at the indexes of the list
     */
    public void findAll(KeyList wanted, int[] into) {
        scanned = true;
        KeyBatch batch = new KeyBatch();
        int[] numbersOfBatch = new int[KeyBatch.SIZE_MAX];
        int[] indexes = new int[KeyBatch.SIZE_MAX];
        TableCursor cursor = keys.cursor();
        do {
            batch.clear();
            while (batch.size() < KeyBatch.SIZE_MAX && cursor.next()) {
                numbersOfBatch[batch.size()] = cursor.number();
                batch.add(cursor.key(), cursor.length());
            }
            wanted.indexesOf(batch, indexes);
            for (int at = 0; at < batch.size(); at++) {
                if (indexes[at] >= 0) {
                    into[indexes[at]] = numbersOfBatch[at];
                }
            }
        } while (batch.size() == KeyBatch.SIZE_MAX);
    }

    /** Whether {@link #findAll} was called before. */
    public boolean wasScanned() {
        return scanned;
    }

    /** Finds keys that come in order, one after another. For one thread. */
    public Finder finder() {
        return new Finder();
    }

    /** Goes once through a file for any number of keys. */
    public final class Finder {
        private final TableCursor cursor = keys.cursor();

        /** After a key that the file does not have, its filter is asked first. */
        private boolean found;

        private Finder() {}

        /**
         * The number of a key, -1 if the file does not have it.
         *
         * @param key not below that of the call before
         */
        public int find(SeriesKey key) {
            found = (found || mayHold(key.bytes())) && cursor.seekExactly(key.bytes());
            return found ? cursor.number() : -1;
        }
    }

    @Override
    public SeriesKey key(int number) {
        TableCursor cursor = cursorAt(number);
        return SeriesKey.ofCanonical(cursor.key(), 0, cursor.length());
    }

    /** One that stands at a series of the file. */
    private TableCursor cursorAt(int number) {
        int chunk = places.chunkOf(number);
        if (chunk >= 0 && chunk < keys.chunkCount()) {
            TableCursor cursor = keys.cursorAt(chunk);
            while (cursor.next() && cursor.chunk() == chunk) {
                if (cursor.number() == number) {
                    return cursor;
                }
            }
        }
        throw source.damaged(places.offsetOf(number));
    }

    /** Those of its series that are among some; empty if there is none. */
    public Optional<FileSubset> subset(RoaringBitmap some) {
        RoaringBitmap here = RoaringBitmap.and(some, numbers);
        return here.isEmpty() ? Optional.empty() : Optional.of(subsetOf(here));
    }

    private FileSubset subsetOf(RoaringBitmap here) {
        long count = here.getLongCardinality();
        long all = numbers.getLongCardinality();
        BitSet chunks = new BitSet();
        if (2 * count > all) {
            chunks.set(0, keys.chunkCount());
        } else if (count < TOGETHER_MIN) {
            here.forEach((int number) -> chunks.set(cursorAt(number).chunk()));
        } else {
            RoaringBitmap left = addChunksOfMeasurements(here, chunks);
            if (!left.isEmpty()) {
                chunks.or(places.chunksOf(left));
            }
        }
        return new FileSubset(keys, here, chunks, count == all);
    }

    /**
     * Adds all chunks of one measurement after another, as long as that costs less than the places
     * of its series.
     *
     * @return the series of other measurements; not to be changed
     */
    private RoaringBitmap addChunksOfMeasurements(RoaringBitmap here, BitSet chunks) {
        RoaringBitmap left = here;
        while (!left.isEmpty() && KeyPlaces.pagesOf(left) > MEASUREMENT_PAGES) {
            String name = key(left.first()).measurement();
            MeasurementKeys range = MeasurementKeys.of(keys, name);
            long cost = MEASUREMENT_PAGES + (long) CHUNK_PAGES * range.chunkCount();
            long pages = KeyPlaces.pagesOf(left);
            if (cost > pages || !MeasurementKeys.isUnambiguous(name)) {
                break;
            }
            RoaringBitmap members = measurements().of(name, left);
            // The other measurements are taken to be like this one.
            if (cost * left.getLongCardinality() > pages * members.getLongCardinality()) {
                break;
            }
            range.addTo(chunks);
            left = RoaringBitmap.andNot(left, members);
        }
        return left;
    }

    @Override
    public void forEach(RoaringBitmap some, SeriesKey after, KeyVisitor visitor) {
        RoaringBitmap here = RoaringBitmap.and(some, numbers);
        if (here.getCardinality() < TOGETHER_MIN) {
            here.forEach((int number) -> visitor.series(key(number), number));
            return;
        }
        KeyWalk walk =
                subsetOf(here).walk(new KeyRange(after == null ? null : after.bytes(), null));
        for (boolean more = walk.next(); more; ) {
            more = visitor.series(walk.series(), walk.number()) && walk.next();
        }
    }

    /** The keys of a measurement stand together: they are found without their places. */
    @Override
    public void forEachOf(String measurement, RoaringBitmap members, Consumer<SeriesKey> each) {
        MeasurementKeys range = MeasurementKeys.of(keys, measurement);
        int missing = members.getCardinality();
        if (range.chunkCount() <= missing) {
            BitSet chunks = new BitSet();
            range.addTo(chunks);
            KeyWalk walk = new FileSubset(keys, members, chunks, false).walk(range.range());
            for (; missing > 0 && walk.next(); missing--) {
                each.accept(walk.series());
            }
        }
        // Also those of a name that is not valid UTF-8: its text does not lead to its bytes.
        if (missing > 0) {
            forEach(members, each);
        }
    }

    /** Adds those of its series that are among some to a sketch. */
    public void count(RoaringBitmap some, SeriesSketch sketch) {
        long here = RoaringBitmap.andCardinality(some, numbers);
        long all = numbers.getLongCardinality();
        if (LeastHashes.suffice(here, all) && leastHashes().addTo(sketch, some, here)) {
            return;
        }
        forEach(some, sketch::add);
    }

    private LeastHashes leastHashes() {
        if (leastHashes == null) {
            LeastHashes.Builder all = new LeastHashes.Builder(numbers.getLongCardinality());
            for (TableCursor cursor = keys.cursor(); cursor.next(); ) {
                all.add(cursor.key(), 0, cursor.length(), cursor.number());
            }
            leastHashes = all.build();
        }
        return leastHashes;
    }

    /** Series that share their first tags, as the pods of a host do, fill few chunks. */
    @Override
    public boolean findsKeysWithin(RoaringBitmap members, long namesMax) {
        long chunks = namesMax / FileNames.CHUNK_NAMES;
        return KeyPlaces.pagesOf(members) < chunks && subsetOf(members).chunkCount() < chunks;
    }

    @Override
    public Names measurements() {
        return new FileNames(names, Terms.measurements(), () -> numbers);
    }

    @Override
    public Names values(String tag) {
        byte[] start = Terms.tag(tag);
        return new FileNames(names, start, () -> FileNames.of(names, start));
    }

    @Override
    public Set<String> tags() {
        return tags;
    }

    @Override
    public boolean anyHasTag(RoaringBitmap some, String tag) {
        TableCursor cursor = names.cursor();
        return cursor.seekExactly(Terms.tag(tag))
                && Numbers.meet(
                        new WantedNumbers(some),
                        cursor.bytes(),
                        cursor.valueFrom(),
                        cursor.valueTo());
    }

    @Override
    public int countWithTag(RoaringBitmap some, String tag) {
        return FileNames.of(names, Terms.tag(tag), some).getCardinality();
    }

    @Override
    public MeasurementTags measurementTags() {
        return measurementTags;
    }

    SortedTable keyTable() {
        return keys;
    }

    SortedTable nameTable() {
        return names;
    }

    /** False if the file's filter rules the key out. */
    public boolean mayHold(byte[] key) {
        return filter().mayHold(KeyFilter.hash(key, key.length)) != 0;
    }

    /** Reads all of it again: throws, and notifies, if something is not what was written. */
    public void check() {
        for (int section = 0; section < Footer.SECTIONS; section++) {
            source.read(footer.place(section));
        }
        for (SortedTable table : new SortedTable[] {keys, names}) {
            for (int chunk = 0; chunk < table.chunkCount(); chunk++) {
                table.check(chunk);
            }
        }
    }

    @Override
    protected void closeFile() throws IOException {
        source.close();
    }

    @Override
    public String toString() {
        return path();
    }
}
