package io.annealdb.points.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteReaderTest {
    @Test
    void numbersOfAnyLengthAreSkippedAsTheyAreRead() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            ByteWriter out = new ByteWriter(16);
            int[] ends = new int[12];
            for (int count = 1; count < ends.length; count++) {
                out.writeUnsigned(
                        random.nextLong() >>> random.nextInt(Long.SIZE) >>> 32 * (round % 2));
                ends[count] = out.size();
            }
            out.writeLong(0); // outside of what is read
            int end = ends[ends.length - 1];
            for (int count = 0; count < ends.length; count++) {
                ByteReader in = new ByteReader(out.array(), 0, end);
                in.skipNumbers(count);
                assertThat(in.position()).isEqualTo(ends[count]);
            }
            assertThatThrownBy(() -> new ByteReader(out.array(), 0, end).skipNumbers(ends.length))
                    .isInstanceOf(MalformedException.class);
        }
    }
}
