package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.storage.series.KeyRange;
import io.annealdb.storage.series.KeyWalk;
import io.annealdb.storage.series.SortedSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Walks over series by the keys in a block file's footer, which has those of its shard alone. The
 * footer is read when the first walk begins. For any thread, while the file is pinned.
 */
public final class FileKeys {
    private final BlockFile file;
    private KeyPages pages; // null until they are needed

    public FileKeys(BlockFile file) {
        this.file = file;
    }

    /** What the keys of a file take once they are read, about. */
    public static int heapBytes(BlockFile file) {
        return file.rawBytes(Sections.SERIES);
    }

    /**
     * @param some of the file's series; not to be changed from here on
     */
    public SortedSeries of(RoaringBitmap some) {
        return new Subset(some);
    }

    /** Lets go of the keys; a walk that begins later reads them again. */
    public synchronized void release() {
        pages = null;
    }

    private synchronized KeyPages pages() {
        if (pages == null) {
            pages = file.read(Sections.SERIES, KeyPages::new);
        }
        return pages;
    }

    private final class Subset implements SortedSeries {
        private final RoaringBitmap series;
        private final boolean whole;

        Subset(RoaringBitmap series) {
            this.series = series;
            this.whole = series.getCardinality() == file.ids().getCardinality();
        }

        @Override
        public int size() {
            return series.getCardinality();
        }

        @Override
        public List<byte[]> cuts(int countMax) {
            KeyPages all = pages();
            int parts = Math.min(all.pageCount(), countMax + 1);
            List<byte[]> cuts = new ArrayList<>();
            for (int part = 1; part < parts; part++) {
                cuts.add(all.firstKey((int) ((long) all.pageCount() * part / parts)));
            }
            return cuts;
        }

        @Override
        public KeyWalk walk(KeyRange range) {
            return new Walk(this, range);
        }

        boolean has(int number) {
            return whole || series.contains(number);
        }
    }

    private final class Walk implements KeyWalk {
        private final Subset wanted;
        private final KeyRange range;
        private final KeyPages all = pages();
        private final int firstPage;
        private final int lastPage;
        private int page;
        private ByteReader entries; // null before the first page
        private int place;
        private int pageEnd;
        private byte[] key = new byte[128];
        private int length;
        private int number;

        Walk(Subset wanted, KeyRange range) {
            this.wanted = wanted;
            this.range = range;
            this.firstPage = range.from() == null ? 0 : all.pageOf(range.from());
            this.lastPage = range.to() == null ? all.pageCount() - 1 : all.pageOf(range.to());
            this.page = firstPage - 1;
        }

        @Override
        public boolean next() {
            while (step()) {
                if (page == lastPage && range.to() != null && compareTo(range.to()) >= 0) {
                    place = pageEnd;
                    return false;
                }
                if (page > firstPage || range.from() == null || compareTo(range.from()) >= 0) {
                    return true;
                }
            }
            return false;
        }

        /** Goes to the next series that is wanted, in or outside of the range. */
        private boolean step() {
            while (place < pageEnd || enterNext()) {
                number = file.idAt(place++);
                readKey();
                if (wanted.has(number)) {
                    return true;
                }
            }
            return false;
        }

        private boolean enterNext() {
            if (page >= lastPage) {
                return false;
            }
            byte[] bytes = all.entries(++page);
            entries = new ByteReader(bytes, 0, bytes.length);
            place = all.firstPlace(page);
            pageEnd = all.firstPlace(page + 1);
            return true;
        }

        private void readKey() {
            int shared = (int) entries.readUnsigned();
            length = shared + (int) entries.readUnsigned();
            if (length > key.length) {
                key = Arrays.copyOf(key, 2 * length);
            }
            entries.readBytes(key, shared, length - shared);
        }

        private int compareTo(byte[] other) {
            return Arrays.compareUnsigned(key, 0, length, other, 0, other.length);
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public int length() {
            return length;
        }

        @Override
        public int number() {
            return number;
        }
    }
}
