package io.annealdb.data.http.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRows;
import io.annealdb.query.StoredRun;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rows in blocks become the text that they become one by one. */
class StoredRowsTest {
    private static final List<String> COLUMNS =
            List.of("time", "b", "f", "host", "i", "s", "void", "zone");
    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");
    private static final double[] FLOATS = {
        1, -0.0, 0, -7, 58.25, 1e21, 1e-7, 9_007_199_254_740_993.0, Double.NaN
    };
    private static final String[] NAMES = {"m", "n\"<é", "a, b"};
    private static final String[] TEXTS = {"plain", "q\"<\u2028é", ""};

    private static StoredRun run(int series, String host, long from) {
        int rows = FLOATS.length;
        long[] times = new long[rows];
        long[] bits = new long[5 * rows];
        boolean[] present = new boolean[bits.length];
        Arrays.fill(present, true);
        for (int row = 0; row < rows; row++) {
            times[row] = from + row / 2;
            bits[5 * row] = row & 1;
            bits[5 * row + 1] = Double.doubleToRawLongBits(FLOATS[row]);
            bits[5 * row + 2] = row == 3 ? Long.MIN_VALUE : 1L << 7 * row;
            bits[5 * row + 3] = row % TEXTS.length;
        }
        present[6] = false;
        FieldType[] types = {
            FieldType.BOOLEAN, FieldType.FLOAT, FieldType.INTEGER, FieldType.STRING, null
        };
        byte[][] texts =
                Arrays.stream(TEXTS)
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .toArray(byte[][]::new);
        String[] tags = {null, null, "host", null, null, null, "zone"};
        return new StoredRun(
                series,
                SeriesKey.of(
                        NAMES[series % NAMES.length],
                        host == null ? Map.of() : Map.of("host", host)),
                new StoredColumns(tags, null, new int[] {0, 1, 2, 3, -1}, types),
                times,
                bits,
                present,
                new byte[][][] {null, null, null, texts, null});
    }

    /** All rows of some runs, in two ways. */
    private static final class Rows implements StoredRows {
        private final List<StoredRun> runs;
        private int next;

        Rows(List<StoredRun> runs) {
            this.runs = runs;
        }

        @Override
        public boolean hasNext() {
            return next < runs.size() * FLOATS.length;
        }

        @Override
        public SeriesKey series() {
            return runs.get(0).series();
        }

        @Override
        public RowBlock nextBlock(int rowsMax) {
            int size = Math.min(rowsMax, runs.size() * FLOATS.length - next);
            StoredRun[] of = new StoredRun[size];
            int[] places = new int[size];
            for (int i = 0; i < size; i++, next++) {
                of[i] = runs.get(next % runs.size());
                places[i] = next / runs.size();
            }
            return new RowBlock(size, of, places);
        }

        @Override
        public Object[] next() {
            StoredRun run = runs.get(next % runs.size());
            int row = next++ / runs.size();
            return new Object[] {
                run.times()[row],
                row % 2 == 1,
                row == 1 || Double.isNaN(FLOATS[row]) ? null : FLOATS[row],
                run.series().tag("host").isEmpty() ? null : run.series().tag("host"),
                run.bits()[5 * row + 2],
                TEXTS[row % TEXTS.length],
                null,
                null
            };
        }
    }

    private static String json(Epoch epoch, Iterator<Object[]> rows, int rowsMax) {
        return json(
                epoch,
                json -> {
                    while (rows.hasNext()) {
                        json.beginSeries("m", Map.of(), COLUMNS, true, TOKYO);
                        assertThat(json.rows(rows, rowsMax)).isPositive();
                        json.endSeries(rows.hasNext());
                    }
                });
    }

    private static String json(Epoch epoch, Consumer<AnswerFormat> series) {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        AnswerFormat json =
                new JsonAnswer(
                        new AnswerBuffer(512, complete -> sent),
                        epoch,
                        false,
                        task -> new Thread(task).start());
        json.begin();
        json.beginStatement(0);
        series.accept(json);
        json.endStatement(List.of(), false);
        json.end();
        json.finish();
        return sent.toString(StandardCharsets.UTF_8);
    }

    @Test
    void blocksAreWrittenAsTheirRowsAre() {
        assertBlocksLikeRows(
                List.of(run(0, "a\"", 0), run(1, null, 0), run(2, "c", 1L << 60)), 1, 10, 1_000);
    }

    @Test
    void seriesThatShareANumberKeepTheirOwnTags() {
        assertBlocksLikeRows(List.of(run(0, "a", 0), run(0, "b", 0)), 1, 1_000);
    }

    @Test
    void blocksKeepTheirOrderWhoeverWritesThem() {
        List<StoredRun> many =
                IntStream.range(0, 2_000).mapToObj(i -> run(i, "host" + i, i)).toList();
        assertBlocksLikeRows(many, 10_000, Integer.MAX_VALUE);
    }

    @Test
    void wholeSeriesAreWrittenAsIfEachWereBegunAndEnded() {
        List<String> hosts = List.of("a", "b\"<\u2028é", "c,d =", "", "é");
        List<StoredRun> runs = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            runs.add(run(i, hosts.get(i % hosts.size()), i));
        }
        for (List<String> tags :
                List.of(List.<String>of(), List.of("host"), List.of("host", "x"))) {
            for (Epoch epoch : List.of(Epoch.RFC3339, Epoch.MILLISECONDS)) {
                String oneByOne =
                        json(
                                epoch,
                                json -> {
                                    for (StoredRun run : runs) {
                                        Map<String, String> values = new TreeMap<>();
                                        tags.forEach(tag -> values.put(tag, run.series().tag(tag)));
                                        json.beginSeries(
                                                run.series().measurement(),
                                                values,
                                                COLUMNS,
                                                true,
                                                TOKYO);
                                        json.rows(new Rows(List.of(run)), Long.MAX_VALUE);
                                        json.endSeries(false);
                                    }
                                });
                Iterator<SeriesBlock> blocks =
                        IntStream.range(0, 3)
                                .mapToObj(i ->
                                        block(tags, runs.subList(i * 1_000, i * 1_000 + 1_000)))
                                .iterator();
                assertThat(json(epoch, json -> json.blockWriter().get().accept(blocks)))
                        .isEqualTo(oneByOne);
            }
        }
    }

    private static SeriesBlock block(List<String> tags, List<StoredRun> runs) {
        int rows = FLOATS.length;
        StoredRun[] of = new StoredRun[runs.size() * rows];
        int[] places = new int[of.length];
        int[] ends = new int[runs.size()];
        for (int i = 0; i < of.length; i++) {
            of[i] = runs.get(i / rows);
            places[i] = i % rows;
            ends[i / rows] = i + 1;
        }
        return new SeriesBlock(
                tags, COLUMNS, TOKYO, new RowBlock(of.length, of, places), ends.length, ends);
    }

    private static void assertBlocksLikeRows(List<StoredRun> runs, int... rowsAtOnce) {
        for (Epoch epoch : List.of(Epoch.RFC3339, Epoch.MILLISECONDS)) {
            for (int rowsMax : rowsAtOnce) {
                Rows oneByOne = new Rows(runs);
                Iterator<Object[]> hidden =
                        new Iterator<>() {
                            @Override
                            public boolean hasNext() {
                                return oneByOne.hasNext();
                            }

                            @Override
                            public Object[] next() {
                                return oneByOne.next();
                            }
                        };
                assertThat(json(epoch, new Rows(runs), rowsMax))
                        .isEqualTo(json(epoch, hidden, rowsMax));
            }
        }
    }
}
