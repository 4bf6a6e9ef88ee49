package io.annealdb.data.http.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowTimeTest {
    private static final long[] STEPS = {
        0, 1, 1_000_000, 1_000_000_000L, 3_600_000_000_000L, 86_400_000_000_000L
    };

    @ParameterizedTest
    @ValueSource(strings = {"Z", "Europe/Berlin", "Europe/London", "America/St_Johns"})
    void eachTimeIsWholeWhateverCameBefore(String name) {
        ZoneId zone = ZoneId.of(name);
        Random random = new Random(1);
        RowTime time = new RowTime(Epoch.RFC3339);
        time.begin(zone);
        long ns = -1_000_000_000_000_000L;
        for (int row = 0; row < 3_000; row++) {
            ns += STEPS[random.nextInt(STEPS.length)] * random.nextInt(30);
            ns = random.nextInt(3) == 0 ? ns - Math.floorMod(ns, 1_000_000_000L) : ns;
            TextBuffer out = new TextBuffer(64);
            time.write(ns, out);
            assertThat(new String(out.bytes(), 0, out.size(), StandardCharsets.UTF_8))
                    .isEqualTo("[\"" + Epoch.rfc3339(ns, zone) + '"');
        }
    }

    @Test
    void keptTimesServeOnlyRowsOfTheSameTimeAndZone() {
        TimeTexts texts = new TimeTexts(Epoch.RFC3339);
        for (int series = 0; series < 8; series++) {
            ZoneId zone = ZoneId.of(series < 5 ? "Z" : "Europe/Berlin");
            texts.begin(zone);
            for (int row = 0; row < 400 * series; row++) {
                long ns = 1_500_000_000L * (row < 100 ? row : row + series % 2);
                TextBuffer out = new TextBuffer(64);
                texts.write(row, ns, out);

                assertThat(new String(out.bytes(), 0, out.size(), StandardCharsets.UTF_8))
                        .isEqualTo("[\"" + Epoch.rfc3339(ns, zone) + '"');
            }
        }
    }
}
