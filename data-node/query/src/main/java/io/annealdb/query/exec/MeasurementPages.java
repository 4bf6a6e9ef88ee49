package io.annealdb.query.exec;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.MeasurementPage;
import io.annealdb.points.MeasurementRange;
import io.annealdb.query.QueryContext;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The tags or fields of each measurement, by name. There may be more than the heap has room for, so
 * shards are asked page by page. For one thread.
 */
public final class MeasurementPages<V> extends AbstractIterator<Map.Entry<String, V>> {
    /** Heap of a measurement with as many tags or fields as a page has for each. */
    private static final int MEASUREMENT_BYTES = 2 << 10;

    /** A node's part of a page has to fit into a message. */
    private static final int MEASUREMENTS_MAX = 1 << 15;

    private final Function<MeasurementRange, MeasurementPage<V>> empty;
    private final Consumer<MeasurementPage<V>> fill;
    private Iterator<Map.Entry<String, V>> entries;
    private Optional<MeasurementRange> following;

    /**
     * Reads the first page.
     *
     * @param fill asks shards about the range of a page, and adds their answers
     */
    public MeasurementPages(
            QueryContext context,
            Function<MeasurementRange, MeasurementPage<V>> empty,
            Consumer<MeasurementPage<V>> fill) {
        this.empty = empty;
        this.fill = fill;
        long fitting = context.room().share() / MEASUREMENT_BYTES;
        read(new MeasurementRange(null, (int) Math.max(1, Math.min(MEASUREMENTS_MAX, fitting))));
    }

    private void read(MeasurementRange range) {
        entries = null; // garbage from here on
        MeasurementPage<V> page = empty.apply(range);
        fill.accept(page);
        entries = page.entries().iterator();
        following = page.next();
    }

    @Override
    protected Map.Entry<String, V> computeNext() {
        if (!entries.hasNext()) {
            following.ifPresent(this::read);
        }
        return entries.hasNext() ? entries.next() : endOfData();
    }
}
