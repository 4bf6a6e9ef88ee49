package io.annealdb.data.subscriber;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.image.SubscriptionInfo;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ForwardingTest {
    private final ForwardingCounters counters = ForwardingCounters.in(new MetricRegistry());
    private final List<String> arrived = new CopyOnWriteArrayList<>();
    private ForwardingRoom room = new ForwardingRoom(1 << 30);
    private int bufferedMax = 2;
    private Forwarding forwarding;

    private Forwarding to(boolean all, Destination... destinations) {
        return to(all, 1, destinations);
    }

    private Forwarding to(boolean all, int threads, Destination... destinations) {
        forwarding =
                new Forwarding(
                        new SubscriptionInfo("db", "autogen", "s", all, List.of()),
                        List.of(destinations),
                        new SubscriberSettings(
                                true, Duration.ofSeconds(1), false, "", threads, bufferedMax),
                        counters,
                        room);
        return forwarding;
    }

    @AfterEach
    void close() {
        forwarding.close();
    }

    private Destination named(String name) {
        return lines -> lines.forEach(line -> arrived.add(name + new String(line, UTF_8)));
    }

    private static Destination broken() {
        return lines -> {
            throw new IOException("away");
        };
    }

    private static Destination hanging() {
        return lines -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        };
    }

    private static Rows rows(long time) {
        byte[] line = ("m v=1 " + time).getBytes(UTF_8);
        return LineProtocol.parse(line, line.length, Precision.NANOSECOND, 0).rows();
    }

    private void offerInTurn(Forwarding forwarding, int writes) {
        for (int i = 0; i < writes; i++) {
            int expected = arrived.size() + 1;
            forwarding.offer(rows(i));
            await().atMost(Duration.ofMinutes(1)).until(() -> arrived.size() >= expected);
        }
    }

    @Test
    void allGetEachWriteAlsoIfOneIsAway() {
        offerInTurn(to(true, named("a "), broken(), named("b ")), 1);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    assertThat(arrived).containsExactlyInAnyOrder("a m v=1.0 0", "b m v=1.0 0");
                    assertThat(counters.failed().getCount()).isEqualTo(1);
                });
    }

    @Test
    void anyGetsItInTurnsAndWhoIsAwayIsPassedOver() {
        offerInTurn(to(false, named("a "), named("b "), broken()), 4);
        assertThat(arrived)
                .containsExactly("a m v=1.0 0", "b m v=1.0 1", "a m v=1.0 2", "a m v=1.0 3");
    }

    @Test
    void whoeverWritesNeverWaitsAndWhatFindsNoRoomIsCounted() {
        CountDownLatch stuck = new CountDownLatch(1);
        Destination slow =
                lines -> {
                    try {
                        stuck.await();
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                    arrived.add("sent");
                };
        Forwarding full = to(true, slow);
        for (int i = 0; i < 5; i++) {
            full.offer(rows(i));
        }
        assertThat(counters.dropped().getCount()).isEqualTo(2);
        stuck.countDown();
        await().atMost(Duration.ofMinutes(1)).until(() -> arrived.size() == 3);
    }

    @Test
    void whatWaitsForADroppedSubscriptionGivesItsRoomBack() {
        Forwarding full = to(true, hanging());
        for (int i = 0; i < 3; i++) {
            full.offer(rows(i));
        }

        full.close();

        await().atMost(Duration.ofMinutes(1)).until(() -> room.free() == 1 << 30);
    }

    @Test
    void aLargeWriteIsSentInPiecesThatFitIntoMemory() {
        List<Integer> requests = new CopyOnWriteArrayList<>();
        byte[] lines = "m text=\"0123456789012345678901234567890123456789\" 1\n".getBytes(UTF_8);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int i = 0; i < 50_000; i++) {
            body.writeBytes(lines);
        }
        Rows rows =
                LineProtocol.parse(body.toByteArray(), body.size(), Precision.NANOSECOND, 0).rows();
        to(true, sent -> requests.add(sent.size())).offer(rows);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> requests.stream().mapToInt(i -> i).sum() == 50_000);
        assertThat(requests).hasSize(3);
    }

    @Test
    void aDestinationThatHangsDelaysNoOtherOfAll() {
        offerInTurn(to(true, hanging(), named("")), 6);

        assertThat(arrived).hasSize(6);
    }

    @Test
    void aDestinationThatFailedAndHangsHoldsOneThreadOfAny() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        Destination gone =
                lines -> (calls.incrementAndGet() == 1 ? broken() : hanging()).send(lines);
        offerInTurn(to(false, 2, gone, named("")), 2);
        forwarding.offer(rows(0));
        await().atMost(Duration.ofMinutes(1)).until(() -> calls.get() == 2);

        offerInTurn(forwarding, 4);

        assertThat(calls).hasValue(2);
    }

    @Test
    void queuesThatAreStuckLeaveRoomForOthers() {
        bufferedMax = 1_000;
        room = new ForwardingRoom(20 * rows(0).heapBytes());

        offerInTurn(to(true, hanging(), hanging(), named("")), 30);

        assertThat(arrived).hasSize(30);
        assertThat(counters.dropped().getCount()).isGreaterThan(30);
    }

    @Test
    void aWriteTakesItsRoomOnceForAllDestinations() {
        room = new ForwardingRoom(rows(0).heapBytes());

        to(true, hanging(), hanging(), named("")).offer(rows(0));

        await().atMost(Duration.ofMinutes(1)).until(() -> arrived.size() == 1);
    }

    @Test
    void aSeriesThatNoLineCanExpressIsSkipped() {
        Rows.Builder rows = Rows.builder();
        for (String key : List.of("m,t=a", "m,t=a\nb", "#m")) {
            rows.add(
                    SeriesKey.ofCanonical(key),
                    1,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.FloatValue(1)));
        }

        to(true, named("")).offer(rows.build());

        await().atMost(Duration.ofMinutes(1)).until(() -> !arrived.isEmpty());
        assertThat(arrived).containsExactly("m,t=a v=1.0 1");
        assertThat(counters.skipped().getCount()).isEqualTo(2);
    }

    @Test
    void whatWaitsIsSentBeforeAStop() throws Exception {
        Forwarding stopping = to(true, named(""));
        stopping.offer(rows(1));
        stopping.offer(rows(2));

        stopping.finish().get(1, TimeUnit.MINUTES);

        assertThat(arrived).hasSize(2);
    }
}
