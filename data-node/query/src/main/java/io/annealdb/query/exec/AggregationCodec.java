package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An {@link Aggregation} as bytes. One that is not basic has a second part, which a node of an
 * earlier release rejects as malformed: so it never answers without the filter, or without the
 * subquery of the third part, or its calls of the fourth. The same goes for the marks, which it
 * takes for a number of tags.
 *
 * <pre>
 *   [ mark, limit on rows ] [ mark, lookback of each call ]
 *   tags, calls, times [ parameter and tags of each call, columns beside, filter [ subquery [ calls ] ] ]
 * </pre>
 */
final class AggregationCodec {
    private static final long LOOKBACKS_MARK = Integer.MAX_VALUE;
    private static final long ROWS_MARK = LOOKBACKS_MARK - 1;

    private AggregationCodec() {}

    static byte[] encode(Aggregation what) {
        ByteWriter out = new ByteWriter(256);
        if (what.rowsMax() > 0) {
            out.writeUnsigned(ROWS_MARK);
            out.writeUnsigned(what.rowsMax());
        }
        if (!what.hasOneLookback()) {
            long most = what.times().boundedLookback();
            out.writeUnsigned(LOOKBACKS_MARK);
            FilterCodec.list(
                    what.calls(), out, call -> out.writeUnsigned(Math.min(most, call.lookback())));
        }
        FilterCodec.list(what.tags(), out, out::writeText);
        FilterCodec.list(
                what.calls(),
                out,
                call -> {
                    out.writeText(call.function());
                    out.writeText(call.argument().name());
                    out.writeByte(call.argument().type().code());
                });
        write(what.times(), out);
        if (!what.isBasic()) {
            for (Aggregate call : what.calls()) {
                out.writeLong(Double.doubleToRawLongBits(call.parameter()));
                FilterCodec.list(call.per(), out, column -> write(column, out));
            }
            FilterCodec.list(what.beside(), out, column -> write(column, out));
            FilterCodec.write(what.filter(), out);
            what.subquery().ifPresent(subquery -> write(subquery, out));
        }
        return out.toBytes();
    }

    private static void write(ReadTimes times, ByteWriter out) {
        out.writeLong(times.minTime());
        out.writeLong(times.maxTime());
        out.writeUnsigned(times.interval());
        out.writeZigzag(times.buckets().offset());
        out.writeText(times.buckets().zone().getId());
        out.writeByte(times.ascending() ? 1 : 0);
        out.writeUnsigned(times.boundedLookback());
    }

    private static void write(Projection subquery, ByteWriter out) {
        FilterCodec.list(subquery.names(), out, out::writeText);
        FilterCodec.list(subquery.formulas(), out, formula -> ConditionCodec.encode(formula, out));
        FilterCodec.list(subquery.inputs(), out, input -> FilterCodec.write(input, out));
        FilterCodec.write(subquery.filter(), out);
        out.writeLong(subquery.minTime());
        out.writeLong(subquery.maxTime());
        subquery.calls().ifPresent(calls -> write(calls, out));
    }

    private static void write(SeriesCalls inner, ByteWriter out) {
        write(inner.times(), out);
        FilterCodec.list(inner.calls(), out, call -> write(call, out));
        FilterCodec.write(inner.filter(), out);
    }

    /** Its column, its aggregate, its rate and that one's unit; "" for a function that is none. */
    private static void write(CallSpec call, ByteWriter out) {
        write(call.column(), out);
        out.writeText(SeriesCalls.input(call) instanceof Aggregate of ? of.function() : "");
        if (call instanceof CallSpec.Transformation rate) {
            out.writeText(rate.function());
            FilterCodec.list(rate.parameters(), out, unit -> out.writeLong((Long) unit));
        } else {
            out.writeText("");
        }
    }

    private static void write(ColumnRef column, ByteWriter out) {
        FilterCodec.write(ColumnReader.Wanted.of(column), out);
        out.writeByte(column.tag() ? 1 : 0);
    }

