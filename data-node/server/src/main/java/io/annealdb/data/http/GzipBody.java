package io.annealdb.data.http;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The body of a reply in gzip, which Grafana and most other clients accept. At the fastest level:
 * at the usual one compressing takes several times as long as the query, for a third fewer bytes.
 */
final class GzipBody extends GZIPOutputStream {
    /** Each buffer that is full is a write to the socket. */
    private static final int BUFFER_BYTES = 32 << 10;

    /** Of gzip's header and trailer, and of a text that does not shrink. */
    private static final int OVERHEAD_BYTES = 64;

    private GzipBody(OutputStream out, int bufferBytes) throws IOException {
        super(out, bufferBytes, true);
        def.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * @param length of the text, if it follows at once; else -1, and the reply begins here
     */
    static OutputStream to(OutputStream out, long length) throws IOException {
        if (length < 0) {
            return new GzipBody(out, BUFFER_BYTES);
        }
        int bytes = (int) Math.min(length + OVERHEAD_BYTES, BUFFER_BYTES);
        return new GzipBody(new BufferedOutputStream(out, bytes), bytes);
    }
}
