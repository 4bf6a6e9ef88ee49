package io.annealdb.points.line;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Rows as line protocol, times in ns: what {@link LineProtocol} reads as the same rows. */
public final class LineWriter {
    private LineWriter() {}

    /** Whether a line can begin with a key; remote write and INTO make others too. */
    public static boolean canWrite(SeriesKey key) {
        byte[] bytes = key.bytes();
        for (byte each : bytes) {
            if (each == '\n') {
                return false;
            }
        }
        return bytes.length > 0 && bytes[0] != '#' && bytes[bytes.length - 1] != '\\';
    }

    /** One line, without a line end. */
    public static void write(Rows rows, int row, ByteArrayOutputStream out) {
        out.writeBytes(rows.series(row).bytes());
        Shape shape = rows.shape(row);
        for (int column = 0; column < shape.size(); column++) {
            out.write(column == 0 ? ' ' : ',');
            put(escaped(shape.name(column)), out);
            out.write('=');
            value(rows, rows.bits(row, column), shape, column, out);
        }
        out.write(' ');
        put(Long.toString(rows.time(row)), out);
    }

    private static void value(
            Rows rows, long bits, Shape shape, int column, ByteArrayOutputStream out) {
        switch (shape.type(column)) {
            case FLOAT -> put(Double.toString(Double.longBitsToDouble(bits)), out);
            case INTEGER -> put(bits + "i", out);
            case UNSIGNED -> put(Long.toUnsignedString(bits) + "u", out);
            case BOOLEAN -> put(Boolean.toString(bits != 0), out);
            case STRING -> text(rows.text(bits), out);
        }
    }

    private static void text(byte[] utf8, ByteArrayOutputStream out) {
        out.write('"');
        for (byte each : utf8) {
            if (each == '"' || each == '\\') {
                out.write('\\');
            }
            out.write(each);
        }
        out.write('"');
    }

    /** The name of a field as lines have it. */
    public static String escaped(String name) {
        return name.replace(",", "\\,").replace("=", "\\=").replace(" ", "\\ ");
    }

    private static void put(String text, ByteArrayOutputStream out) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
