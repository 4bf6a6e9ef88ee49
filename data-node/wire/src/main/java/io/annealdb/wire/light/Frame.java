package io.annealdb.wire.light;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A frame of HTTP/2 (RFC 9113, 4.1). */
record Frame(int type, int flags, int stream, byte[] payload) {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GOAWAY = 7;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    static final int ACK = 0x1;
    static final int END_STREAM = 0x1;
    static final int END_HEADERS = 0x4;
    static final int PADDED = 0x8;
    static final int PRIORITY = 0x20;

    /** Of a payload, unless the receiver has allowed more. */
    static final int BYTES_MAX = 1 << 14;

    private static final int HEAD_BYTES = 9;
    private static final int PRIORITY_BYTES = 5;

    static Frame read(DataInputStream in) throws IOException {
        int lengthAndType = in.readInt();
        int length = lengthAndType >>> Byte.SIZE;
        if (length > BYTES_MAX) {
            throw new IOException("its answer is not HTTP/2");
        }
        Frame frame =
                new Frame(
                        lengthAndType & 0xFF,
                        in.readUnsignedByte(),
                        in.readInt(),
                        new byte[length]);
        in.readFully(frame.payload);
        return frame;
    }

    void writeTo(ByteArrayOutputStream out) {
        ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
        head.putInt(payload.length << Byte.SIZE | type).put((byte) flags).putInt(stream);
        out.writeBytes(head.array());
        out.writeBytes(payload);
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Of DATA or HEADERS: the payload without padding and priority. */
    byte[] content() throws IOException {
        int from = (has(PADDED) ? 1 : 0) + (type == HEADERS && has(PRIORITY) ? PRIORITY_BYTES : 0);
        int to = payload.length - (has(PADDED) && payload.length > 0 ? payload[0] & 0xFF : 0);
        if (from > to) {
            throw new IOException("its answer has a malformed frame");
        }
        return Arrays.copyOfRange(payload, from, to);
    }

    /** The number of 32 bits at an offset of the payload. */
    int number(int offset) throws IOException {
        if (offset + Integer.BYTES > payload.length) {
            throw new IOException("its answer has a malformed frame");
        }
        return ByteBuffer.wrap(payload).getInt(offset);
    }
}
