package io.annealdb.bench;

import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.line.KnownSeries;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.points.line.Precision;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.log.RowsRecord;
import io.annealdb.storage.log.SeriesNames;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
import org.openjdk.jmh.annotations.Warmup;

/** What a thread does with a body before it waits for the disk. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(Body.VALUES)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(1)
public class WriteKernels {
    @Param({"false", "true"})
    boolean floats;

    private final KnownSeries known = new KnownSeries(64 << 20);
    private byte[] body;
    private int length;
    private Rows rows;
    private long[] names;
    private byte[] message;

    @Setup
    public void begin() {
        byte[] text = Body.of(0, floats);
        length = text.length;
        body = Arrays.copyOf(text, length + 64);
        rows = parse().rows().stamped(new Stamp(Stamp.hlcOf(1_000, 0), 1, 1));
        message = RowsCodec.encode(rows);
        SeriesNames inLog = new SeriesNames();
        names = new long[rows.seriesCount()];
        Arrays.setAll(names, series -> SeriesNames.after(SeriesNames.after(inLog.take())));
    }

    @Benchmark
    public ParsedLines parse() {
        return LineProtocol.parse(body, length, Precision.NANOSECOND, 0, known);
    }

    /** No body before has told these series. */
    @Benchmark
    public ParsedLines parseNewSeries() {
        return LineProtocol.parse(body, length, Precision.NANOSECOND, 0);
    }

    /** Of series that the log's segment has told already. */
    @Benchmark
    public byte[] encodeForTheLog() {
        return RowsRecord.of(rows, names, 0);
    }

    @Benchmark
    public byte[] encodeForAnOwner() {
        return RowsCodec.encode(rows);
    }

    @Benchmark
    public Rows decodeFromAnOwner() {
        return RowsCodec.decode(message, 0, message.length);
    }

    /** Into an empty cache, as after a flush. */
    @Benchmark
    public RowCache appendToCache() {
        RowCache cache = new RowCache();
        AtomicInteger numbers = new AtomicInteger();
        cache.append(rows, cache.prepare(rows, key -> numbers.getAndIncrement()));
        return cache;
    }
}
