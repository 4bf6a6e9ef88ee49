package io.annealdb.data.http.prometheus;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads protobuf in place, where each field has a tag of one byte. Whatever does not fit marks it
 * as failed, and reads nothing beyond the end. For one thread.
 */
final class WireCursor {
    private static final VarHandle FIXED_64 =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int VARINT_BITS = 7;

    private final byte[] bytes;
    private int offset;
    private int end;
    private boolean failed;

    WireCursor(byte[] bytes) {
        this.bytes = bytes;
    }

    static int tag(int field, int wireType) {
        return field << 3 | wireType;
    }

    void reset(int from, int to) {
        offset = from;
        end = to;
        failed = false;
    }

    int offset() {
        return offset;
    }

    /** Whether all was read, and all has fit. */
    boolean isComplete() {
        return offset == end && !failed;
    }

    /** Takes a tag if it comes next. */
    boolean accept(int tag) {
        if (offset < end && bytes[offset] == tag) {
            offset++;
            return true;
        }
        return false;
    }

    long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && offset < end; shift += VARINT_BITS) {
            byte next = bytes[offset++];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return fail();
    }

    long fixed64() {
        if (end - offset < Long.BYTES) {
            return fail();
        }
        offset += Long.BYTES;
        return (long) FIXED_64.get(bytes, offset - Long.BYTES);
    }

    /** Skips a string or a message, and returns the offset of its first byte. */
    int skipDelimited() {
        long length = offset < end && bytes[offset] >= 0 ? bytes[offset++] : varint();
        int from = offset;
        offset += length < 0 || length > end - offset ? fail() : (int) length;
        return from;
    }

    private int fail() {
        failed = true;
        return 0;
    }
}
