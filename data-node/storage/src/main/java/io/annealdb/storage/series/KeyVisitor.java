package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import java.util.function.ObjIntConsumer;

/** Is notified of series. */
public interface KeyVisitor {
    /**
     * @return false if no key above this one is wanted; some may come all the same
     */
    boolean series(SeriesKey key, int number);

    /** One that wants all. */
    static KeyVisitor ofAll(ObjIntConsumer<SeriesKey> each) {
        return (key, number) -> {
            each.accept(key, number);
            return true;
        };
    }
}
