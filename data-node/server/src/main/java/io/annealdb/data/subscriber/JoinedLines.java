package io.annealdb.data.subscriber;

import java.io.InputStream;
import java.util.List;

/** Lines, each followed by a line end. A read fills its buffer, as few packets are to be sent. */
final class JoinedLines extends InputStream {
    private final List<byte[]> lines;
    private int line;
    private int offset;

    JoinedLines(List<byte[]> lines) {
        this.lines = lines;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int start, int length) {
        int filled = 0;
        while (filled < length && line < lines.size()) {
            byte[] text = lines.get(line);
            int count = Math.min(length - filled, text.length - offset);
            System.arraycopy(text, offset, into, start + filled, count);
            offset += count;
            filled += count;
            if (filled < length) {
                into[start + filled++] = '\n';
                line++;
                offset = 0;
            }
        }
        return filled == 0 && length > 0 ? -1 : filled;
    }
}
