package io.annealdb.wire.http2;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A frame of HTTP/2 (RFC 9113, 4.1). */
public record Frame(int type, int flags, int stream, byte[] payload) {
    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GOAWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;

    public static final int ACK = 0x1;
    public static final int END_STREAM = 0x1;
    public static final int END_HEADERS = 0x4;
    public static final int PADDED = 0x8;
    public static final int PRIORITY = 0x20;

    /** An error code, of GOAWAY. */
    public static final int INADEQUATE_SECURITY = 0xc;

    /** Of a payload, unless the receiver has allowed more. */
    public static final int BYTES_MAX = 1 << 14;

    private static final int HEAD_BYTES = 9;
    private static final int PRIORITY_BYTES = 5;

    public static Frame read(DataInputStream in) throws IOException {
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

    public void writeTo(ByteArrayOutputStream out) {
        ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES);
        head.putInt(payload.length << Byte.SIZE | type).put((byte) flags).putInt(stream);
        out.writeBytes(head.array());
        out.writeBytes(payload);
    }

    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Of DATA or HEADERS: the payload without padding and priority. */
    public byte[] content() throws IOException {
        int from = (has(PADDED) ? 1 : 0) + (type == HEADERS && has(PRIORITY) ? PRIORITY_BYTES : 0);
        int to = payload.length - (has(PADDED) && payload.length > 0 ? payload[0] & 0xFF : 0);
        if (from > to) {
            throw new IOException("its answer has a malformed frame");
        }
        return Arrays.copyOfRange(payload, from, to);
    }

    /** The number of 32 bits at an offset of the payload. */
    public int number(int offset) throws IOException {
        if (offset + Integer.BYTES > payload.length) {
            throw new IOException("its answer has a malformed frame");
        }
        return ByteBuffer.wrap(payload).getInt(offset);
    }
}
