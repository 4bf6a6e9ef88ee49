package io.annealdb.transfer.lines;

import com.github.luben.zstd.ZstdInputStream;
import io.annealdb.points.line.LineBuffer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * A file of line protocol, plain, gzip or zstd, as it is or as {@code influx_inspect export} writes
 * it: with statements that make databases, and comments that say where the lines below belong.
 */
public final class LineFile {
    private static final String DDL = "# DDL";
    private static final String DML = "# DML";
    private static final String DATABASE = "# CONTEXT-DATABASE:";
    private static final String POLICY = "# CONTEXT-RETENTION-POLICY:";
    private static final int READ_BYTES = 1 << 18;

    /** A string with a line end in it may be so long; else its quotation mark was never closed. */
    private static final int TEXT_BYTES_MAX = 1 << 20;

    /** Takes what the file holds, in its order. */
    public interface Visitor extends LineSink {
        void statement(String influxQl) throws IOException;
    }

    private final InputStream in;
    private final Visitor visitor;
    private final int batchBytes;
    private final LineBuffer lines;
    private byte[] buffer = new byte[2 * READ_BYTES];
    private int from; // of what is not taken yet
    private int to;
    private String database;
    private String policy;
    private boolean statements;

    /**
     * @param database of lines for which the file names none
     * @param policy likewise; "" is the default one
     */
    public LineFile(
            InputStream packed, String database, String policy, Visitor visitor, int batchBytes)
            throws IOException {
        this.in = unpacked(packed);
        this.database = database;
        this.policy = policy;
        this.visitor = visitor;
        this.batchBytes = batchBytes;
        this.lines = new LineBuffer(batchBytes + READ_BYTES);
    }

    private static InputStream unpacked(InputStream packed) throws IOException {
        BufferedInputStream in = new BufferedInputStream(packed, READ_BYTES);
        in.mark(4);
        byte[] magic = in.readNBytes(4);
        in.reset();
        int begin = magic.length < 4 ? 0 : (magic[0] & 0xFF) << 8 | magic[1] & 0xFF;
        if (begin == 0x1F8B) {
            // The JDK's stream takes a pause or damage between two members for the end.
            return GzipCompressorInputStream.builder()
                    .setInputStream(in)
                    .setDecompressConcatenated(true)
                    .get();
        }
        boolean zstd = begin == 0x28B5 && magic[2] == 0x2F && (magic[3] & 0xFF) == 0xFD;
        return zstd ? new ZstdInputStream(in).setContinuous(false) : in;
    }

    public void read() throws IOException {
        for (int end = lineEnd(); end >= 0; end = lineEnd()) {
            take(from, end);
            from = end + 1;
        }
        if (from < to) {
            take(from, to);
        }
        flush();
    }

    private void take(int begin, int end) throws IOException {
        int last = end > begin && buffer[end - 1] == '\r' ? end - 1 : end;
        if (last == begin) {
            return;
        }
        if (buffer[begin] == '#') {
            comment(new String(buffer, begin, last - begin, StandardCharsets.UTF_8));
        } else if (statements) {
            visitor.statement(new String(buffer, begin, last - begin, StandardCharsets.UTF_8));
        } else {
            lines.line(buffer, begin, last, 0);
            if (lines.size() >= batchBytes) {
                flush();
            }
        }
    }

    private void comment(String text) throws IOException {
        if (text.startsWith(DDL)) {
            statements = true;
        } else if (text.startsWith(DML)) {
            statements = false;
        } else if (text.startsWith(DATABASE)) {
            flush();
            database = text.substring(DATABASE.length()).strip();
        } else if (text.startsWith(POLICY)) {
            flush();
            policy = text.substring(POLICY.length()).strip();
        }
    }

    private void flush() throws IOException {
        if (lines.size() > 0) {
            if (database.isEmpty()) {
                throw new IOException(
                        "the file does not say to which database its lines belong: name it with"
                                + " --db");
            }
            visitor.take(database, policy, lines);
            lines.clear();
        }
    }

    /** Where the line that begins at {@link #from} ends; -1 if the file ends before. */
    private int lineEnd() throws IOException {
        boolean fields = false;
        boolean text = false;
        boolean value = false; // a quote in the name of a field begins no string
        int within = -1; // the first line end in a string; as all here, from the line's begin
        for (int at = 0; ; at++) {
            if (from + at >= to && !fill(at)) {
                return within < 0 ? -1 : from + within;
            }
            byte each = buffer[from + at];
            if (each == '\n') {
                if (!text || buffer[from] == '#' || statements) {
                    return from + at;
                }
                within = within < 0 ? at : within;
            }
            if (text && within >= 0 && at - within > TEXT_BYTES_MAX) {
                return from + within;
            }
            if (each == '\\') {
                at++; // whatever follows has no meaning of its own
            } else if (each == ' ' && !text) {
                fields = true;
            } else if ((each == '=' || each == ',') && fields && !text) {
                value = each == '=';
            } else if (each == '"' && value) {
                text = !text;
            }
        }
    }

    /**
     * Reads on, so that there is a byte so far after {@link #from}; what is not taken yet moves to
     * the begin of the buffer.
     */
    private boolean fill(int wanted) throws IOException {
        System.arraycopy(buffer, from, buffer, 0, to - from);
        to -= from;
        from = 0;
        while (to <= wanted) {
            if (to == buffer.length) {
                buffer = Arrays.copyOf(buffer, 2 * buffer.length);
            }
            int read = in.read(buffer, to, buffer.length - to);
            if (read < 0) {
                return false;
            }
            to += read;
        }
        return true;
    }
}
