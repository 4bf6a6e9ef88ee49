package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimelyGaugesTest {
    private final MetricRegistry metrics = new MetricRegistry();
    private final AtomicInteger value = new AtomicInteger(1);
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean hangs;
    private final TimelyGauges gauges =
            new TimelyGauges(
                    metrics,
                    reading -> {
                        if (hangs) {
                            waiting.add(reading);
                        } else {
                            reading.run();
                        }
                    },
                    Duration.ZERO);

    private Object scraped() {
        return gauges.snapshot().getGauges().get("bytes").getValue();
    }

    @Test
    void aGaugeThatDoesNotAnswerHasItsLastValueAndIsAskedOnce() {
        metrics.register("bytes", (Gauge<Integer>) value::get);
        assertThat(scraped()).isEqualTo(1);

        hangs = true;
        value.set(2);
        assertThat(List.of(scraped(), scraped())).containsOnly(1);
        assertThat(waiting).hasSize(1);

        hangs = false;
        waiting.get(0).run();
        value.set(3);
        assertThat(scraped()).isEqualTo(3);
    }

    @Test
    void aGaugeThatFailsIsLeftOutAlone() {
        metrics.counter("writes").inc();
        metrics.register("bytes", (Gauge<Integer>) () -> 1 / (value.get() - 1));
        assertThat(gauges.snapshot().getNames()).containsExactly("writes");
    }
}
