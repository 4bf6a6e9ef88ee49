package io.annealdb.points.codec;

import io.annealdb.points.AppendOnlyTable;
import io.annealdb.points.ByteHash;
import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import java.util.Arrays;

/**
 * The table of shapes of a batch. Where fields are optional each row has a shape of its own, which
 * names the same few fields again: those that are read share their columns.
 */
final class ShapesCodec {
    /** A column, and where its type and name stand. */
    private record Spelling(Shape.Column column, int from, int to) {}

    private ShapesCodec() {}

    static void write(ByteWriter out, Rows rows) {
        out.writeUnsigned(rows.shapeCount());
        for (int i = 0; i < rows.shapeCount(); i++) {
            Shape shape = rows.shapeAt(i);
            out.writeUnsigned(shape.size());
            for (int column = 0; column < shape.size(); column++) {
                out.writeByte(shape.type(column).code());
                out.writeText(shape.name(column));
            }
        }
    }

    static Shape[] read(ByteReader in) {
        Shape[] shapes = new Shape[in.readCount(in.remaining() / 3, "shapes")];
        AppendOnlyTable<Spelling> known = new AppendOnlyTable<>();
        for (int i = 0; i < shapes.length; i++) {
            Shape.Column[] columns = new Shape.Column[in.readCount(in.remaining() / 2, "fields")];
            for (int column = 0; column < columns.length; column++) {
                columns[column] = shapes.length == 1 ? readColumn(in) : readColumn(in, known);
            }
            try {
                shapes[i] = Shape.of(columns);
            } catch (IllegalArgumentException e) {
                throw new MalformedException("shape " + i + ": " + e.getMessage(), e);
            }
        }
        return shapes;
    }

    private static Shape.Column readColumn(ByteReader in) {
        int type = in.readByte();
        return new Shape.Column(in.readText(), RowsCodec.typeOf(type));
    }

    private static Shape.Column readColumn(ByteReader in, AppendOnlyTable<Spelling> known) {
        int from = in.position();
        in.readByte();
        in.skip(in.readCount(in.remaining(), "bytes of text"));
        int to = in.position();
        byte[] bytes = in.array();
        int hash = ByteHash.of(bytes, from, to);
        Spelling found = known.first(hash);
        if (found != null && Arrays.equals(bytes, from, to, bytes, found.from, found.to)) {
            return found.column;
        }
        Shape.Column column = readColumn(in.from(from));
        if (found == null) {
            known.add(hash, new Spelling(column, from, to));
        }
        return column;
    }
}
