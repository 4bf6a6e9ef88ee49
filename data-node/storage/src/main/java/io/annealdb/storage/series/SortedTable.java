package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteReader;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Entries in the order of their keys, as a {@link TableWriter} has written them. In memory are the
 * separator of each chunk, once one is looked for, and the chunks read last. For any thread.
 */
final class SortedTable {
    /** Chunks that are kept: neighbours are asked for one after another. */
    private static final int KEPT = 64;

    /** Chunks of more bytes have few slots of their own. */
    private static final int SMALL_BYTES_MAX = 4 << 10;

    private static final int LARGE_KEPT = 4;

    /**
     * Where the chunks lie.
     *
     * @param keys the separator of each, one after another
     * @param keyEnd after that of each
     * @param begin of each in the file, and the end of the last
     */
    private record Chunks(byte[] keys, int[] keyEnd, long[] begin) {
        int count() {
            return keyEnd.length;
        }

        int compareSeparator(int chunk, byte[] key, int length) {
            int from = chunk == 0 ? 0 : keyEnd[chunk - 1];
            return Arrays.compareUnsigned(keys, from, keyEnd[chunk], key, 0, length);
        }
    }

    private record Chunk(int number, byte[] bytes) {}

    private final FileSource source;
    private final long offset;
    private final Supplier<byte[]> index;
    private final IntFunction<byte[]> largeChunks;
    private final AtomicReferenceArray<Chunk> kept = new AtomicReferenceArray<>(KEPT + LARGE_KEPT);

    /** Two threads may both read them. */
    private volatile Chunks chunks;

    /**
     * @param offset where its first chunk begins
     * @param index as {@link TableWriter#end} gave it
     * @param cache for more large chunks than it has slots for
     */
    SortedTable(
            FileSource source, long offset, Supplier<byte[]> index, Optional<PostingsCache> cache) {
        this.source = source;
        this.offset = offset;
        this.index = index;
        this.largeChunks = cache.isPresent() ? cache.get().inFrontOf(this::read) : this::read;
    }

    private Chunks chunks() {
        Chunks known = chunks;
        if (known == null) {
            known = read(index.get());
            chunks = known;
        }
        return known;
    }

    private Chunks read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        int count = in.readCount(in.remaining(), "chunks");
        byte[] keys = new byte[in.remaining()];
        int[] keyEnd = new int[count];
        long[] begin = new long[count + 1];
        begin[0] = offset;
        int end = 0;
        for (int chunk = 0; chunk < count; chunk++) {
            int length = in.readCount(in.remaining(), "bytes of a key");
            in.readBytes(keys, end, length);
            end += length;
            keyEnd[chunk] = end;
            begin[chunk + 1] = begin[chunk] + in.readCount(Integer.MAX_VALUE, "bytes of a chunk");
        }
        in.end();
        return new Chunks(Arrays.copyOf(keys, end), keyEnd, begin);
    }

    /** Above all keys of the chunk before, and not above the chunk's first; need not be a key. */
    byte[] separator(int chunk) {
        Chunks all = chunks();
        return Arrays.copyOfRange(
                all.keys, chunk == 0 ? 0 : all.keyEnd[chunk - 1], all.keyEnd[chunk]);
    }

    int chunkCount() {
        return chunks().count();
    }

    /**
     * The last chunk from {@code from} on whose separator is not above a key; {@code from} at
     * least.
     */
    int chunkOf(byte[] key, int length, int from) {
        Chunks all = chunks();
        int low = from;
        int high = all.count() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (all.compareSeparator(middle, key, length) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Whether a chunk is there, and its separator is not above a key. */
    boolean reaches(int chunk, byte[] key, int length) {
        Chunks all = chunks();
        return chunk < all.count() && all.compareSeparator(chunk, key, length) <= 0;
    }

    /** The bytes of a chunk: its checksum, then its entries. */
    byte[] chunk(int number) {
        boolean small = bytesOf(number, number + 1) <= SMALL_BYTES_MAX;
        int slot = small ? number % KEPT : KEPT + number % LARGE_KEPT;
        Chunk known = kept.get(slot);
        if (known == null || known.number != number) {
            known = new Chunk(number, small ? read(number) : largeChunks.apply(number));
            kept.set(slot, known);
        }
        return known.bytes;
    }

    private byte[] read(int chunk) {
        long begin = chunks().begin[chunk];
        return source.readChunk(begin, (int) (chunks().begin[chunk + 1] - begin));
    }

    /** The bytes of the chunks {@code [first, end)} one after another, by one read. */
    byte[] chunks(int first, int end) {
        byte[] bytes = source.read(chunks().begin[first], bytesOf(first, end));
        for (int chunk = first; chunk < end; chunk++) {
            source.checkChunk(
                    bytes, bytesOf(first, chunk), bytesOf(first, chunk + 1), chunks().begin[chunk]);
        }
        return bytes;
    }

    /** How long the chunks {@code [first, end)} are together. */
    int bytesOf(int first, int end) {
        long[] begin = chunks().begin;
        return (int) (begin[end] - begin[first]);
    }

    /** Reads a chunk again, against its checksum. */
    void check(int chunk) {
        read(chunk);
    }

    /** The chunks that pass their checksums; empty if it is unknown where chunks lie. */
    Optional<BitSet> wholeChunks() {
        int count;
        try {
            count = chunkCount();
        } catch (DamagedSeriesException e) {
            return Optional.empty();
        }
        BitSet whole = new BitSet();
        for (int chunk = 0; chunk < count; chunk++) {
            try {
                check(chunk);
                whole.set(chunk);
            } catch (DamagedSeriesException e) {
                whole.clear(chunk);
            }
        }
        return Optional.of(whole);
    }

    /** From the first entry on. */
    TableCursor cursor() {
        return cursorAt(0);
    }

    TableCursor cursorAt(int chunk) {
        return new TableCursor(this, chunk, null);
    }

    /** One that passes over all other chunks. */
    TableCursor cursorOver(BitSet chunks) {
        return new TableCursor(this, 0, chunks);
    }
}
