package io.annealdb.data.node;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.repair.job.HopReport;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Heap that a hop holds: bytes that a full collection leaves, again and again while it runs, above
 * those before. Both nodes are in this process, so what is printed is source and successor
 * together, with what the successor's cache holds (16 MiB at most here) and what gRPC does.
 */
class MemoryBench {
    private static final Shape NUMBER = new Shape(List.of(new Shape.Column("v", FieldType.FLOAT)));
    private static final Shape TEXT =
            new Shape(List.of(new Shape.Column("text", FieldType.STRING)));
    private static final int BATCH_ROWS = 50_000;
    private static final int BATCH_TEXTS = 512;
    private static final int NOISE_BYTES = 256 << 10;

    @TempDir Path root;

    /** What one owner is given. */
    private interface Content {
        boolean has(int number);
    }

    private TwoOwners owners(String name) throws Exception {
        RealCluster cluster = new RealCluster(root.resolve(name), 2);
        return TwoOwners.start(cluster.with("data.cache-max-memory-size", "16m"));
    }

    @Test
    void tenMillionValuesLackingInAThousandSeries() throws Exception {
        try (TwoOwners owners = owners("lacking")) {
            numbers(owners, 1, 1000, 10_000_000, number -> true);
            measure("10^7 values lacking, 1000 series", owners);
        }
    }

    @Test
    void everyThirdValueOfOneHugeSeries() throws Exception {
        try (TwoOwners owners = owners("huge")) {
            numbers(owners, 1, 1, 3_000_000, number -> true);
            numbers(owners, 2, 1, 3_000_000, number -> number % 3 != 0);
            measure("10^6 of 3 x 10^6 values lacking, one series", owners);
        }
    }

    @Test
    void longStringsAllLacking() throws Exception {
        try (TwoOwners owners = owners("texts")) {
            texts(owners, 1, 16_384, 10 << 10, number -> true);
            measure("16,384 strings of 10 KiB lacking, one series", owners);
        }
    }

    @Test
    void longStrings() throws Exception {
        try (TwoOwners owners = owners("strings")) {
            texts(owners, 1, 16_384, 10 << 10, number -> true);
            texts(owners, 2, 16_384, 10 << 10, number -> number % 7000 != 5);
            measure("3 of 16,384 strings of 10 KiB lacking, one series", owners);
            owners.lose(2);
            measure("the same shard copied as files", owners);
        }
    }

    private static void numbers(
            TwoOwners owners, int node, int series, int values, Content content) {
        Random random = new Random(1);
        for (int from = 0; from < values; from += BATCH_ROWS) {
            Rows.Builder rows = Rows.builder();
            int stamp = rows.stamp(stamp(from));
            for (int number = from; number < Math.min(values, from + BATCH_ROWS); number++) {
                long bits = Double.doubleToRawLongBits(random.nextInt(1000) / 10.0);
                if (content.has(number)) {
                    rows.row(
                                    rows.series(series(number % series)),
                                    owners.from() + number / series * 10_000_000L,
                                    rows.shape(NUMBER),
                                    stamp)
                            .value(bits);
                }
            }
            owners.store(node, rows.build());
        }
    }

    private static void texts(TwoOwners owners, int node, int values, int bytes, Content content) {
        Random random = new Random(1);
        for (int from = 0; from < values; from += BATCH_TEXTS) {
            Rows.Builder rows = Rows.builder();
            int stamp = rows.stamp(stamp(from));
            for (int number = from; number < from + BATCH_TEXTS; number++) {
                byte[] text = new byte[bytes];
                random.nextBytes(text);
                for (int i = 0; i < bytes; i++) {
                    text[i] = (byte) (' ' + (text[i] & 63));
                }
                if (content.has(number)) {
                    rows.row(
                                    rows.series(series(0)),
                                    owners.from() + number * 10_000_000L,
                                    rows.shape(TEXT),
                                    stamp)
                            .value(rows.text(text));
                }
            }
            owners.store(node, rows.build());
        }
    }

    private static Stamp stamp(int number) {
        return new Stamp(Stamp.hlcOf(1_700_000_000_000L + number, 0), 1, 1);
    }

    private static SeriesKey series(int number) {
        return SeriesKey.of("m", Map.of("host", "h" + number));
    }

    private static void measure(String what, TwoOwners owners) throws Exception {
        long before = settled();
        AtomicBoolean over = new AtomicBoolean();
        long[] peak = {0};
        Thread watch =
                new Thread(() -> {
                    while (!over.get()) {
                        peak[0] = Math.max(peak[0], live());
                        LockSupport.parkNanos(200_000_000);
                    }
                });
        watch.start();
        HopReport report = owners.hop();
        over.set(true);
        watch.join();
        if (!owners.equal()) {
            throw new AssertionError("the owners differ after " + report);
        }
        System.out.printf(
                "%-55s %5.1f MiB above %.0f; %,d values, %,d payload bytes, %,d of talk%n",
                what,
                (peak[0] - before) / 1048576.0,
                before / 1048576.0,
                report.valuesSent(),
                report.payloadBytes(),
                report.metadataBytes());
    }

    /** Once what ingest has stirred up, flushes and merges, is over. */
    private static long settled() {
        long least = live();
        for (int looks = 0; looks < 10; looks++) {
            LockSupport.parkNanos(300_000_000);
            long now = live();
            if (now < least - NOISE_BYTES) {
                least = now;
                looks = 0;
            }
        }
        return least;
    }

    /**
     * Bytes that the last collection left. Those in use would not do: while native code holds an
     * array, as compression does, the JVM skips the collection that it is asked for.
     */
    private static long live() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
