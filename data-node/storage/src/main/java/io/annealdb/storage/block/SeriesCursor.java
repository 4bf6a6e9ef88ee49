package io.annealdb.storage.block;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/** Walks over the series of a footer, in order of their keys. */
final class SeriesCursor {
    private final SectionReader section;
    private int left;
    private byte[] key = new byte[64];
    private int length;
    private int shared;
    private int blocks;

    SeriesCursor(Sections.Packed stored) {
        section = new SectionReader(stored);
        left = section.readCount("series");
    }

    /** How many series a section has. */
    static int count(Sections.Packed stored) {
        try (SectionReader section = new SectionReader(stored)) {
            return section.readCount("series");
        }
    }

    /** How many series follow. */
    int left() {
        return left;
    }

    /** Goes to the next series; false after the last. */
    boolean next() {
        if (left == 0) {
            section.end();
            return false;
        }
        left--;
        shared =
                section.next(SectionReader.NUMBER_BYTES).readCount(length, "shared bytes of a key");
        int rest = section.readCount("bytes of a key");
        length = shared + rest;
        if (length > key.length) {
            key = Arrays.copyOf(key, 2 * length);
        }
        ByteReader in = section.next(rest + SectionReader.NUMBER_BYTES);
        in.readBytes(key, shared, rest);
        blocks = in.readCount(Integer.MAX_VALUE, "blocks of a series");
        return true;
    }

    SeriesKey key() {
        return SeriesKey.ofCanonical(key, 0, length);
    }

    /**
     * Appends the key as a page has it.
     *
     * @param whole whether it is the first there, and shares nothing with the one before
     */
    void writeKey(ByteWriter page, boolean whole) {
        int from = whole ? 0 : shared;
        page.writeUnsigned(from);
        page.writeUnsigned(length - from);
        page.writeBytes(key, from, length);
    }

    /** How many blocks the series has, after those of the series before. */
    int blocks() {
        return blocks;
    }
}