    static Aggregation decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        try {
            long rowsMax = skipsMark(ROWS_MARK, bytes, in) ? in.readUnsigned() : 0;
            boolean marked = skipsMark(LOOKBACKS_MARK, bytes, in);
            Aggregation decoded =
                    basic(in, marked ? FilterCodec.list(in, in::readUnsigned) : List.of());
            if (in.remaining() > 0) {
                decoded = extended(decoded, in);
            }
            in.end();
            if (!decoded.canBeSent()) {
                throw new MalformedException("an aggregate that this node cannot compute");
            }
            return decoded.countingTo(rowsMax);
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new MalformedException("no aggregate: " + e.getMessage());
        }
    }

    /** Reads a mark if it comes next. */
    private static boolean skipsMark(long mark, byte[] bytes, ByteReader in) {
        boolean found = new ByteReader(bytes, in.position(), bytes.length).readUnsigned() == mark;
        in.skipNumbers(found ? 1 : 0);
        return found;
    }

    private record Call(String function, String field, FieldType type) {
        Aggregate lookingBack(long lookback) {
            return new Aggregate(
                    function, new ColumnRef(field, type, false), 0, List.of(), lookback);
        }
    }

    /**
     * @param lookbacks by call; none where all have that of the times
     */
    private static Aggregation basic(ByteReader in, List<Long> lookbacks) {
        List<String> tags = FilterCodec.list(in, in::readText);
        List<Call> calls =
                FilterCodec.list(
                        in,
                        () ->
                                new Call(
                                        in.readText(),
                                        in.readText(),
                                        FieldType.ofCode(in.readByte())));
        ReadTimes times = times(in);
        List<Aggregate> aggregates = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            aggregates.add(
                    calls.get(i)
                            .lookingBack(
                                    i < lookbacks.size() ? lookbacks.get(i) : times.lookback()));
        }
        return new Aggregation(tags, aggregates, times);
    }

    private static ReadTimes times(ByteReader in) {
        long min = in.readLong();
        long max = in.readLong();
        TimeBuckets buckets =
                new TimeBuckets(in.readUnsigned(), in.readZigzag(), ZoneId.of(in.readText()));
        boolean ascending = in.readByte() == 1;
        return new ReadTimes(min, max, buckets, ascending, in.readUnsigned());
    }

    private static Aggregation extended(Aggregation basic, ByteReader in) {
        List<Aggregate> calls = new ArrayList<>();
        for (Aggregate call : basic.calls()) {
            calls.add(
                    new Aggregate(
                            call.function(),
                            call.argument(),
                            FilterCodec.number(in),
                            FilterCodec.list(in, () -> column(in)),
                            call.lookback()));
        }
        return new Aggregation(
                basic.tags(),
                calls,
                basic.times(),
                FilterCodec.list(in, () -> column(in)),
                FilterCodec.filter(in),
                in.remaining() > 0 ? Optional.of(projection(in)) : Optional.empty(),
                0,
                TotalsFormat.COUNTERS);
    }

    private static Projection projection(ByteReader in) {
        return new Projection(
                FilterCodec.list(in, in::readText),
                FilterCodec.list(in, () -> ConditionCodec.decode(in)),
                FilterCodec.list(in, () -> FilterCodec.wanted(in)),
                FilterCodec.filter(in),
                in.readLong(),
                in.readLong(),
                in.remaining() > 0 ? Optional.of(seriesCalls(in)) : Optional.empty());
    }

    private static SeriesCalls seriesCalls(ByteReader in) {
        ReadTimes times = times(in);
        return new SeriesCalls(
                FilterCodec.list(in, () -> call(in, times.lookback())),
                times,
                FilterCodec.filter(in));
    }

    private static CallSpec call(ByteReader in, long lookback) {
        ColumnRef column = column(in);
        String function = in.readText();
        Aggregate aggregate = new Aggregate(function, column, 0, List.of(), lookback);
        String rate = in.readText();
        return rate.isEmpty()
                ? aggregate
                : new CallSpec.Transformation(
                        rate,
                        function.isEmpty() ? column : aggregate,
                        FilterCodec.<Object>list(in, in::readLong),
                        lookback);
    }

    private static ColumnRef column(ByteReader in) {
        ColumnReader.Wanted read = FilterCodec.wanted(in);
        return new ColumnRef(read.name(), read.type(), in.readByte() == 1, read.asStored());
    }
}
