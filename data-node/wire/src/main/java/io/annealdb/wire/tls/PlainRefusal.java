package io.annealdb.wire.tls;

import io.annealdb.wire.http2.Frame;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** What a caller in clear is told where TLS alone is taken. */
public final class PlainRefusal {
    public static final String WORDS =
            "it speaks no TLS, and this node takes nothing else. Nodes speak it by [tls] mode,"
                    + " commands by --tls FOLDER or ANNEAL_TLS";

    private PlainRefusal() {}

    /** HTTP/2: empty settings, then a farewell that gRPC clients of any release show. */
    public static byte[] http2() {
        byte[] why = ("refused: " + WORDS + ".").getBytes(StandardCharsets.US_ASCII);
        ByteBuffer farewell = ByteBuffer.allocate(2 * Integer.BYTES + why.length);
        // No stream came too late: gRPC would send it again and again.
        farewell.putInt(Integer.MAX_VALUE).putInt(Frame.INADEQUATE_SECURITY).put(why);
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        new Frame(Frame.SETTINGS, 0, 0, new byte[0]).writeTo(frames);
        new Frame(Frame.GOAWAY, 0, 0, farewell.array()).writeTo(frames);
        return frames.toByteArray();
    }
}
