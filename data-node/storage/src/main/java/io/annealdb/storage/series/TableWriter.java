package io.annealdb.storage.series;

import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;
import java.util.Arrays;

/**
 * Writes entries in the order of their keys, in chunks that are each read and checked alone:
 *
 * <pre>
 *   chunk  crc32c 4 │ entries
 *   entry  bytes shared with the key before │ further bytes │ these │ length of the value │ value
 * </pre>
 *
 * A chunk is found by its separator: the shortest prefix of its first key that is above the key
 * before.
 */
final class TableWriter {
    private static final int CHUNK_BYTES = 1024;

    /**
     * Readers have all separators in memory. So a chunk ends only where it has so many entries, or
     * so many times the bytes of the next separator.
     */
    private static final int SEPARATOR_SHARE = 64;

    private final Output out;
    private final ByteWriter chunk = new ByteWriter(2 * CHUNK_BYTES);

    /** Of each chunk its separator and its length. */
    private final ByteWriter index = new ByteWriter(1 << 12);

    private byte[] last = new byte[128];
    private int lastLength;
    private int entries; // of the chunk
    private int chunks;

    TableWriter(Output out) {
        this.out = out;
    }

    /**
     * Adds an entry, whose key is above all before it.
     *
     * @return the number of its chunk
     */
    int add(byte[] key, int length, byte[] value, int from, int to) throws IOException {
        int differs = Arrays.mismatch(last, 0, lastLength, key, 0, length);
        int shared = differs < 0 ? length : differs;
        int separator = chunks == 0 && entries == 0 ? length : Math.min(length, shared + 1);
        if (chunk.size() >= CHUNK_BYTES
                && Math.max(entries, chunk.size() / separator) >= SEPARATOR_SHARE) {
            endChunk();
        }
        if (entries++ == 0) {
            index.writeUnsigned(separator);
            index.writeBytes(key, 0, separator);
            chunk.writeInt(0); // its checksum, once it is known
            shared = 0;
        }
        chunk.writeUnsigned(shared);
        chunk.writeUnsigned(length - shared);
        chunk.writeBytes(key, shared, length);
        chunk.writeUnsigned(to - from);
        chunk.writeBytes(value, from, to);
        if (length > last.length) {
            last = Arrays.copyOf(last, 2 * length);
        }
        System.arraycopy(key, shared, last, shared, length - shared);
        lastLength = length;
        return chunks;
    }

    private void endChunk() throws IOException {
        int size = chunk.size();
        byte[] bytes = chunk.array();
        Checksum.put(bytes, 0, Checksum.of(bytes, Integer.BYTES, size));
        out.write(bytes, 0, size);
        index.writeUnsigned(size);
        chunk.clear();
        entries = 0;
        chunks++;
    }

    /** Ends the table; what finds its chunks again. */
    byte[] end() throws IOException {
        if (chunk.size() > 0) {
            endChunk();
        }
        ByteWriter all = new ByteWriter(index.size() + 8);
        all.writeUnsigned(chunks);
        all.writeBytes(index.array(), 0, index.size());
        return all.toBytes();
    }
}
