package io.annealdb.query.exec;

import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An {@link Aggregation} as bytes. One that is not basic has a second part, which a node of an
 * earlier release rejects as malformed: so it never answers without the filter.
 *
 * <pre>
 *   tags, calls, times [ parameter and tags of each call, columns beside, filter ]
 * </pre>
 */
final class AggregationCodec {
    private AggregationCodec() {}

    static byte[] encode(Aggregation what) {
        ByteWriter out = new ByteWriter(256);
        list(what.tags(), out, out::writeText);
        list(
                what.calls(),
                out,
                call -> {
                    out.writeText(call.function());
                    out.writeText(call.argument().name());
                    out.writeByte(call.argument().type().code());
                });
        ReadTimes times = what.times();
        out.writeLong(times.minTime());
        out.writeLong(times.maxTime());
        out.writeUnsigned(times.interval());
        out.writeZigzag(times.buckets().offset());
        out.writeText(times.buckets().zone().getId());
        out.writeByte(times.ascending() ? 1 : 0);
        out.writeUnsigned(times.boundedLookback());
        if (!what.isBasic()) {
            for (Aggregate call : what.calls()) {
                out.writeLong(Double.doubleToRawLongBits(call.parameter()));
                list(call.per(), out, column -> write(column, out));
            }
            list(what.beside(), out, column -> write(column, out));
            write(what.filter(), out);
        }
        return out.toBytes();
    }

    private static <T> void list(List<T> items, ByteWriter out, Consumer<T> write) {
        out.writeUnsigned(items.size());
        items.forEach(write);
    }

    private static void write(ColumnRef column, ByteWriter out) {
        write(ColumnReader.Wanted.of(column), out);
        out.writeByte(column.tag() ? 1 : 0);
    }

    private static void write(ColumnReader.Wanted column, ByteWriter out) {
        out.writeText(column.name());
        list(
                Optional.ofNullable(column.type()).stream().toList(),
                out,
                type -> out.writeByte(type.code()));
        out.writeByte(column.asStored() ? 1 : 0);
    }

    private static void write(RowFilter filter, ByteWriter out) {
        out.writeByte(filter.hasCondition() ? 1 : 0);
        if (!filter.hasCondition()) {
            return;
        }
        ConditionCodec.encode(filter.condition(), out);
        list(filter.fields(), out, field -> ConditionCodec.encode(field, out));
        list(filter.columns(), out, column -> write(column, out));
        list(
                filter.ranges(),
                out,
                range -> {
                    out.writeText(range.field());
                    out.writeLong(Double.doubleToRawLongBits(range.least()));
                    out.writeLong(Double.doubleToRawLongBits(range.greatest()));
                });
    }

    static Aggregation decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        try {
            Aggregation decoded = basic(in);
            if (in.remaining() > 0) {
                decoded = extended(decoded, in);
            }
            in.end();
            if (!decoded.canBeSent()) {
                throw new MalformedException("an aggregate that this node cannot compute");
            }
            return decoded;
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new MalformedException("no aggregate: " + e.getMessage());
        }
    }

    private record Call(String function, String field, FieldType type) {
        Aggregate lookingBack(long lookback) {
            return new Aggregate(
                    function, new ColumnRef(field, type, false), 0, List.of(), lookback);
        }
    }

    private static Aggregation basic(ByteReader in) {
        List<String> tags = list(in, in::readText);
        List<Call> calls =
                list(
                        in,
                        () ->
                                new Call(
                                        in.readText(),
                                        in.readText(),
                                        FieldType.ofCode(in.readByte())));
        long min = in.readLong();
        long max = in.readLong();
        TimeBuckets buckets =
                new TimeBuckets(in.readUnsigned(), in.readZigzag(), ZoneId.of(in.readText()));
        boolean ascending = in.readByte() == 1;
        long lookback = in.readUnsigned();
        return new Aggregation(
                tags,
                calls.stream().map(call -> call.lookingBack(lookback)).toList(),
                new ReadTimes(min, max, buckets, ascending, lookback));
    }

    private static Aggregation extended(Aggregation basic, ByteReader in) {
        List<Aggregate> calls = new ArrayList<>();
        for (Aggregate call : basic.calls()) {
            calls.add(
                    new Aggregate(
                            call.function(),
                            call.argument(),
                            number(in),
                            list(in, () -> column(in)),
                            call.lookback()));
        }
        return new Aggregation(
                basic.tags(), calls, basic.times(), list(in, () -> column(in)), filter(in));
    }

    private static <T> List<T> list(ByteReader in, Supplier<T> read) {
        List<T> items = new ArrayList<>();
        for (int left = in.readCount(in.remaining(), "items"); left > 0; left--) {
            items.add(read.get());
        }
        return items;
    }

    private static double number(ByteReader in) {
        return Double.longBitsToDouble(in.readLong());
    }

    private static ColumnRef column(ByteReader in) {
        ColumnReader.Wanted read = wanted(in);
        return new ColumnRef(read.name(), read.type(), in.readByte() == 1, read.asStored());
    }

    private static ColumnReader.Wanted wanted(ByteReader in) {
        String name = in.readText();
        List<FieldType> type = list(in, () -> FieldType.ofCode(in.readByte()));
        return new ColumnReader.Wanted(
                name, type.isEmpty() ? null : type.get(0), in.readByte() == 1);
    }

    private static RowFilter filter(ByteReader in) {
        if (in.readByte() == 0) {
            return RowFilter.NONE;
        }
        Expr condition = ConditionCodec.decode(in);
        List<Expr.VarRef> fields = list(in, () -> field(in));
        List<ColumnReader.Wanted> columns = list(in, () -> wanted(in));
        if (columns.size() != fields.size()) {
            throw new MalformedException("a filter without a column for each of its fields");
        }
        return new RowFilter(
                condition,
                fields,
                columns,
                list(in, () -> new FieldRange(in.readText(), number(in), number(in))));
    }

    private static Expr.VarRef field(ByteReader in) {
        if (ConditionCodec.decode(in) instanceof Expr.VarRef field) {
            return field;
        }
        throw new MalformedException("a field of a filter that is no name");
    }
}
