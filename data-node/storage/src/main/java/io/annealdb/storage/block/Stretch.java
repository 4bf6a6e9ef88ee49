package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/**
 * Numbers along a line: of each only how far it lies above that is kept, in as few bits as they
 * need. Immutable.
 *
 * @param least where the line begins
 * @param step how far it rises with each number
 * @param unit of what is kept
 */
record Stretch(long least, long step, long unit, int width, long[] words) {
    static final int LENGTH_BITS = 10;

    /** Of all stretches of a list but the last. */
    static final int LENGTH = 1 << LENGTH_BITS;

    /** Times are mostly whole seconds or milliseconds. */
    private static final long[] UNITS = {1_000_000_000, 1_000_000, 1_000};

    static Stretch of(long[] values, int count) {
        long rise = count < 2 ? 0 : (values[count - 1] - values[0]) / (count - 1);
        Stretch flat = line(values, count, 0);
        Stretch rising = rise == 0 || flat.width == 0 ? flat : line(values, count, rise);
        return (rising.width < flat.width ? rising : flat).filled(values, count);
    }

    /** Without its words. */
    private static Stretch line(long[] values, int count, long step) {
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (int i = 0; i < count; i++) {
            long above = values[i] - step * i;
            least = Math.min(least, above);
            most = Math.max(most, above);
        }
        long unit = least == most ? UNITS[0] : unit(values, count, least, step);
        int width = PackedBits.width(Long.divideUnsigned(most - least, unit));
        return new Stretch(least, step, unit, width, null);
    }

    private Stretch filled(long[] values, int count) {
        long[] packed = new long[words(count, width)];
        for (int i = 0; i < count && width > 0; i++) {
            long above = values[i] - step * i - least;
            long kept = unit == 1 ? above : Long.divideUnsigned(above, unit);
            long bit = (long) i * width;
            packed[(int) (bit >>> 6)] |= kept << bit;
            if ((bit & 63) + width > 64) {
                packed[(int) (bit >>> 6) + 1] |= kept >>> 64 - (bit & 63);
            }
        }
        return new Stretch(least, step, unit, width, packed);
    }

    private static long unit(long[] values, int count, long least, long step) {
        for (long unit : UNITS) {
            int i = 0;
            while (i < count && Long.remainderUnsigned(values[i] - step * i - least, unit) == 0) {
                i++;
            }
            if (i == count) {
                return unit;
            }
        }
        return 1;
    }

    void write(ByteWriter out) {
        out.writeZigzag(least);
        out.writeZigzag(step);
        out.writeUnsigned(unit);
        out.writeByte(width);
        for (long word : words) {
            out.writeLong(word);
        }
    }

    static Stretch read(ByteReader in, int count) {
        long least = in.readZigzag();
        long step = in.readZigzag();
        long unit = in.readUnsigned();
        int width = in.readByte();
        if (width > Long.SIZE) {
            throw new MalformedException("numbers of " + width + " bits");
        }
        long[] words = new long[words(count, width)];
        for (int i = 0; i < words.length; i++) {
            words[i] = in.readLong();
        }
        return new Stretch(least, step, unit, width, words);
    }

    private static int words(int count, int width) {
        return (int) (((long) count * width + 63) >>> 6);
    }

    long get(int at) {
        long line = least + step * at;
        if (width == 0) {
            return line;
        }
        long bit = (long) at * width;
        int word = (int) (bit >>> 6);
        int shift = (int) bit & 63;
        long kept = words[word] >>> shift;
        if (shift + width > 64) {
            kept |= words[word + 1] << 64 - shift;
        }
        return line + unit * (kept & -1L >>> 64 - width);
    }
}
