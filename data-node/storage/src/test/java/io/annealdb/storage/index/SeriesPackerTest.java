package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.codahale.metrics.MetricRegistry;
import com.google.common.reflect.Reflection;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.RoaringBitmap;

/** Files are written anew without series that are gone. */
class SeriesPackerTest {
    private static final String FOLDER = "series/db";
    private static final RoaringBitmap NONE = new RoaringBitmap();

    private SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private Runnable beforeNextFile = () -> {};
    private long freeBytesMin;
    private final TestOptions options = new TestOptions();
    private final StepScheduler scheduler = new StepScheduler();

    private static SeriesKey key(int number) {
        String id = Long.toHexString(new Random(number).nextLong()) + number;
        return SeriesKey.of("m", Map.of("id", id, "odd", "" + number % 2));
    }

    private SeriesIndex open() throws IOException {
        Directory watched =
                Reflection.newProxy(
                        Directory.class,
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("append")
                                    && arguments[0].toString().endsWith(".series")) {
                                Runnable once = beforeNextFile;
                                beforeNextFile = () -> {};
                                once.run();
                            }
                            try {
                                return method.invoke(disk, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
        return SeriesIndex.open(
                watched,
                FOLDER,
                options.limits(new StorageLimits(0, 0, 0, freeBytesMin)).build(),
                new SeriesHeap(0),
                new StorageMetrics(new MetricRegistry()),
                scheduler);
    }

    /** One file of so many series, of which the second half is gone. */
    private SeriesIndex halfGone(int series) throws IOException {
        SeriesIndex index = open();
        for (int number = 0; number < series; number++) {
            index.idOf(key(number));
        }
        index.pack();
        index.beginSweep();
        index.endSweep(RoaringBitmap.bitmapOfRange(0, series / 2));
        return index;
    }

    private List<String> files() throws IOException {
        return disk.list(FOLDER).stream().filter(name -> name.endsWith(".series")).toList();
    }

    @Test
    void seriesThatComeBackMeanwhileKeepTheirNumbersAndTheOthersGo() throws IOException {
        SeriesIndex index = halfGone(400);
        beforeNextFile = () -> List.of(301, 302, 399).forEach(number -> index.idOf(key(number)));

        assertThat(index.forgetGone(NONE)).isTrue();

        index.close();
        SeriesIndex again = open();
        assertThat(again.size()).isEqualTo(203);
        assertThat(again.find(key(302))).isEqualTo(302);
        assertThat(again.find(key(303))).isEqualTo(-1);
        assertThat(again.catalog().select(new SeriesPredicate.TagIs("odd", "1")).toArray())
                .hasSize(102)
                .endsWith(199, 301, 399);
    }

    @Test
    void aPackThatWasCutOffIsDoneAgainAfterTheStart() throws IOException {
        options.seriesMap(400, 100);
        SeriesIndex index = open();
        IntStream.range(0, 120).forEach(number -> index.idOf(key(number)));
        index.beginLeaving();
        IntStream.range(120, 150).forEach(number -> index.idOf(key(number)));
        index.close();
        scheduler.forget();

        SeriesIndex again = open();
        assertThat(files()).isEmpty();
        assertThat(again.find(key(149))).isEqualTo(149);

        scheduler.runDelayed();
        scheduler.runAll();
        again.close();
        assertThat(files()).hasSize(1);
        assertThat(open().size()).isEqualTo(150);
    }

    @Test
    void aReadAfterTheIndexIsClosedFailsAsOneOfADisk() throws IOException {
        SeriesIndex index = halfGone(10);
        index.close();

        assertThat(catchThrowable(index.catalog()::listing))
                .isInstanceOf(ClosedSeriesException.class);
    }

    @Test
    @Tag("long")
    void aFileThatTheDiskHasNoRoomForIsPutOff() throws IOException {
        freeBytesMin = 100_000;
        SeriesIndex index = halfGone(80_000);
        List<String> before = files();
        disk.fillUpAfter(500_000);

        assertThat(index.forgetGone(NONE)).isFalse();
        assertThat(files()).isEqualTo(before);
        assertThat(disk.isFull()).isFalse();

        disk.fillUpAfter(100_000_000);
        assertThat(index.forgetGone(NONE)).isTrue();
        assertThat(files()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void aRewriteThatFailsLeavesNoFileAfterTheNext() throws IOException {
        for (int call = 1; call < 30; call++) {
            disk = new SimulatedDirectory(new Random(call));
            SeriesIndex index = halfGone(100);
            disk.refuseOnceAfter(call);
            Throwable failure = catchThrowable(() -> index.forgetGone(NONE));
            disk.refuseOnceAfter(Long.MAX_VALUE);

            if (failure != null) {
                assertThat(index.forgetGone(NONE)).isTrue();
                assertThat(files()).as("call %d", call).hasSize(1);
            }
        }
    }
}
