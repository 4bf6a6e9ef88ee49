package io.annealdb.storage.series;

import java.util.BitSet;
import java.util.zip.CRC32C;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * The section of a series file that says in which chunk the key of each series lies. It has one
 * checksum, but is read page by page: the first who needs pages verifies all of it, and keeps a
 * checksum for each. For any thread.
 */
final class KeyPlaces {
    private static final int PAGE_SERIES = 256;
    private static final int PAGE_BYTES = PAGE_SERIES * Integer.BYTES;
    private static final int VERIFIED_AT_ONCE = 64 * PAGE_BYTES;

    /** Over so many numbers it is faster to step than to count them. */
    private static final int STEPS_MAX = 64;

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

    /**
     * The chunks that have the keys of some series.
     *
     * @param some all of them in this file
     */
    BitSet chunksOf(RoaringBitmap some) {
        BitSet chunks = new BitSet();
        PeekableIntIterator all = numbers.getIntIterator();
        int rank = 0; // of the number that comes next among all
        int page = -1;
        byte[] places = {};
        for (PeekableIntIterator each = some.getIntIterator(); each.hasNext(); ) {
            rank += skipTo(each.next(), all);
            if (rank / PAGE_SERIES != page) {
                page = rank / PAGE_SERIES;
                places = page(page);
            }
            chunks.set(Checksum.get(places, rank % PAGE_SERIES * Integer.BYTES));
        }
        return chunks;
    }

    /** How many numbers were skipped until this one comes next. */
    private int skipTo(int number, PeekableIntIterator all) {
        int skipped = 0;
        if (number - all.peekNext() > STEPS_MAX) {
            skipped = (int) numbers.rangeCardinality(all.peekNext(), number);
            all.advanceIfNeeded(number);
        }
        for (; all.peekNext() < number; all.next()) {
            skipped++;
        }
        return skipped;
    }

    private byte[] page(int page) {
        int from = page * PAGE_BYTES;
        return source.read(
                new FileSource.Place(
                        section.offset() + from,
                        Math.min(PAGE_BYTES, section.length() - from),
                        pageChecksums()[page]));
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
        for (int from = 0; from < section.length(); from += VERIFIED_AT_ONCE) {
            int length = Math.min(VERIFIED_AT_ONCE, section.length() - from);
            byte[] bytes = source.read(section.offset() + from, length);
            whole.update(bytes);
            for (int at = 0; at < length; at += PAGE_BYTES) {
                checksums[(from + at) / PAGE_BYTES] =
                        Checksum.of(bytes, at, Math.min(length, at + PAGE_BYTES));
            }
        }
        if ((int) whole.getValue() != section.checksum()) {
            throw source.damaged(section.offset());
        }
        return checksums;
    }
}
