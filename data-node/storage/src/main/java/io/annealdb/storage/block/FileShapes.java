package io.annealdb.storage.block;

import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** The shapes of a block file by their numbers, as its footer lists them. */
final class FileShapes {
    /** Of the heap: a shape with its list, and the entry of a field that it adds to its shard. */
    private static final int SHAPE_BYTES = 96;

    private FileShapes() {}

    /** About; without the columns themselves, which files share. */
    static long heapBytes(Shape[] shapes) {
        long bytes = 0;
        for (Shape shape : shapes) {
            bytes += shape == null ? 0 : SHAPE_BYTES + (long) Integer.BYTES * shape.size();
        }
        return bytes;
    }

    /** A number that no block has may have null. */
    static void write(Shape[] shapes, ByteWriter out) {
        out.writeUnsigned(shapes.length);
        for (Shape shape : shapes) {
            out.writeUnsigned(shape == null ? 0 : shape.size());
            for (int column = 0; shape != null && column < shape.size(); column++) {
                out.writeText(shape.name(column));
                out.writeByte(shape.type(column).code());
            }
        }
    }

    static Shape[] read(SectionReader in) {
        Shape[] shapes = new Shape[in.readCount("shapes")];
        Map<Shape.Column, Shape.Column> known = new HashMap<>();
        for (int number = 0; number < shapes.length; number++) {
            int columns = in.readCount("fields of a shape");
            List<Shape.Column> list = new ArrayList<>();
            for (int column = 0; column < columns; column++) {
                list.add(new Shape.Column(in.readText(), FieldType.ofCode(in.next(1).readByte())));
            }
            shapes[number] = list.isEmpty() ? null : new Shape(list).sharing(known);
        }
        return shapes;
    }

    /** The shapes alone of what {@link Sections#INDEX} holds. */
    static Shape[] of(Sections.Packed indexSection) {
        try (SectionReader in = new SectionReader(indexSection)) {
            return read(in);
        }
    }

    /** Gives each measurement with each of its shapes. */
    static void forEach(
            Sections.Packed measurements, Shape[] shapes, BiConsumer<String, Shape> visitor) {
        try (SectionReader in = new SectionReader(measurements)) {
            for (int left = in.readCount("measurements"); left > 0; left--) {
                String name = in.readText();
                for (int more = in.readCount("shapes"); more > 0; more--) {
                    ByteReader number = in.next(SectionReader.NUMBER_BYTES);
                    Shape shape = shapes[number.readCount(shapes.length - 1L, "shapes")];
                    if (shape != null) {
                        visitor.accept(name, shape);
                    }
                }
            }
        }
    }
}
