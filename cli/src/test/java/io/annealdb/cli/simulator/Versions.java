package io.annealdb.cli.simulator;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Every value that one copy of a shard shows, with the stamp under which it stands. */
record Versions(Map<Value, Stamp> stamps) {
    /** A point, as repair counts it. */
    record Row(SeriesKey series, long time) {}

    /** A field of it; all types of a field stand apart. */
    record Value(Row row, String field, FieldType type) {}

    static Versions of(SimulatedNode node, ShardId id) {
        Optional<Shard> shard = node.life().engine.shard(id);
        Map<Value, Stamp> stamps = new HashMap<>();
        if (shard.isPresent()) {
            try (ShardView view = shard.get().view()) {
                for (SeriesKey series : view.series(new SeriesPredicate.Every())) {
                    add(
                            view.versions(
                                    series,
                                    Long.MIN_VALUE,
                                    Long.MAX_VALUE,
                                    Integer.MAX_VALUE,
                                    Long.MAX_VALUE),
                            stamps);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new Versions(stamps);
    }

    private static void add(Rows rows, Map<Value, Stamp> stamps) {
        for (int row = 0; row < rows.size(); row++) {
            Row point = new Row(rows.series(row), rows.time(row));
            Shape shape = rows.shape(row);
            for (int column = 0; column < shape.size(); column++) {
                stamps.put(
                        new Value(point, shape.name(column), shape.type(column)), rows.stamp(row));
            }
        }
    }

    /** The values that another copy lacks, or holds under a lower stamp. */
    Set<Value> lackedBy(Versions other) {
        Set<Value> lacked = new HashSet<>();
        stamps.forEach((value, stamp) -> {
            Stamp there = other.stamps.getOrDefault(value, Stamp.NONE);
            if (there.compareTo(stamp) < 0) {
                lacked.add(value);
            }
        });
        return lacked;
    }
}
