package io.annealdb.bench;

import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.line.KnownSeries;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import io.annealdb.storage.block.BlockFileWriter;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.merge.Lane;
import io.annealdb.storage.merge.LaneColumns;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** What a flush does with a full cache. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(FlushKernels.BODIES * Body.VALUES)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 3, time = 2)
@Fork(1)
public class FlushKernels {
    static final int BODIES = 60;
    private static final int ROWS_PER_BLOCK = 1024;
    private static final GridGeometry GRID =
            new GridGeometry(new TimeRange(0, Long.MAX_VALUE), new HashKey(11, 13));

    @Param({"false", "true"})
    boolean floats;

    private final RowCache cache = new RowCache();
    private int numbered;
    private final List<CachedSeries> series = new ArrayList<>();
    private Path folder;

    @Setup
    public void begin() throws IOException {
        folder = Files.createTempDirectory("anneal-bench");
        KnownSeries known = new KnownSeries(64 << 20);
        for (int number = 0; number < BODIES; number++) {
            byte[] body = Body.of(number, floats);
            Rows parsed =
                    LineProtocol.parse(body, body.length, Precision.NANOSECOND, 0, known).rows();
            Rows rows = parsed.stamped(new Stamp(Stamp.hlcOf(1_000, number), 1, 1));
            cache.append(rows, cache.prepare(rows, key -> numbered++));
        }
        cache.forEachSeries(series::add);
        series.sort(Comparator.comparing(CachedSeries::key));
    }

    @TearDown
    public void end() throws IOException {
        Files.deleteIfExists(folder.resolve("bench.block"));
        Files.delete(folder);
    }

    /** Rows gathered by series and in order, no more. */
    @Benchmark
    public long gather() {
        MergedRows rows = new MergedRows();
        SeriesMerge merge = new SeriesMerge(rows);
        long count = 0;
        for (CachedSeries each : series) {
            start(merge, each);
            while (merge.next()) {
                count += rows.size();
            }
        }
        return count;
    }

    /** Gathered, summed, encoded, written and forced. */
    @Benchmark
    public BlockFileWriter.Written writeBlockFile() throws IOException {
        MergedRows rows = new MergedRows();
        SeriesMerge merge = new SeriesMerge(rows);
        try (BlockFileWriter writer =
                new BlockFileWriter(
                        new FileDirectory(folder), "bench.block", GRID, ROWS_PER_BLOCK)) {
            for (CachedSeries each : series) {
                start(merge, each);
                writer.startSeries(each.key(), each.id());
                while (merge.next()) {
                    writer.add(rows);
                }
                writer.endSeries();
            }
            return writer.finish();
        }
    }

    private void start(SeriesMerge merge, CachedSeries of) {
        CacheRuns held = CacheRuns.gather(cache, of, cache.mark(), Long.MIN_VALUE, Long.MAX_VALUE);
        Shape.Column[] lanes = Lane.union(held.shapes());
        List<Run> runs = new ArrayList<>();
        held.addRuns(lanes, new LaneColumns(), runs);
        merge.start(lanes, runs, List.of(), true, true, Long.MIN_VALUE, Long.MAX_VALUE);
    }
}
