package io.annealdb.storage.block;

import io.annealdb.points.Each;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.MergedRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts merged rows into buffers, one a shape: values of a row with one stamp are one fragment.
 * Rows that all have the same fields, each row under one stamp, are copied column by column. Rows
 * of very many shapes are cut into {@link LaneGroups}.
 */
final class FragmentSorter {
    /** Of all buffers: there is one for each shape that the file has got. */
    private static final long HEAP_BYTES_MAX = 16 << 20;

    /**
     * Of a measurement; beyond it a few rows get no new shape, but a block for each field. The
     * shapes of a file stay on the heap while it is open.
     */
    private static final int SHAPES_MAX = 1_024;

    private final int rowsPerBlock;
    private final StampNumbers stamps;
    private final Map<Shape, ShapeBuffer> buffers = new HashMap<>();
    private final Map<Shape, Integer> shapeNumbers = new HashMap<>();
    private final List<ShapeBuffer> filled =
            new ArrayList<>(); // one may stand there again after each of its blocks
    private final Map<LaneSet, ShapeBuffer> byLanes = new HashMap<>();
    private final LaneSet picked = new LaneSet();
    private Shape.Column[] lanes;
    private MergedRows rows;
    private int row;
    private ShapeBuffer uniform;
    private int[] uniformStamps;
    private List<LaneSet> groups; // null unless the piece is cut into them
    private int group;
    private int[] done = new int[8]; // stamps of the row's fragments that are written
    private int doneCount;
    private Shape askedShape; // last time
    private ShapeBuffer askedBuffer;
    private long heapBytes;
    private int shapesBefore; // the measurement

    FragmentSorter(int rowsPerBlock, StampNumbers stamps) {
        this.rowsPerBlock = rowsPerBlock;
        this.stamps = stamps;
    }

    /** Takes a piece to be sorted by {@link #fill}. */
    void start(MergedRows piece) {
        if (!Arrays.equals(piece.lanes(), lanes)) {
            byLanes.clear();
        }
        lanes = piece.lanes();
        rows = piece;
        row = 0;
        doneCount = 0;
        boolean alike = pickUniform();
        if (isCrowded() && LaneGroups.isShort(piece) && !(alike && isPickedKnown())) {
            uniform = null;
            groups = LaneGroups.apart(piece);
        } else {
            uniform = alike ? bufferOf(picked) : null;
            groups = !alike && LaneGroups.areNeeded(piece) ? LaneGroups.of(piece) : null;
        }
        group = 0;
    }

    /** The series that follow are of another measurement. */
    void startMeasurement() {
        shapesBefore = shapeNumbers.size();
    }

    /** Whether a block of that shape keeps the file's shapes within their bound. */
    boolean admits(Shape shape) {
        return !isCrowded() || shapeNumbers.containsKey(shape);
    }

    /** Valid until {@link #makeRoom}. */
    ShapeBuffer buffer(Shape shape) {
        if (shape != askedShape) {
            askedBuffer = buffers.computeIfAbsent(shape, this::newBuffer);
            askedShape = shape;
        }
        return askedBuffer;
    }

    private boolean isCrowded() {
        return shapeNumbers.size() - shapesBefore > SHAPES_MAX;
    }

    private boolean isPickedKnown() {
        return byLanes.containsKey(picked) || shapeNumbers.containsKey(shapeOf(picked));
    }

