package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/**
 * Doubles that were written as decimals, or computed from such:
 *
 * <pre>
 *   number of the divisor 1 │ exceptions: count, then (place gap varint, bits 8) │ corrections │ round(v * divisor) as integers
 * </pre>
 *
 * Read back by division, which is exact for every short decimal, and for the fractions that rates a
 * minute and means of a few counts are. A sum or a mean of decimals often lies some units in the
 * last place beside one, as 49.553999999999995 does: corrections, frames of zigzag numbers, tell
 * how many. They are there in one of the two forms.
 */
final class DecimalFloats {
    private static final int SAMPLES = 32;
    private static final long MANTISSA_MAX = 1L << 53;
    private static final int CORRECTION_MAX = 31;

    /**
     * By number. Behind the powers of ten: 60 and 3600 seconds; 2520 and 27720 are divided by all
     * numbers up to 10 and 12.
     */
    private static final double[] DIVISORS = {
        1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 3, 7,
        9, 60, 2520, 3600, 27720
    };

    private final ByteWriter bytes;
    private final int exceptions;

    private DecimalFloats(ByteWriter bytes, int exceptions) {
        this.bytes = bytes;
        this.exceptions = exceptions;
    }

    ByteWriter bytes() {
        return bytes;
    }

    /** Values that stand there with all their bits. */
    int exceptions() {
        return exceptions;
    }

    /** Null if more than a tenth are no decimals. */
    static DecimalFloats exact(long[] bits, int count) {
        return of(bits, count, 0);
    }

    /** Null if more than a tenth are not even near one. */
    static DecimalFloats near(long[] bits, int count) {
        return of(bits, count, CORRECTION_MAX);
    }

    private static DecimalFloats of(long[] bits, int count, int correctionMax) {
        int number = divisorNumber(bits, count, correctionMax);
        if (number < 0) {
            return null;
        }
        long[] mantissas = new long[count];
        long[] corrections = new long[correctionMax > 0 ? count : 0];
        int[] exceptions = new int[count / 10 + 1];
        int missed =
                correctionMax > 0
                        ? nearMantissas(
                                bits, count, DIVISORS[number], mantissas, corrections, exceptions)
                        : mantissas(bits, count, DIVISORS[number], mantissas, exceptions);
        if (missed < 0) {
            return null;
        }
        ByteWriter out = new ByteWriter(2 * count + 16);
        out.writeByte(number);
        out.writeUnsigned(missed);
        int last = 0;
        for (int i = 0; i < missed; i++) {
            out.writeUnsigned(exceptions[i] - last);
            out.writeLong(bits[exceptions[i]]);
            last = exceptions[i];
        }
        IntColumn.writeFrames(corrections, corrections.length, out);
        IntColumn.write(mantissas, count, out);
        return new DecimalFloats(out, missed);
    }

    /** The first that fits all but two of some samples, by number; -1 if there is none. */
    private static int divisorNumber(long[] bits, int count, int correctionMax) {
        int step = Math.max(1, count / SAMPLES);
        for (int number = 0; number < DIVISORS.length; number++) {
            int misses = 0;
            for (int i = 0; i < count && misses <= 2; i += step) {
                misses += isNear(correction(bits[i], DIVISORS[number]), correctionMax) ? 0 : 1;
            }
            if (misses == 0 || misses <= 2 && count >= SAMPLES) {
                return number;
            }
        }
        return -1;
    }

    private static boolean isNear(long correction, int correctionMax) {
        return Math.abs(correction) <= correctionMax && correction != Long.MIN_VALUE;
    }

    /**
     * How far the double lies from its decimal, in units of its last place; huge if it has none.
     */
    private static long correction(long bits, double divisor) {
        double scaled = Double.longBitsToDouble(bits) * divisor;
        if (!(Math.abs(scaled) < MANTISSA_MAX)) {
            return Long.MAX_VALUE;
        }
        return bits - decimalBits((long) Math.rint(scaled), divisor);
    }

    private static long decimalBits(long mantissa, double divisor) {
        return Double.doubleToRawLongBits(mantissa / divisor);
    }

    /** Returns how many are exceptions, or -1 if there are too many. */
    private static int mantissas(
            long[] bits, int count, double divisor, long[] mantissas, int[] exceptions) {
        int missed = 0;
        long last = 0;
        for (int i = 0; i < count; i++) {
            if (correction(bits[i], divisor) == 0) {
                last = (long) Math.rint(Double.longBitsToDouble(bits[i]) * divisor);
            } else {
                if (missed == exceptions.length) {
                    return -1;
                }
                exceptions[missed++] = i;
            }
            mantissas[i] = last;
        }
        return missed;
    }

    private static int nearMantissas(
            long[] bits,
            int count,
            double divisor,
            long[] mantissas,
            long[] corrections,
            int[] exceptions) {
        int missed = 0;
        long last = 0;
        for (int i = 0; i < count; i++) {
            long correction = correction(bits[i], divisor);
            if (isNear(correction, CORRECTION_MAX)) {
                last = (long) Math.rint(Double.longBitsToDouble(bits[i]) * divisor);
                corrections[i] = correction << 1 ^ correction >> 63;
            } else {
                if (missed == exceptions.length) {
                    return -1;
                }
                exceptions[missed++] = i;
            }
            mantissas[i] = last;
        }
        return missed;
    }

    static void read(
            byte[] source, ByteReader in, int to, int count, long[] into, boolean corrected) {
        int number = in.readByte();
        if (number >= DIVISORS.length) {
            throw new MalformedException("divisor number " + number);
        }
        int missed = in.readCount(count, "exceptions");
        int[] places = new int[missed];
        long[] values = new long[missed];
        int place = 0;
        for (int i = 0; i < missed; i++) {
            place += in.readCount(count - 1 - place, "places");
            places[i] = place;
            values[i] = in.readLong();
        }
        int at = in.position();
        int wanted = Math.min(count, into.length);
        IntColumn.read(
                source,
                IntColumn.skipFrames(source, at, to, corrected ? count : 0),
                to,
                wanted,
                into);
        divide(into, wanted, DIVISORS[number]);
        if (corrected) {
            IntColumn.addZigzagFrames(source, at, to, wanted, into);
        }
        for (int i = 0; i < missed && places[i] < wanted; i++) {
            into[places[i]] = values[i];
        }
    }

    private static void divide(long[] into, int count, double divisor) {
        for (int i = 0; i < count; i++) {
            into[i] = decimalBits(into[i], divisor);
        }
    }
}
