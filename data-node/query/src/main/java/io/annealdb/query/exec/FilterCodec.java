package io.annealdb.query.exec;

import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.ast.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A {@link RowFilter}, and the columns and lists that it is made of, as bytes. */
final class FilterCodec {
    private FilterCodec() {}

    static <T> void list(List<T> items, ByteWriter out, Consumer<T> write) {
        out.writeUnsigned(items.size());
        items.forEach(write);
    }

    static void write(ColumnReader.Wanted column, ByteWriter out) {
        out.writeText(column.name());
        list(
                column.type() == null ? List.<FieldType>of() : List.of(column.type()),
                out,
                type -> out.writeByte(type.code()));
        out.writeByte(column.asStored() ? 1 : 0);
    }

    static void write(RowFilter filter, ByteWriter out) {
        out.writeByte(filter.hasCondition() ? 1 : 0);
        if (!filter.hasCondition()) {
            return;
        }
        ConditionCodec.encode(filter.condition().written(), out);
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

    static <T> List<T> list(ByteReader in, Supplier<T> read) {
        List<T> items = new ArrayList<>();
        for (int left = in.readCount(in.remaining(), "items"); left > 0; left--) {
            items.add(read.get());
        }
        return items;
    }

    static double number(ByteReader in) {
        return Double.longBitsToDouble(in.readLong());
    }

    static ColumnReader.Wanted wanted(ByteReader in) {
        String name = in.readText();
        List<FieldType> type = list(in, () -> FieldType.ofCode(in.readByte()));
        return new ColumnReader.Wanted(
                name, type.isEmpty() ? null : type.get(0), in.readByte() == 1);
    }

    static RowFilter filter(ByteReader in) {
        if (in.readByte() == 0) {
            return RowFilter.NONE;
        }
        Condition condition = new Condition(ConditionCodec.decode(in));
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
