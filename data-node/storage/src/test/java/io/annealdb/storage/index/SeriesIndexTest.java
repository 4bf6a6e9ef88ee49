package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.roaringbitmap.RoaringBitmap;

/** Keys keep their numbers, wherever they lie. */
class SeriesIndexTest {
    private static final int TINY_TABLE_BYTES = 400;
    private static final String FOLDER = "series/db";

    private final StorageMetrics metrics = new StorageMetrics(new MetricRegistry());
    private final StepScheduler scheduler = new StepScheduler();

    /** How many series are in memory before they go into a file. */
    private int tableBytes = TINY_TABLE_BYTES;

    private int newestMax = 50;

    private static SeriesKey key(int number) {
        return SeriesKey.of("m" + number % 7, Map.of("host", "h" + number, "dc", "d" + number % 3));
    }

    private SeriesIndex open(Directory disk) throws IOException {
        return open(disk, new SeriesHeap(0));
    }

    private SeriesIndex open(Directory disk, SeriesHeap heap) throws IOException {
        EngineOptions options = new TestOptions().seriesMap(tableBytes, newestMax).build();
        return SeriesIndex.open(disk, FOLDER, options, heap, metrics, scheduler);
    }

    private static void assertNumbered(SeriesIndex index, int count) {
        for (int number = 0; number < count; number++) {
            assertThat(index.find(key(number))).isEqualTo(number);
            assertThat(index.key(number)).isEqualTo(key(number));
        }
        assertThat(index.find(key(count))).isEqualTo(-1);
        assertThat(index.size()).isEqualTo(count);
    }

    private void number(SeriesIndex index, int from, int to) {
        for (int number = from; number < to; number++) {
            assertThat(index.idOf(key(number))).isEqualTo(number);
            if (number % 20 == 0) {
                scheduler.runAll();
            }
        }
    }

