package io.annealdb.storage.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Ints;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class SeriesFileTest {
    /** Of two series, as docs/format/series.md has it. */
    private static final String GOLDEN =
            "414e5346017b661aa400056d2c743d610403000000040162040400000001056d2c743d6118da"
                    + "e035010002006d03020301000601000000017403020301060161020103060162020104010200"
                    + "6d243a3000000100000000000100100000000300040000000000000000000000000000008000"
                    + "2000100020800000000000000000000000080200000000000400000000001000000002000000"
                    + "0000000000000000000000000000100000800101741d000000000000000800000099481af549"
                    + "0000000000000005000000cc3c83654e0000000000000014000000de95e1a062000000000000"
                    + "00080000008ab2288c6a0000000000000040000000a5aa68cdaa000000000000000300000061"
                    + "6a8560e9133114414e534601";

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));

    /** One measurement and one tag, whose values may be anything. */
    private SeriesFile write(String path, Map<String, Integer> values) throws IOException {
        try (SeriesFileWriter out = new SeriesFileWriter(disk, path, values.size())) {
            Map<SeriesKey, Integer> keys = new TreeMap<>();
            values.forEach((value, number) -> keys.put(key(value), number));
            RoaringBitmap all = new RoaringBitmap();
            for (Map.Entry<SeriesKey, Integer> each : keys.entrySet()) {
                byte[] key = each.getKey().bytes();
                out.series(key, key.length, each.getValue());
                all.add(each.getValue());
            }
            out.measurement(bytes("m"), all);
            out.tag("t", all);
            List<String> sorted = new ArrayList<>(values.keySet());
            sorted.sort((a, b) -> Arrays.compareUnsigned(bytes(a), bytes(b)));
            for (String value : sorted) {
                out.value(bytes(value), RoaringBitmap.bitmapOf(values.get(value)));
            }
            out.end();
        }
        return SeriesFile.open(disk, path, () -> {});
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static SeriesKey key(String value) {
        return SeriesKey.of("m", Map.of("t", value));
    }

    @Test
    void aFileIsWrittenAsTheFormatPageSays() throws IOException {
        Map<String, Integer> values = new TreeMap<>(Map.of("a", 3, "b", 4));
        write("f.series", values);
        assertThat(HexFormat.of().formatHex(disk.contentOf("f.series"))).isEqualTo(GOLDEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 400, 800})
    void littleOfLongKeysIsInMemoryWhereverTheyDiffer(int offset) throws IOException {
        Map<String, Integer> values = new TreeMap<>();
        for (int number = 0; number < 2_000; number++) {
            values.put("x".repeat(offset) + number + "y".repeat(800 - offset), number);
        }
        SeriesFile file = write("f.series", values);
        assertThat(file.separatorBytes()).isLessThan(2 * 2_000 * 800 / 50);
        values.forEach((value, number) -> {
            assertThat(file.find(key(value))).isEqualTo(number);
            assertThat(file.key(number)).isEqualTo(key(value));
            assertThat(file.values("t").of(value)).containsExactly(number);
        });
        FileSubset all = file.subset(file.numbers()).orElseThrow();
        List<byte[]> cuts = new ArrayList<>(all.cuts(7));
        cuts.add(null);
        List<Integer> walked = new ArrayList<>();
        byte[] from = null;
        for (byte[] to : cuts) {
            for (KeyWalk walk = all.walk(new KeyRange(from, to)); walk.next(); ) {
                walked.add(walk.number());
            }
            from = to;
        }
        assertThat(walked).isEqualTo(List.copyOf(values.values()));
    }

    /** Of three letters, so that many keys begin with others, and share much. */
    @Test
    void keysThatAreThereAreFoundAndNoOthers() throws IOException {
        Random random = new Random(1);
        Map<SeriesKey, Integer> asked = new TreeMap<>();
        Map<String, Integer> values = new TreeMap<>();
        for (int number = 0; number < 4_000; number++) {
            StringBuilder value = new StringBuilder(number % 7 == 0 ? "b".repeat(300) : "");
            random.ints(random.nextInt(1, 9), 0, 3).forEach(at -> value.append("abé".charAt(at)));
            if (asked.putIfAbsent(key(value.toString()), number % 2 == 0 ? number : -1) == null
                    && number % 2 == 0) {
                values.put(value.toString(), number);
            }
        }
        SeriesFile file = write("f.series", values);
        TableCursor cursor = file.keyTable().cursor();
        TreeSet<SeriesKey> held =
                new TreeSet<>(values.keySet().stream().map(SeriesFileTest::key).toList());
        SeriesFile.Finder inOrder = file.finder();

        asked.forEach((key, number) -> {
            assertThat(file.find(key)).isEqualTo(number);
            assertThat(inOrder.find(key)).isEqualTo(number);
            if (random.nextInt(5) == 0) {
                boolean found = cursor.seek(key.bytes(), key.bytes().length);
                assertThat(found ? SeriesKey.ofCanonical(cursor.key(), 0, cursor.length()) : null)
                        .isEqualTo(held.ceiling(key));
            }
        });
    }

    /** As in a file that was merged of others, around a smaller one. */
    @Test
    void aNumberBetweenThoseOfAFileIsNotInItsSubset() throws IOException {
        SeriesFile file = write("f.series", Map.of("a", 3, "b", 9));

        FileSubset all = file.subset(file.numbers()).orElseThrow();

        assertThat(List.of(3, 5, 9)).filteredOn(all::has).containsExactly(3, 9);
    }

    /** UTF-16 has characters above U+FFFF before some that are below. */
    @Test
    void valuesAreListedInTheirOrderWhateverTheirCharacters() throws IOException {
        Map<String, Integer> values = new TreeMap<>();
        for (String start : new String[] {"a", "\u00e9", "\uffee", "\ud83d\ude00", "\ue000"}) {
            for (int i = 0; i < 500; i++) {
                values.put(start + i, values.size());
            }
        }
        Names names = write("f.series", values).values("t");
        for (String after : List.of("a17", "\ud83d\ude0017", "\ue00017", "\uffee17")) {
            TreeSet<String> told = new TreeSet<>();
            names.forEach(
                    RoaringBitmap.bitmapOfRange(0, values.size()),
                    after,
                    name -> {
                        if (name.compareTo(after) > 0) {
                            told.add(name);
                        }
                        return told.size() < 10 || name.compareTo(told.last()) < 0;
                    });
            assertThat(told.stream().limit(10))
                    .containsExactlyElementsOf(
                            values.keySet().stream()
                                    .filter(value -> value.compareTo(after) > 0)
                                    .limit(10)
                                    .toList());
        }
    }

    @Test
    void theLeastHashesCountAsAllKeysDo() throws IOException {
        int size = 2 * LeastHashes.KEPT;
        Map<String, Integer> values = new TreeMap<>();
        for (int number = 0; number < size; number++) {
            values.put("v" + number, number);
        }
        SeriesFile file = write("f.series", values);
        for (int count : new int[] {size, size / 2, size / 4 + 10, 100}) {
            SeriesSketch expected = new SeriesSketch();
            for (int number = 0; number < count; number++) {
                expected.add(key("v" + number));
            }
            SeriesSketch counted = new SeriesSketch();
            file.count(RoaringBitmap.bitmapOfRange(0, count), counted);
            assertThat(counted).isEqualTo(expected);
        }
    }

    @Test
    void filesAreMergedWithoutWhatIsDropped() throws IOException {
        Random random = new Random(3);
        List<SeriesFile> files = new ArrayList<>();
        Map<String, Integer> all = new TreeMap<>();
        RoaringBitmap dropped = new RoaringBitmap();
        for (int file = 0; file < 5; file++) {
            Map<String, Integer> values = new TreeMap<>();
            for (int i = 0; i < 700; i++) {
                String value = "v" + random.nextInt(1_000_000);
                if (all.putIfAbsent(value, all.size()) == null) {
                    values.put(value, all.get(value));
                }
            }
            files.add(write(file + ".series", values));
        }
        all.values().stream().filter(number -> number % 3 == 0).forEach(dropped::add);
        try (SeriesFileWriter out = new SeriesFileWriter(disk, "all.series", all.size())) {
            new SeriesFileMerge(files, dropped, () -> false).write(out);
            out.end();
        }
        all.values().removeIf(number -> number % 3 == 0);
        SeriesFile merged = SeriesFile.open(disk, "all.series", () -> {});
        merged.check();
        assertThat(merged.numbers().getCardinality()).isEqualTo(all.size());
        assertThat(merged.values("t").ofAll()).isEqualTo(merged.numbers());
        assertThat(merged.measurements().of("m")).isEqualTo(merged.numbers());
        all.forEach((value, number) -> {
            assertThat(merged.find(key(value))).isEqualTo(number);
            assertThat(merged.key(number)).isEqualTo(key(value));
            assertThat(merged.values("t").of(value)).isEqualTo(RoaringBitmap.bitmapOf(number));
        });
        assertThat(merged.find(key("none"))).isEqualTo(-1);
        assertThatThrownBy(
                        () -> {
                            try (SeriesFileWriter out = new SeriesFileWriter(disk, "x", 9_999)) {
                                new SeriesFileMerge(files, dropped, () -> true).write(out);
                            }
                        })
                .isInstanceOf(InterruptedIOException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 200})
    void someSeriesAreFoundAmongNumbersWithGaps(int gapMax) throws IOException {
        Random random = new Random(gapMax);
        Map<String, Integer> values = new TreeMap<>();
        for (int number = 60_000; values.size() < 30_000; number += 1 + random.nextInt(gapMax)) {
            values.put("v" + random.nextLong(), number);
        }
        SeriesFile file = write("f.series", values);
        for (int share : new int[] {3, 40, 300, 1_500}) {
            Map<SeriesKey, Integer> wanted = new TreeMap<>();
            values.forEach((value, number) -> {
                if (random.nextInt(share) == 0) {
                    wanted.put(key(value), number);
                }
            });
            Map<SeriesKey, Integer> found = new TreeMap<>();
            file.forEach(
                    RoaringBitmap.bitmapOfUnordered(Ints.toArray(wanted.values())),
                    null,
                    (key, number) -> found.put(key, number) == null);
            assertThat(found).isEqualTo(wanted);
        }
    }

    @Test
    void noByteMayChange() throws IOException {
        Map<String, Integer> values = new TreeMap<>();
        for (int i = 0; i < 300; i++) {
            values.put("v" + i, i);
        }
        write("f.series", values);
        byte[] content = disk.contentOf("f.series");
        for (int at = 5; at < content.length; at += at < content.length - 20 ? 7 : 1) {
            byte[] changed = content.clone();
            changed[at] ^= 4;
            disk.put("g.series", changed);
            assertThatThrownBy(() -> SeriesFile.open(disk, "g.series", () -> {}).check())
                    .as("byte " + at)
                    .isInstanceOf(DamagedSeriesException.class);
        }
    }
}
