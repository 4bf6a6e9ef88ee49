package io.annealdb.points.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A context that was used before gives what a new one gives. */
class ZstdFramesTest {
    private static byte[] text(int seed) {
        Random random = new Random(seed);
        byte[] bytes = new byte[random.nextInt(1 << random.nextInt(18))];
        for (int offset = 0; offset < bytes.length; offset++) {
            bytes[offset] = (byte) ('a' + random.nextInt(4));
        }
        return bytes;
    }

    @Test
    void framesOfAnyLevelAndThreadAreThoseOfANewContext() {
        IntStream.range(0, 200)
                .parallel()
                .forEach(seed -> {
                    byte[] plain = text(seed);
                    int level = 1 + seed % 3;
                    byte[] frame = ZstdFrames.compress(plain, level);
                    assertThat(frame).isEqualTo(Zstd.compress(plain, level));
                    assertThat(ZstdFrames.decompress(frame, 0, frame.length, plain.length))
                            .isEqualTo(plain);
                });
    }

    @Test
    void aDamagedFrameDoesNotHarmTheNext() {
        byte[] plain = "abcd".repeat(500).getBytes(StandardCharsets.US_ASCII);
        byte[] frame = ZstdFrames.compress(plain, 3);
        for (int[] wrong :
                new int[][] {
                    {frame.length - 1, 2_000}, {frame.length, 1_999}, {frame.length, 2_001}
                }) {
            assertThatThrownBy(() -> ZstdFrames.decompress(frame, 0, wrong[0], wrong[1]))
                    .isInstanceOf(MalformedException.class);
            assertThat(ZstdFrames.decompress(frame, 0, frame.length, 2_000)).isEqualTo(plain);
        }
    }
}