    @Test
    void numbersOutliveACleanStopAndACrash() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        SeriesIndex index = open(disk);
        number(index, 0, 500);
        assertThat(disk.list(FOLDER)).anyMatch(name -> name.endsWith(".series"));
        index.close();
        index = open(disk);
        assertNumbered(index, 500);
        number(index, 500, 600);
        disk.crash();
        index = open(disk);
        int kept = index.size();
        assertThat(kept).isBetween(540, 600);
        assertNumbered(index, kept);
    }

    @Test
    void longKeysLeaveTheMemoryByTheirBytes() throws IOException {
        newestMax = 2_000;
        IntFunction<SeriesKey> key =
                number ->
                        SeriesKey.ofCanonical("m,id=" + number + "x".repeat(number * 131 % 70_000));
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        SeriesIndex index = open(disk);
        for (int number = 0; number < 300; number++) {
            assertThat(index.idOf(key.apply(number * 7))).isEqualTo(number);
            assertThat(index.heapBytes()).isLessThan(2 << 20);
            scheduler.runAll();
        }
        index.close();
        index = open(disk);
        for (int number = 0; number < 300; number++) {
            assertThat(index.find(key.apply(number * 7))).isEqualTo(number);
            assertThat(index.key(number)).isEqualTo(key.apply(number * 7));
        }
    }

    /** In the order of the keys, whatever their numbers are. */
    @Test
    void manyKeysGetEachItsOwnNumber() throws IOException {
        newestMax = 1_000_000;
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        for (int number = 0; number < 70_000; number++) {
            index.idOf(SeriesKey.ofCanonical("m,a=" + (900_000 - number)));
        }
        int[] found =
                index.numbersOf(
                        3,
                        List.of(
                                SeriesKey.ofCanonical("m,a=830001"),
                                SeriesKey.ofCanonical("m,a=850000"),
                                SeriesKey.ofCanonical("m,a=900000")));
        assertThat(found).containsExactly(69_999, 50_000, 0);
    }

    /** As one of an older release does, or after files could not be written for long. */
    @Test
    void aLongLogGoesIntoFilesAtTheStart() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        newestMax = 10_000;
        SeriesIndex index = open(disk);
        number(index, 0, 500);
        index.close();
        assertThat(disk.list(FOLDER)).containsExactly("series.log");
        newestMax = 50;
        index = open(disk);
        assertThat(disk.list(FOLDER)).doesNotContain("series.log").contains("series.files");
        assertNumbered(index, 500);
        index.close();
        assertNumbered(open(disk), 500);
    }

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    /** Against a map, through crashes, sweeps and files that are merged. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everySeriesHasOneNumberWhateverHappens(long seed) throws IOException {
        Random random = new Random(seed);
        SimulatedDirectory disk = new SimulatedDirectory(random);
        newestMax = 1 + random.nextInt(60);
        SeriesIndex index = open(disk);
        Map<SeriesKey, Integer> numbers = new TreeMap<>();
        for (int step = 0; step < 60; step++) {
            int first = random.nextInt(400);
            switch (random.nextInt(10)) {
                case 0 -> {
                    scheduler.forget();
                    disk.crash();
                    index = open(disk);
                    numbers.clear();
                }
                case 1 -> {
                    index.close();
                    scheduler.forget();
                    index = open(disk);
                    numbers.clear();
                }
                case 2 -> {
                    index.beginSweep();
                    numbers.keySet().removeIf(key -> random.nextInt(3) == 0);
                    RoaringBitmap held = new RoaringBitmap();
                    numbers.values().forEach(held::add);
                    index.endSweep(held);
                    assertThat(index.size()).isEqualTo(numbers.size());
                }
                case 3 -> index.forgetGone(new RoaringBitmap());
                case 4 -> {
                    List<SeriesKey> some =
                            IntStream.range(first, first + random.nextInt(100))
                                    .mapToObj(SeriesIndexTest::key)
                                    .sorted()
                                    .toList();
                    int[] found = index.numbersOf(some.size(), some);
                    for (int i = 0; i < found.length; i++) {
                        Integer before = numbers.put(some.get(i), found[i]);
                        assertThat(before).isIn(null, found[i]);
                    }
                }
                case 5 -> scheduler.runAll();
                default -> {
                    for (int i = first; i < first + 30; i++) {
                        int number = index.idOf(key(i));
                        Integer before = numbers.put(key(i), number);
                        assertThat(before).isIn(null, number);
                    }
                }
            }
            assertThat(new TreeSet<>(numbers.values())).hasSize(numbers.size());
            for (Map.Entry<SeriesKey, Integer> each : numbers.entrySet()) {
                assertThat(index.key(each.getValue())).isEqualTo(each.getKey());
                assertThat(index.find(each.getKey())).isEqualTo(each.getValue());
            }
            assertSelects(index, numbers, random);
        }
    }

    /** What a number meant, for whoever has written it down. */
    private record Note(long meaning, Map<Integer, SeriesKey> keys) {}

    /** Through crashes, sweeps, and damage. */
    @ParameterizedTest
    @MethodSource("seeds")
    void numbersThatWereWrittenDownMeanTheSameOrNothing(long seed) throws IOException {
        Random random = new Random(seed);
        SimulatedDirectory disk = new SimulatedDirectory(random);
        newestMax = 1 + random.nextInt(60);
        SeriesIndex index = open(disk);
        List<Note> notes = new ArrayList<>();
        int held = 0;
        for (int step = 0; step < 80; step++) {
            switch (random.nextInt(8)) {
                case 0 -> {
                    scheduler.forget();
                    disk.crash();
                    index = open(disk);
                }
                case 1 -> {
                    index.beginSweep();
                    index.endSweep(new RoaringBitmap());
                    index.forgetGone(new RoaringBitmap());
                }
                case 2 -> {
                    List<String> files =
                            disk.list(FOLDER).stream().filter(n -> n.endsWith(".series")).toList();
                    if (!files.isEmpty() && random.nextInt(3) == 0) {
                        String file = FOLDER + "/" + files.get(random.nextInt(files.size()));
                        disk.flipBit(file, 8L * random.nextInt((int) disk.sizeOf(file)));
                        index.scrub();
                        scheduler.runAll();
                        scheduler.forget();
                        disk.crash();
                        index = open(disk);
                    }
                }
                default -> {
                    Map<Integer, SeriesKey> keys = new HashMap<>();
                    int first = random.nextInt(400);
                    for (int i = first; i < first + 30; i++) {
                        keys.put(index.idOf(key(i)), key(i));
                    }
                    long meaning = index.numbering().store(numbers(keys));
                    if (meaning != 0) {
                        notes.add(new Note(meaning, keys));
                    }
                }
            }
            for (Note note : notes) {
                if (random.nextInt(4) == 0
                        && index.numbering().holds(note.meaning, numbers(note.keys))) {
                    for (int number : note.keys.keySet()) {
                        assertThat(index.key(number)).isEqualTo(note.keys.get(number));
                    }
                    held++;
                }
            }
        }
        assertThat(held).isPositive();
    }

    private static RoaringBitmap numbers(Map<Integer, SeriesKey> keys) {
        RoaringBitmap numbers = new RoaringBitmap();
        keys.keySet().forEach(numbers::add);
        return numbers;
    }

    private static void assertSelects(
            SeriesIndex index, Map<SeriesKey, Integer> numbers, Random random) {
        RoaringBitmap held = new RoaringBitmap();
        numbers.values().forEach(held::add);
        SeriesPredicate predicate = predicate(random, 2);
        RoaringBitmap found = index.catalog().select(predicate);
        found.and(held);
        RoaringBitmap matching = new RoaringBitmap();
        numbers.forEach((key, number) -> {
            if (predicate.matches(key)) {
                matching.add(number);
            }
        });
        assertThat(found).as(predicate.toString()).isEqualTo(matching);
    }

    @Test
    void noKeyGetsTwoNumbersWhicheverCallOfAStartIsRefused() throws IOException {
        for (int call = 1; call < 80; call++) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(call));
            newestMax = 1_000;
            try (SeriesIndex index = open(disk)) {
                number(index, 0, 120);
            }
            newestMax = 50;
            disk.refuseOnceAfter(call);
            try (SeriesIndex index = open(disk)) {
                disk.refuseOnceAfter(Long.MAX_VALUE);
                index.meaning();
                assertThat(index.scrub().damaged()).isZero();
            } catch (IOException | UncheckedIOException e) {
                assertThat(e).hasStackTraceContaining("SeriesIndex.open");
            }

            try (SeriesIndex index = open(disk)) {
                assertNumbered(index, 120);
            }
        }
    }

    @Test
    void whenNumbersRunOutNewSeriesAreRefusedAndAStartNumbersAllAnew() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        SeriesFolder.open(disk, FOLDER).commit(List.of(), 0, Integer.MAX_VALUE - 10);
        SeriesHead last = new SeriesHead(Integer.MAX_VALUE - 1);
        last.add(key(0));
        assertThat(last.hasNumber()).isFalse();

        try (SeriesIndex index = open(disk)) {
            number(index, 0, 120);
            assertNumbered(index, 120);
        }
    }

    @Test
    void whatIsAskedForOftenIsInAMapOffTheHeap(@TempDir Path folder) throws IOException {
        Directory disk = new FileDirectory(folder);
        SeriesIndex index = open(disk);
        SeriesMapKeeper keeper = new SeriesMapKeeper(disk, FOLDER, index, scheduler, metrics);
        number(index, 0, 9_000);
        for (int round = 0; round < 3; round++) {
            assertNumbered(index, 9_000);
            scheduler.runAll();
        }
        assertThat(metrics.seriesMapLookups.getCount()).isGreaterThan(9_000);
        assertThat(disk.list(FOLDER)).filteredOn(name -> name.endsWith(".map")).hasSize(1);
        keeper.close();
        index.close();
        assertThat(disk.list(FOLDER)).noneMatch(name -> name.endsWith(".map"));
    }

    @Test
    void aFullHeapMakesTheNewestSeriesGoIntoFiles() throws IOException {
        newestMax = 100_000;
        SeriesHeap heap = new SeriesHeap(200_000);
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)), heap);
        StorageLimits limits = StorageLimits.NONE;
        for (int number = 0; number < 20_000; number++) {
            assertThat(index.admit(key(number), limits)).isEmpty();
        }
        assertThat(heap.bytes()).isLessThan(400_000);
        assertNumbered(index, 20_000);
        index.close();
        assertThat(heap.bytes()).isZero();
    }

    @Test
    void aTagMayHaveSoManyValuesInAMeasurement() throws IOException {
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        StorageLimits limits = new StorageLimits(0, 5, 0, 0, 0);
        for (int number = 0; number < 200; number++) {
            SeriesKey key =
                    SeriesKey.of("m", Map.of("a", "a" + number % 5, "b", "b" + number / 40));
            assertThat(index.admit(key, limits)).isEmpty();
            scheduler.runAll();
        }
        assertThat(index.admit(SeriesKey.of("m", Map.of("a", "a9")), limits))
                .hasValueSatisfying(why ->
                        assertThat(why)
                                .isEqualTo(
                                        "max-values-per-tag limit exceeded (5/5):"
                                                + " measurement=\"m\" tag=\"a\" value=\"a9\""));
        assertThat(index.admit(SeriesKey.of("m", Map.of("a", "a1")), limits)).isEmpty();
        assertThat(index.admit(SeriesKey.of("n", Map.of("a", "a9")), limits)).isEmpty();
    }

    @Test
    void seriesAskedForAgainCountInTheMetric() throws IOException {
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        number(index, 0, 100);
        index.beginSweep();
        assertThat(index.endSweep(new RoaringBitmap()).getCardinality()).isEqualTo(100);
        assertThat(metrics.series.getCount()).isZero();
        index.idOf(key(7));
        index.numbersOf(2, List.of(key(7), key(8)));
        assertThat(metrics.series.getCount()).isEqualTo(index.size()).isEqualTo(2);
        index.close();
        assertThat(metrics.series.getCount()).isZero();
    }

    @Test
    void aFileThatIsSearchedOftenIsReadInOnePass() throws IOException {
        newestMax = 1_000;
        tableBytes = 1 << 20;
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        number(index, 0, 4_000);
        index.pack();
        long before = metrics.seriesTableMisses.getCount();
        assertNumbered(index, 4_000);
        assertThat(metrics.seriesTableMisses.getCount() - before).isBetween(1L, 600L);
        index.close();
    }

    /** Some are looked up by their prefixes, others tried on every name. */
    private static TextPattern pattern(Random random, String name) {
        List<String> forms =
                List.of(
                        "^$|N#",
                        "[12]",
                        "^N#$",
                        "^(N#|N##|x|)$",
                        "^N#",
                        "^N##$|^N#.|^N#$",
                        "^N#(#)*$");
        String form = forms.get(random.nextInt(forms.size())).replace("N", name);
        return TextPattern.compile(
                Pattern.compile("#").matcher(form).replaceAll(digit -> "" + random.nextInt(4)));
    }

    /** Names in no order, some twice, some that no series has. */
    private static SeriesPredicate longList(Random random) {
        List<SeriesPredicate> names = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            names.add(
                    i % 10 == 0
                            ? new SeriesPredicate.MeasurementIs("m" + random.nextInt(20))
                            : new SeriesPredicate.TagIs("host", "h" + random.nextInt(500)));
        }
        return new SeriesPredicate.Any(names);
    }

    private static SeriesPredicate predicate(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 7 : 12)) {
            case 0 -> new SeriesPredicate.Every();
            case 1 -> new SeriesPredicate.MeasurementIs("m" + random.nextInt(9));
            case 2 -> new SeriesPredicate.MeasurementMatches(pattern(random, "m"));
            case 3 -> new SeriesPredicate.TagIs("host", random.nextBoolean() ? "" : "h3");
            case 4 ->
                    random.nextBoolean()
                            ? new SeriesPredicate.TagMatches("dc", pattern(random, "d"))
                            : new SeriesPredicate.TagMatches("host", pattern(random, "h"));
            case 5 -> new SeriesPredicate.TagIs("nothing", random.nextBoolean() ? "" : "x");
            case 6 -> new SeriesPredicate.SeriesIs(key(random.nextInt(400)));
            case 7 -> new SeriesPredicate.Not(predicate(random, depth - 1));
            case 10 -> longList(random);
            case 11 -> pairs(random);
            case 8 ->
                    new SeriesPredicate.All(
                            List.of(predicate(random, depth - 1), predicate(random, depth - 1)));
            default ->
                    new SeriesPredicate.Any(
                            List.of(predicate(random, depth - 1), predicate(random, depth - 1)));
        };
    }

    /** Alternatives of which some neighbours begin alike. */
    private static SeriesPredicate pairs(Random random) {
        List<SeriesPredicate> pairs = new ArrayList<>();
        for (int pair = 0; pair < 6; pair++) {
            SeriesPredicate first = new SeriesPredicate.MeasurementIs("m" + random.nextInt(3));
            pairs.add(new SeriesPredicate.All(List.of(first, predicate(random, 0))));
        }
        return new SeriesPredicate.Any(pairs);
    }

    /** Whoever has them reads them without a lock, while others come. */
    @Test
    void keysInMemoryStayWhatTheyWere() throws IOException {
        SeriesIndex index = open(new SimulatedDirectory(new Random(1)));
        KeysInMemory[] taken = new KeysInMemory[300];
        for (int number = 0; number < 300; number++) {
            index.idOf(key(number));
            taken[number] = index.keysInMemory();
            scheduler.runAll();
        }
        for (int number = 0; number < 300; number++) {
            assertThat(taken[number].hasAll(RoaringBitmap.bitmapOf(number))).isTrue();
            assertThat(taken[number].hasAll(RoaringBitmap.bitmapOf(number + 1))).isFalse();
            assertThat(taken[number].key(number)).isEqualTo(key(number));
        }
    }
}
