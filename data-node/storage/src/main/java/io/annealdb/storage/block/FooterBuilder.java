package io.annealdb.storage.block;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.merge.StampTable;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.TreeMap;

/** Gathers what the footer says of the blocks, in the order in which they are written. */
final class FooterBuilder implements Closeable {
    private final SectionBytes seriesBytes = new SectionBytes();
    private final SectionBytes indexBytes = new SectionBytes();
    private final SectionBytes measurementBytes = new SectionBytes();
    private final StatisticsPieces.Builder statistics = new StatisticsPieces.Builder();
    private final ByteWriter series = seriesBytes.out();
    private final ByteWriter index = indexBytes.out();

    private final TreeMap<Integer, Shape> shapes = new TreeMap<>();
    private final BitSet shapesOfMeasurement = new BitSet();
    private String measurement; // of the last series; null before the first
    private int measurementCount;
    private SeriesKey lastSeries;
    private int seriesCount;
    private int blocksOfSeries;
    private int blockCount;
    private long lastMinTime;
    private long rows;
    private long values;
    private long minTime = Long.MAX_VALUE;
    private long maxTime = Long.MIN_VALUE;

    /** Begins a series that has a block. */
    void series(SeriesKey key) throws IOException {
        endSeries();
        seriesBytes.written();
        byte[] bytes = key.bytes();
        int shared = 0;
        if (lastSeries != null) {
            int differs = Arrays.mismatch(lastSeries.bytes(), bytes);
            shared = differs < 0 ? bytes.length : differs;
        }
        series.writeUnsigned(shared);
        series.writeUnsigned(bytes.length - shared);
        series.writeBytes(bytes, shared, bytes.length);
        if (lastSeries == null || !key.startsAs(lastSeries)) {
            String name = key.measurement();
            if (!name.equals(measurement)) {
                endMeasurement();
                measurement = name;
            }
        }
        lastSeries = key;
        seriesCount++;
    }

    private void endMeasurement() throws IOException {
        if (measurement != null) {
            ByteWriter out = measurementBytes.out();
            out.writeText(measurement);
            out.writeUnsigned(shapesOfMeasurement.cardinality());
            shapesOfMeasurement.stream().forEach(out::writeUnsigned);
            shapesOfMeasurement.clear();
            measurementCount++;
            measurementBytes.written();
        }
    }

    private void endSeries() {
        if (lastSeries != null) {
            series.writeUnsigned(blocksOfSeries);
        }
        blocksOfSeries = 0;
    }

    /** Adds a block of the series that has begun. */
    void block(ShapeBuffer block, int length) throws IOException {
        ByteWriter out =
                block(
                        block.shape,
                        block.shapeNumber,
                        length,
                        block.size,
                        block.times[0],
                        block.times[block.size - 1]);
        for (int column = 0; column < block.shape.size(); column++) {
            FieldType type = block.shape.type(column);
            ColumnStatistics.of(type, block.columns[column], block.size).write(out);
        }
    }

    /** The same; returns where the caller is to write its statistics. */
    ByteWriter block(Shape shape, int shapeNumber, int length, int rowCount, long first, long last)
            throws IOException {
        if (!shapesOfMeasurement.get(shapeNumber)) {
            shapesOfMeasurement.set(shapeNumber);
            shapes.put(shapeNumber, shape);
        }
        index.writeUnsigned(shapeNumber);
        index.writeUnsigned(length);
        index.writeUnsigned(rowCount);
        index.writeZigzag(first - lastMinTime);
        index.writeUnsigned(last - first);
        lastMinTime = first;
        minTime = Math.min(minTime, first);
        maxTime = Math.max(maxTime, last);
        rows += rowCount;
        values += (long) rowCount * shape.size();
        blocksOfSeries++;
        blockCount++;
        indexBytes.written();
        return statistics.nextBlock();
    }

    long statisticsBytes() {
        return statistics.rawBytes();
    }

    long rows() {
        return rows;
    }

    Sections.Packed[] sections(StampTable stamps, DigestGrid grid) throws IOException {
        endSeries();
        endMeasurement();
        Sections.Packed[] sections = new Sections.Packed[Sections.COUNT];
        sections[Sections.SERIES] = seriesBytes.end(count(seriesCount));
        sections[Sections.INDEX] = indexBytes.end(indexHead());
        sections[Sections.MEASUREMENTS] = measurementBytes.end(count(measurementCount));
        sections[Sections.STATISTICS] = statistics.end();
        sections[Sections.STAMPS] = Sections.pack(stampSection(stamps));
        sections[Sections.DIGEST] = Sections.pack(grid.encode());
        return sections;
    }

    private ByteWriter indexHead() {
        ByteWriter out = new ByteWriter(256);
        Shape[] numbered = new Shape[shapes.isEmpty() ? 0 : shapes.lastKey() + 1];
        Arrays.setAll(numbered, shapes::get);
        FileShapes.write(numbered, out);
        out.writeUnsigned(blockCount);
        return out;
    }

    private static ByteWriter count(int count) {
        ByteWriter out = new ByteWriter(16);
        out.writeUnsigned(count);
        return out;
    }

    private static byte[] stampSection(StampTable stamps) throws IOException {
        ByteWriter out = new ByteWriter(4 * stamps.size() + 16);
        out.writeUnsigned(stamps.size());
        long hlc = 0;
        long rest = 0;
        for (int i = 0; i < stamps.size(); i++) {
            out.writeZigzag(stamps.hlc(i) - hlc);
            out.writeZigzag(stamps.rest(i) - rest);
            hlc = stamps.hlc(i);
            rest = stamps.rest(i);
        }
        Sections.checkLength(out.size());
        return out.toBytes();
    }

    FileSummary summary(long geometry, StampTable stamps) {
        Stamp min = Stamp.NONE;
        Stamp max = Stamp.NONE;
        for (int i = 0; i < stamps.size(); i++) {
            Stamp stamp = stamps.get(i);
            min = i == 0 || stamp.compareTo(min) < 0 ? stamp : min;
            max = i == 0 || stamp.compareTo(max) > 0 ? stamp : max;
        }
        return new FileSummary(rows, values, minTime, maxTime, min, max, geometry);
    }

    @Override
    public void close() throws IOException {
        try (seriesBytes;
                measurementBytes) {
            indexBytes.close();
        }
    }
}
