package io.annealdb.query.partial;

import com.google.common.primitives.ImmutableLongArray;
import com.google.common.primitives.Longs;
import io.annealdb.query.Spill;
import java.util.Arrays;

/**
 * Numbers with their payloads that wait for a {@link NumberTally}: in memory as far as it has room,
 * then in blocks on the statement's disk. For one thread.
 *
 * <pre>
 *   with a payload of 1:  number
 *   otherwise:            ESCAPE │ number │ payload
 * </pre>
 */
final class NumberPartition {
    /** As a number it is written with its payload, whatever that is. */
    private static final long ESCAPE = Long.MIN_VALUE;

    private static final int RECORD_MAX = 3;
    private static final int FIRST_LENGTH = 1 << 7;
    private static final int LENGTH_MAX = 1 << 30;

    private final Spill spill;
    private final int lengthMax;

    /** Where each block begins, and its length. */
    private final ImmutableLongArray.Builder blocks = ImmutableLongArray.builder();

    private long[] buffer = new long[FIRST_LENGTH];
    private int length;
    private long size;

    NumberPartition(Spill spill, long bytesInMemory) {
        this.spill = spill;
        this.lengthMax =
                (int) Longs.constrainToRange(bytesInMemory / Long.BYTES, FIRST_LENGTH, LENGTH_MAX);
    }

    /** How often {@link #add} was called. */
    long size() {
        return size;
    }

    void add(long number, long payload) {
        if (length > buffer.length - RECORD_MAX) {
            makeRoom();
        }
        size++;
        if (payload == 1 && number != ESCAPE) {
            buffer[length++] = number;
        } else {
            buffer[length++] = ESCAPE;
            buffer[length++] = number;
            buffer[length++] = payload;
        }
    }

    private void makeRoom() {
        if (buffer.length + RECORD_MAX <= lengthMax) {
            buffer = Arrays.copyOf(buffer, Math.min(2 * buffer.length, lengthMax));
        } else {
            blocks.add(spill.append(buffer, length)).add(length);
            length = 0;
        }
    }

    /** Once, and nothing is added afterwards. */
    void addTo(NumberTally tally) {
        addBufferTo(tally);
        ImmutableLongArray written = blocks.build();
        for (int block = 0; block < written.length(); block += 2) {
            length = (int) written.get(block + 1);
            spill.read(written.get(block), buffer, length);
            addBufferTo(tally);
        }
    }

    private void addBufferTo(NumberTally tally) {
        for (int index = 0; index < length; index++) {
            if (buffer[index] == ESCAPE) {
                tally.add(buffer[index + 1], buffer[index + 2]);
                index += 2;
            } else {
                tally.add(buffer[index], 1);
            }
        }
    }
}
