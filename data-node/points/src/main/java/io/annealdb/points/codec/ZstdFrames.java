package io.annealdb.points.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Compresses and decompresses whole zstd frames, with contexts that are used again: making one asks
 * the processor for its features, which in a virtual machine takes longer than a frame of some KB.
 * Any thread may use it.
 */
public final class ZstdFrames {
    /** Of each kind; one for compression has up to 1.3 MB outside the heap. */
    private static final int IDLE_MAX =
            Math.min(Runtime.getRuntime().availableProcessors() + 1, 16);

    private static final Idle<ZstdCompressCtx> COMPRESSORS = new Idle<>();
    private static final Idle<ZstdDecompressCtx> DECOMPRESSORS = new Idle<>();

    private ZstdFrames() {}

    /** The most bytes that the frame of so many has. */
    public static int frameBytesMax(int plainBytes) {
        return Math.toIntExact(Zstd.compressBound(plainBytes));
    }

    public static byte[] compress(byte[] plain, int level) {
        byte[] frame = new byte[frameBytesMax(plain.length)];
        return Arrays.copyOf(frame, compress(plain, 0, plain.length, level, frame, 0));
    }

    /**
     * Compresses the bytes {@code [from, to)}.
     *
     * @param into has {@link #frameBytesMax} bytes after the offset
     * @return the length of the frame
     */
    public static int compress(byte[] plain, int from, int to, int level, byte[] into, int offset) {
        ZstdCompressCtx context = COMPRESSORS.take();
        context = context == null ? new ZstdCompressCtx() : context;
        try {
            return context.setLevel(level)
                    .compressByteArray(into, offset, into.length - offset, plain, from, to - from);
        } finally {
            if (!COMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }

    /**
     * Decompresses the bytes {@code [from, to)}.
     *
     * @throws MalformedException unless they are frames of so many bytes
     */
    public static byte[] decompress(byte[] frames, int from, int to, int plainBytes) {
        byte[] plain = new byte[plainBytes];
        ZstdDecompressCtx context = DECOMPRESSORS.take();
        context = context == null ? new ZstdDecompressCtx() : context;
        try {
            int got = context.decompressByteArray(plain, 0, plainBytes, frames, from, to - from);
            if (got != plainBytes) {
                throw new MalformedException("zstd gave " + got + " of " + plainBytes + " bytes");
            }
            return plain;
        } catch (ZstdException e) {
            throw new MalformedException("damaged zstd frame: " + e.getMessage(), e);
        } finally {
            if (!DECOMPRESSORS.offer(context)) {
                context.close();
            }
        }
    }

    /** Contexts that nobody uses. The first slots are preferred, so few grow large. */
    private static final class Idle<T> {
        private final AtomicReferenceArray<T> slots = new AtomicReferenceArray<>(IDLE_MAX);

        /** Null if there is none. */
        T take() {
            T found = null;
            for (int slot = 0; slot < IDLE_MAX && found == null; slot++) {
                found = slots.getAndSet(slot, null);
            }
            return found;
        }

        /** False if there are enough. */
        boolean offer(T context) {
            for (int slot = 0; slot < IDLE_MAX; slot++) {
                if (slots.compareAndSet(slot, null, context)) {
                    return true;
                }
            }
            return false;
        }
    }
}
