package io.annealdb.storage.series;

import java.util.BitSet;
import java.util.zip.CRC32C;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The section of a series file that says in which chunk the key of each series lies. It has one
 * checksum, but is read page by page: the first who needs pages verifies all of it, and keeps a
 * checksum for each. For any thread.
 */
final class KeyPlaces {
    private static final int PAGE_SERIES = 256;
    private static final int PAGE_BYTES = PAGE_SERIES * Integer.BYTES;
    private static final int READ_BYTES_MAX = 32 * PAGE_BYTES;

    /** Pages are read together where one of so many is needed, on average. */
    private static final int TOGETHER_SHARE = 4;

    private final FileSource source;
    private final FileSource.Place section;
    private final RoaringBitmap numbers;

    /** Null until they are needed; two threads may both compute them. */
    private volatile int[] pageChecksums;

    /**
     * @param numbers of the file's series, in whose order the places stand
     */
    KeyPlaces(FileSource source, FileSource.Place section, RoaringBitmap numbers) {
        this.source = source;
        this.section = section;
        this.numbers = numbers;
    }

    /** Not verified: the caller is to find the series in that chunk. */
    int chunkOf(int number) {
        return Checksum.get(source.read(offsetOf(number), Integer.BYTES), 0);
    }

    /** Where the place of a series stands in the file. */
    long offsetOf(int number) {
        return section.offset() + Integer.BYTES * (numbers.rankLong(number) - 1);
    }

    /** How many pages have the places of some series, at most. */
    static long pagesOf(RoaringBitmap some) {
        long span = (long) some.last() - some.first();
        return Math.min(some.getLongCardinality(), span / PAGE_SERIES + 2);
    }

    /**
     * The chunks that have the keys of some series.
     *
     * @param some all of them in this file
     */
    BitSet chunksOf(RoaringBitmap some) {
        long span = (long) some.last() - some.first() + 1;
        boolean dense = some.getLongCardinality() * TOGETHER_SHARE * PAGE_SERIES > span;
        Ranks ranks = new Ranks(numbers);
        BitSet chunks = new BitSet();
        byte[] pages = {};
        int from = 0; // where these begin in the section

        for (IntIterator each = some.getIntIterator(); each.hasNext(); ) {
            int number = each.next();
            int at = ranks.of(number) * Integer.BYTES;
            if (at >= from + pages.length) {
                from = at - at % PAGE_BYTES;
                long needed = Integer.BYTES * ((long) some.last() - number) + PAGE_BYTES;
                pages = read(from, dense ? (int) Math.min(needed, READ_BYTES_MAX) : PAGE_BYTES);
            }
            chunks.set(Checksum.get(pages, at - from));
        }
        return chunks;
    }

    /** Whole pages from one on, at least that one. */
    private byte[] read(int from, int bytesMax) {
        int length = Math.min(bytesMax - bytesMax % PAGE_BYTES, section.length() - from);
        byte[] pages = source.read(section.offset() + from, length);
        int[] checksums = pageChecksums();
        for (int at = 0; at < length; at += PAGE_BYTES) {
            if (checksums[(from + at) / PAGE_BYTES] != checksumOfPage(pages, at)) {
                throw source.damaged(section.offset() + from + at);
            }
        }
        return pages;
    }

    private static int checksumOfPage(byte[] pages, int at) {
        return Checksum.of(pages, at, Math.min(pages.length, at + PAGE_BYTES));
    }

    private int[] pageChecksums() {
        int[] known = pageChecksums;
        if (known == null) {
            known = verify();
            pageChecksums = known;
        }
        return known;
    }

    private int[] verify() {
        int[] checksums = new int[(section.length() + PAGE_BYTES - 1) / PAGE_BYTES];
        CRC32C whole = new CRC32C();
        for (int from = 0; from < section.length(); from += READ_BYTES_MAX) {
            int length = Math.min(READ_BYTES_MAX, section.length() - from);
            byte[] bytes = source.read(section.offset() + from, length);
            whole.update(bytes);
            for (int at = 0; at < length; at += PAGE_BYTES) {
                checksums[(from + at) / PAGE_BYTES] = checksumOfPage(bytes, at);
            }
        }
        if ((int) whole.getValue() != section.checksum()) {
            throw source.damaged(section.offset());
        }
        return checksums;
    }
}
