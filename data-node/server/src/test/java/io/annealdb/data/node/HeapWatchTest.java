package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapWatchTest {
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void measuresAgainstTheWholeHeap(String collector) throws Exception {
        Process filler =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                collector,
                                "-Xmx96m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Filler.class.getName())
                        .redirectErrorStream(true)
                        .start();
        try (BufferedReader output = filler.inputReader()) {
            assertThat(output.readAllLines())
                    .endsWith("6 tenths live, full: false", "notified, full: true");
        } finally {
            filler.destroyForcibly().waitFor();
        }
    }

    /** Fills its heap with live objects: to three fifths, and then beyond four. */
    static final class Filler {
        private static final int PIECE = 16 << 10;
        private static final List<byte[]> HELD = new ArrayList<>();

        public static void main(String[] args) throws InterruptedException {
            CountDownLatch notified = new CountDownLatch(1);
            try (HeapWatch _ = new HeapWatch(notified::countDown)) {
                fillTo(0.6);
                System.out.printf(
                        "%d tenths live, full: %b%n",
                        Math.round(10 * HeapWatch.liveShare()), HeapWatch.isFullWithoutGarbage());
                fillTo(0.84);
                System.gc();
                if (notified.await(30, TimeUnit.SECONDS)) {
                    System.gc();
                    System.out.println("notified, full: " + HeapWatch.isFullWithoutGarbage());
                }
            }
        }

        private static void fillTo(double share) {
            System.gc();
            Runtime heap = Runtime.getRuntime();
            double missing = share * heap.maxMemory() - (heap.totalMemory() - heap.freeMemory());
            for (int i = 0; i < missing / PIECE; i++) {
                HELD.add(new byte[PIECE]);
            }
        }
    }
}
