package io.annealdb.points.line;

import io.annealdb.points.FieldType;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The fields of the line at hand, in its order: where their raw names stand, and their types. For
 * one thread.
 */
final class LineFields {
    private final byte[] body;
    private final long seed;
    private int[] nameFrom = new int[16];
    private int[] nameTo = new int[16];
    private FieldType[] types = new FieldType[16];
    private long[] hashes = new long[16];
    private int size;

    LineFields(byte[] body, long seed) {
        this.body = body;
        this.seed = seed;
    }

    void clear() {
        size = 0;
    }

    /**
     * @param type null until {@link #setType}
     */
    void add(int from, int to, FieldType type) {
        if (size == types.length) {
            nameFrom = Arrays.copyOf(nameFrom, 2 * size);
            nameTo = Arrays.copyOf(nameTo, 2 * size);
            types = Arrays.copyOf(types, 2 * size);
            hashes = new long[2 * size];
        }
        nameFrom[size] = from;
        nameTo[size] = to;
        types[size++] = type;
    }

    int size() {
        return size;
    }

    FieldType type(int field) {
        return types[field];
    }

    void setType(int field, FieldType type) {
        types[field] = type;
    }

    /** Of all names and types, whatever their order. */
    long hashAll() {
        long sum = 0;
        for (int field = 0; field < size; field++) {
            hashes[field] =
                    RawHash.of(body, nameFrom[field], nameTo[field], seed + types[field].code());
            sum += hashes[field];
        }
        return sum;
    }

    /** After {@link #hashAll}. */
    long hash(int field) {
        return hashes[field];
    }

    boolean is(int field, FieldName name) {
        return types[field] == name.type()
                && nameTo[field] + 1 - nameFrom[field] == name.length()
                && name.isAt(body, nameFrom[field]);
    }

    /** With the '=' after it. */
    byte[] rawName(int field) {
        return Arrays.copyOfRange(body, nameFrom[field], nameTo[field] + 1);
    }

    String name(int field) {
        int to = nameTo[field];
        byte[] out = new byte[to - nameFrom[field]];
        int length = 0;
        for (int i = nameFrom[field]; i < to; i++) {
            if (body[i] == '\\' && i + 1 < to && isEscapable(body[i + 1])) {
                i++;
            }
            out[length++] = body[i];
        }
        return new String(out, 0, length, StandardCharsets.UTF_8);
    }

    private static boolean isEscapable(byte c) {
        return c == ',' || c == ' ' || c == '=' || c == '"';
    }
}
