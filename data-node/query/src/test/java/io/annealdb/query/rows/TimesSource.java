package io.annealdb.query.rows;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.PointBudget;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.SelectCompiler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Times of series, each of which is a point's value too. Counts what it gives away. */
final class TimesSource implements SeriesSource {
    static final Map<String, FieldType> FIELDS = Map.of("v", FieldType.INTEGER);

    static final int RUN = 20;

    final Map<SeriesKey, TreeSet<Long>> points = new TreeMap<>();
    final List<Integer> givenByScan = new ArrayList<>();

    @Override
    public List<SeriesKey> series(SeriesPredicate predicate) {
        return points.keySet().stream().filter(predicate::matches).toList();
    }

    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        List<SeriesColumns> runs = new ArrayList<>();
        for (SeriesKey key : series(scan.series())) {
            var there = points.get(key).subSet(scan.minTime(), true, scan.maxTime(), true);
            long[] times =
                    (scan.ascending() ? there : there.descendingSet())
                            .stream().mapToLong(Long::longValue).toArray();
            for (int from = 0; from < times.length; from += RUN) {
                long[] run = Arrays.copyOfRange(times, from, Math.min(times.length, from + RUN));
                runs.add(
                        new SeriesColumns(
                                key,
                                run,
                                new SeriesColumns.Column[] {
                                    new SeriesColumns.Column(FieldType.INTEGER, run, null, null)
                                }));
            }
        }
        int number = givenByScan.size();
        givenByScan.add(0);
        return runs.stream()
                .peek(run -> givenByScan.set(number, givenByScan.get(number) + run.size()))
                .iterator();
    }

    /** A statement's read of the values in some sources. */
    static MeasurementRead read(List<TimesSource> sources, CompiledSelect select) {
        return new MeasurementRead(
                        new FoundMeasurement(
                                "m", List.copyOf(sources), FIELDS, Set.of(), Set.of(), null, null),
                        FIELDS,
                        select,
                        new PointBudget(0))
                .wanting(List.of(new ColumnReader.Wanted("v", FieldType.INTEGER)));
    }

    static CompiledSelect compiled(String text) {
        SelectStatement statement = (SelectStatement) InfluxQl.parse(text, Map.of()).get(0);
        return SelectCompiler.compile(statement, 0);
    }
}
