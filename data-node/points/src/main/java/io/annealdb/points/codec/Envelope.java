package io.annealdb.points.codec;

import com.github.luben.zstd.Zstd;

/**
 * What rows and runs of columns are wrapped in: {@code version <1b> | packing <1b> | body}, the
 * body plain or, where that pays, as a zstd frame behind its plain length. No checksum: the log
 * record, the message or the chunk around it has one.
 */
final class Envelope {
    /** Most bytes of a body before compression; so much memory a damaged length can cost. */
    static final int BODY_BYTES_MAX = 64 << 20;

    private static final int HEADER_BYTES = 2;
    private static final int PLAIN = 0;
    private static final int ZSTD = 1;
    private static final int ZSTD_LEVEL = 1;

    /** Below it a frame's own header eats what compression wins. */
    private static final int ZSTD_BODY_BYTES_MIN = 256;

    private Envelope() {}

    static ByteWriter begin(int version, int expectedBytes) {
        ByteWriter out = new ByteWriter(HEADER_BYTES + expectedBytes);
        out.writeByte(version);
        out.writeByte(PLAIN);
        return out;
    }

    static byte[] seal(ByteWriter plain) {
        return seal(plain, ZSTD_BODY_BYTES_MIN);
    }

    /**
     * @param packedMin a shorter body stays plain
     */
    static byte[] seal(ByteWriter plain, int packedMin) {
        int bodyBytes = plain.size() - HEADER_BYTES;
        if (bodyBytes > BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a batch of " + bodyBytes + " bytes, at most " + BODY_BYTES_MAX + " fit");
        }
        if (bodyBytes < packedMin) {
            return plain.toBytes();
        }
        int frameBytesMax = ZstdFrames.frameBytesMax(bodyBytes);
        ByteWriter packed = new ByteWriter(frameBytesMax + 16);
        packed.writeByte(plain.array()[0]);
        packed.writeByte(ZSTD);
        packed.writeUnsigned(bodyBytes);
        int at = packed.size();
        packed.reserve(frameBytesMax);
        int frameBytes =
                ZstdFrames.compress(
                        plain.array(), HEADER_BYTES, plain.size(), ZSTD_LEVEL, packed.array(), at);
        if (at + frameBytes > plain.size() - bodyBytes / 16) {
            return plain.toBytes();
        }
        packed.advance(frameBytes);
        return packed.toBytes();
    }

    /** Of a body, as its first bytes say it; nothing is unpacked. */
    static long plainBytes(byte[] bytes, int from, int to) {
        ByteReader in = new ByteReader(bytes, from, to);
        in.skip(1);
        return in.readByte() == PLAIN
                ? in.remaining()
                : in.readCount(BODY_BYTES_MAX, "bytes packed");
    }

    static ByteReader open(int version, byte[] bytes, int from, int to) {
        ByteReader in = new ByteReader(bytes, from, to);
        int found = in.readByte();
        if (found != version) {
            throw new MalformedException("version " + found + ", this node reads " + version);
        }
        int packing = in.readByte();
        if (packing == PLAIN) {
            return in;
        }
        if (packing != ZSTD) {
            throw new MalformedException("unknown packing " + packing);
        }
        int bodyBytes = in.readCount(BODY_BYTES_MAX, "bytes packed");
        int at = in.position();
        if (Zstd.getFrameContentSize(bytes, at, to - at) != bodyBytes) {
            throw new MalformedException("no zstd frame of " + bodyBytes + " bytes");
        }
        return new ByteReader(ZstdFrames.decompress(bytes, at, to, bodyBytes), 0, bodyBytes);
    }
}
