package io.annealdb.data.http.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.proto.prometheus.Label;
import io.annealdb.proto.prometheus.Sample;
import io.annealdb.proto.prometheus.Series;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * The fast way may take or leave a series, but never take it otherwise than the generated parser.
 */
class FastSeriesTest {
    private static final String[] WORDS = {
        "a",
        "ab",
        "Zone",
        "job",
        "instance",
        "10.0.0.1:9100",
        "-",
        "!<>[]",
        "a b",
        "12345678,",
        "x=y",
        "\n",
        "long".repeat(40)
    };
    private static final String[] RARE = {
        "", "__name__", "größe", "back\\", "a\\,b", ",".repeat(5_000)
    };
    private static final double[] VALUES = {0, -0.0, 1.5, Double.NaN};
    private static final long[] TIMES = {0, -1, 1_700_000_000_000L, Long.MAX_VALUE};

    private final Random random = new Random(1);

    private String word() {
        String[] words = random.nextInt(30) == 0 ? RARE : WORDS;
        return words[random.nextInt(words.length)];
    }

    private byte[] series() {
        Series.Builder series = Series.newBuilder();
        for (int i = random.nextInt(random.nextInt(200) == 0 ? 200 : 5); i > 0; i--) {
            series.addLabels(Label.newBuilder().setName(word()).setValue(word()));
        }
        series.addLabels(
                random.nextInt(series.getLabelsCount() + 1),
                Label.newBuilder().setName("__name__").setValue(word()));
        for (int i = random.nextInt(4); i > 0; i--) {
            series.addSamples(
                    Sample.newBuilder()
                            .setValue(VALUES[random.nextInt(VALUES.length)])
                            .setTimeMs(TIMES[random.nextInt(TIMES.length)]));
        }
        byte[] bytes = series.build().toByteArray();
        if (random.nextInt(3) == 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }

    @Test
    void bothWaysAgree() throws IOException {
        int taken = 0;
        for (int round = 0; round < 10_000; round++) {
            byte[] before = series();
            byte[] message = Bytes.concat(before, series());
            int end = message.length - (round % 5 == 0 ? random.nextInt(10) : 0);
            FastSeries reader = new FastSeries(message);
            reader.read(0, before.length, new SampleRows());
            SampleRows fast = new SampleRows();
            SampleRows slow = new SampleRows();
            if (reader.read(before.length, end, fast)) {
                slow.add(Series.parser().parseFrom(message, before.length, end - before.length));
                taken++;
            }
            assertThat(RowsCodec.encode(fast.build()))
                    .as("round %s", round)
                    .isEqualTo(RowsCodec.encode(slow.build()));
            assertThat(fast.refused()).isEqualTo(slow.refused());
        }
        assertThat(taken).isGreaterThan(2_000);
    }
}