    /**
     * Picks the lanes that have values; false unless all rows have all of them, under one stamp.
     */
    private boolean pickUniform() {
        picked.clear();
        uniformStamps = null;
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            int present = rows.present(lane);
            if (present == 0) {
                continue;
            }
            int[] stampOf = rows.stampOf(lane);
            if (present != rows.size()
                    || uniformStamps != null && !equal(uniformStamps, stampOf, rows.size())) {
                return false;
            }
            if (uniformStamps == null) {
                uniformStamps = stampOf;
            }
            picked.add(lane);
        }
        return true;
    }

    private static boolean equal(int[] a, int[] b, int size) {
        return Arrays.equals(a, 0, size, b, 0, size);
    }

    private ShapeBuffer bufferOf(LaneSet some) {
        ShapeBuffer known = byLanes.get(some);
        if (known == null) {
            known = buffer(shapeOf(some));
            byLanes.put(some.copy(), known);
        }
        return known;
    }

    private Shape shapeOf(LaneSet some) {
        Shape.Column[] columns = new Shape.Column[some.size()];
        Arrays.setAll(columns, column -> lanes[some.get(column)]);
        return Shape.of(columns);
    }

    private ShapeBuffer newBuffer(Shape shape) {
        shapeNumbers.putIfAbsent(shape, shapeNumbers.size());
        ShapeBuffer buffer = new ShapeBuffer(shape, shapeNumbers.get(shape), rowsPerBlock);
        heapBytes += buffer.heapBytes();
        return buffer;
    }

    /** To be called before rows are put into a buffer. */
    void reserve(ShapeBuffer buffer, int more) {
        if (buffer.size == 0) {
            filled.add(buffer);
        }
        heapBytes -= buffer.heapBytes();
        buffer.reserve(more);
        heapBytes += buffer.heapBytes();
    }

    /** Goes on until a buffer is full, which the caller empties, or the piece is done: null. */
    ShapeBuffer fill() {
        if (uniform != null) {
            return fillUniform();
        }
        return groups != null ? fillGroups() : fillRows();
    }

    private ShapeBuffer fillGroups() {
        for (; group < groups.size(); group++, row = 0) {
            LaneSet some = groups.get(group);
            ShapeBuffer to = bufferOf(some);
            int[] stampOf = rows.stampOf(some.get(0));
            for (; row < rows.size(); row++) {
                if (stampOf[row] >= 0) {
                    if (to.isFull()) {
                        return to;
                    }
                    addFragment(to, some, stampOf[row]);
                }
            }
        }
        return null;
    }

    private ShapeBuffer fillUniform() {
        if (uniform.isFull()) {
            return uniform;
        }
        int count = Math.min(uniform.room(), rows.size() - row);
        if (count > 0) {
            copy(count);
            row += count;
        }
        return uniform.isFull() ? uniform : null;
    }

    private void copy(int count) {
        reserve(uniform, count);
        int to = uniform.size;
        System.arraycopy(rows.times(), row, uniform.times, to, count);
        for (int i = 0; i < count; i++) {
            int stamp = uniformStamps[row + i];
            uniform.stamps[to + i] = stamps.of(rows.stamps().hlc(stamp), rows.stamps().rest(stamp));
        }
        for (int column = 0; column < picked.size(); column++) {
            int lane = picked.get(column);
            if (uniform.texts[column] == null) {
                System.arraycopy(rows.bits(lane), row, uniform.columns[column], to, count);
            } else {
                for (int i = 0; i < count; i++) {
                    uniform.text(column, to + i, rows.text(rows.bits(lane)[row + i]));
                }
            }
        }
        uniform.size += count;
    }

    private ShapeBuffer fillRows() {
        while (row < rows.size()) {
            ShapeBuffer full = addRow();
            if (full != null) {
                return full;
            }
            doneCount = 0;
            row++;
        }
        return null;
    }

    /** Adds the fragments of a row; stops before one whose buffer is full. */
    private ShapeBuffer addRow() {
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            int stamp = rows.stampOf(lane)[row];
            if (stamp < 0 || isDone(stamp)) {
                continue;
            }
            picked.clear();
            for (int j = i; j < rows.filledCount(); j++) {
                int other = rows.filledLane(j);
                if (rows.stampOf(other)[row] >= 0 && sameStamp(rows.stampOf(other)[row], stamp)) {
                    picked.add(other);
                }
            }
            ShapeBuffer to = bufferOf(picked);
            if (to.isFull()) {
                return to;
            }
            addFragment(to, picked, stamp);
            markDone(stamp);
        }
        return null;
    }

    private boolean sameStamp(int a, int b) {
        return LaneGroups.same(rows.stamps(), a, b);
    }

    private boolean isDone(int stamp) {
        for (int i = 0; i < doneCount; i++) {
            if (sameStamp(done[i], stamp)) {
                return true;
            }
        }
        return false;
    }

    private void markDone(int stamp) {
        if (doneCount == done.length) {
            done = Arrays.copyOf(done, 2 * doneCount);
        }
        done[doneCount++] = stamp;
    }

    private void addFragment(ShapeBuffer to, LaneSet some, int stamp) {
        reserve(to, 1);
        int at = to.size++;
        to.times[at] = rows.time(row);
        to.stamps[at] = stamps.of(rows.stamps().hlc(stamp), rows.stamps().rest(stamp));
        for (int column = 0; column < some.size(); column++) {
            long bits = rows.bits(some.get(column))[row];
            if (to.texts[column] == null) {
                to.columns[column][at] = bits;
            } else {
                to.text(column, at, rows.text(bits));
            }
        }
    }

    /**
     * Between pieces: drops empty buffers where all take too much.
     *
     * @return whether the others are to be written, although they are not full
     */
    boolean makeRoom() {
        if (heapBytes <= HEAP_BYTES_MAX) {
            return false;
        }
        askedShape = null;
        byLanes.clear();
        buffers.values().removeIf(buffer -> buffer.size == 0);
        heapBytes = Each.sum(buffers.values(), ShapeBuffer::heapBytes);
        return heapBytes > HEAP_BYTES_MAX / 2;
    }

    /** The buffers that have rows, and perhaps others; the caller empties them and the list. */
    List<ShapeBuffer> filled() {
        return filled;
    }
}
