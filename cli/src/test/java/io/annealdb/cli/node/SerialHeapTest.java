package io.annealdb.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SerialHeapTest {
    private static final long MB = 1 << 20;

    private long live;
    private long garbage;
    private int collections;

    private final SerialHeap heap =
            new SerialHeap(
                    () -> live + garbage,
                    () -> {
                        garbage = 0;
                        collections++;
                    });

    @Test
    void promotedGarbageStaysNearWhatIsInUse() {
        live = 50 * MB;
        for (int young = 0; young < 1_000; young++) {
            garbage += 2 * MB;
            heap.afterYoungCollection();
            assertThat(live + garbage).isLessThan(150 * MB);
        }
        assertThat(collections).isLessThan(25);
    }

    @Test
    void liveObjectsThatGrowAreCollectedOnceForEachDoubling() {
        for (; live < 2_000 * MB; live += 2 * MB) {
            heap.afterYoungCollection();
        }
        assertThat(collections).isEqualTo(5);
    }
}
