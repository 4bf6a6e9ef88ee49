package io.annealdb.data.hint;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.hint.HintQueue.Batch;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The files of a queue are damaged, cut or removed at any time, calls are refused, and the power
 * goes. No hint is delivered with other bytes than it was given, none is lost without a report, and
 * the queue always becomes empty.
 */
class RottingHintsTest {
    private static final String FOLDER = "hh/3";
    private static final int RECORD_BYTES_MAX = 130;

    @Test
    void aHintIsDeliveredAsItWasOrReportedAsLost() {
        LongStream.range(0, 1_000).forEach(seed -> new History(seed).play());
    }

    private interface Step {
        void run() throws IOException, HintQueueFullException;
    }

    private static Hint hint(int number) {
        byte[] body = new byte[20 + number % 50];
        Arrays.fill(body, 10, body.length, (byte) number); // it begins as an empty batch does
        return new Hint(Hint.Kind.ROWS, 1, 2, false, 7, 0, 0, 1, "", number, number, 1, body);
    }

    private static final class History {
        private final long seed;
        private final Random random;
        private final SimulatedDirectory disk;
        private final Set<Integer> waiting = new HashSet<>();

        /** Those that may be gone: reported, or damaged where a start cannot notice it. */
        private final Set<Integer> excused = new HashSet<>();

        private HintQueue queue;
        private int appended;
        private boolean damagedSinceStart;

        /** The damage may look like a torn tail, or like a delivery, to the next start. */
        private boolean hiddenFromStart;

        History(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            this.disk = new SimulatedDirectory(random);
        }

        void play() {
            try {
                start();
                for (int step = 0; step < 60; step++) {
                    withFault(nextStep());
                }
                drain();
            } catch (IOException | HintQueueFullException | RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }

        private Step nextStep() {
            return switch (random.nextInt(20)) {
                case 0 -> this::damage;
                case 1 -> this::crash;
                case 2 -> this::restart;
                case 3, 4 -> () -> next(); // the node is away
                case 5, 6, 7, 8 -> this::deliver;
                default -> this::append;
            };
        }

        private void withFault(Step step) throws IOException, HintQueueFullException {
            switch (random.nextInt(12)) {
                case 0 -> disk.crashAfter(1 + random.nextInt(12));
                case 1, 2 -> disk.refuseOnceAfter(1 + random.nextInt(16));
                default -> {}
            }
            try {
                step.run();
            } catch (IOException e) {
                if (!disk.hasRefused() && !disk.isOff() && !damagedSinceStart) {
                    throw e;
                }
            }
            boolean off = disk.isOff();
            disk.refuseOnceAfter(Long.MAX_VALUE);
            disk.crashAfter(Long.MAX_VALUE);
            if (off || queue == null) {
                crash();
            }
        }

        private void start() throws IOException {
            queue = null;
            if (hiddenFromStart) {
                excused.addAll(waiting);
            }
            queue = HintQueue.open(disk, FOLDER, 0, 400, what -> excused.addAll(waiting));
            damagedSinceStart = false;
            hiddenFromStart = false;
        }

        private void crash() throws IOException {
            disk.crash();
            start();
        }

        private void restart() throws IOException {
            HintQueue closing = queue;
            queue = null;
            closing.close();
            start();
        }

        private void append() throws IOException, HintQueueFullException {
            int number = appended++;
            queue.append(hint(number));
            waiting.add(number);
        }

        private Batch next() throws IOException {
            Batch batch = queue.next(1 + random.nextInt(300), Long.MIN_VALUE);
            for (Hint hint : batch.hints()) {
                assertThat(hint.encode()).isEqualTo(hint((int) hint.minTime()).encode());
            }
            return batch;
        }

        private boolean deliver() throws IOException {
            Batch batch = next();
            if (!batch.isEmpty()) {
                batch.hints().forEach(hint -> waiting.remove((int) hint.minTime()));
                queue.confirm(batch);
            }
            return !batch.isEmpty();
        }

        private void damage() throws IOException {
            List<String> files = new ArrayList<>(disk.files());
            files.removeIf(path -> path.endsWith(".damaged") || disk.sizeOf(path) == 0);
            if (files.isEmpty()) {
                return;
            }
            String path = files.get(random.nextInt(files.size()));
            damagedSinceStart = true;
            long at = random.nextLong(disk.sizeOf(path));
            int how = random.nextInt(6);
            boolean atTheEnd = how < 3 || disk.sizeOf(path) - at < RECORD_BYTES_MAX;
            hiddenFromStart |= how == 0 || atTheEnd && path.endsWith(".hints");
            switch (how) {
                case 0 -> disk.remove(FOLDER);
                case 1 -> disk.remove(path);
                case 2 -> disk.cut(path, at);
                default -> disk.flipBit(path, 8 * at + random.nextInt(8));
            }
        }

        private void drain() throws IOException, HintQueueFullException {
            while (deliver()) {
                assertThat(queue.points()).isNotNegative();
            }
            assertThat(excused).containsAll(waiting);
            assertThat(queue.bytes()).isZero();
            assertThat(queue.points()).isZero();
            assertThat(queue.leastHlc()).isEmpty();
            append();
            assertThat(next().hints()).hasSize(1);
        }
    }
}
