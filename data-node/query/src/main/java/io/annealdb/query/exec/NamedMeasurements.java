package io.annealdb.query.exec;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.codec.PredicateCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/** Names many measurements in one question to a node. */
public final class NamedMeasurements {
    /**
     * Of the names in one question. Nodes of earlier releases take no longer predicate than twice
     * that, and the condition needs room too.
     */
    public static final int BYTES_MAX = PredicateCodec.BYTES_MAX / 2;

    private NamedMeasurements() {}

    /** Their series, in as few predicates as can be sent. */
    public static List<SeriesPredicate> predicates(Collection<String> names) {
        List<SeriesPredicate> predicates = new ArrayList<>();
        for (Iterator<String> left = names.iterator(); left.hasNext(); ) {
            List<SeriesPredicate> some = new ArrayList<>();
            for (long bytes = 0; bytes < BYTES_MAX && left.hasNext(); ) {
                String name = left.next();
                some.add(new SeriesPredicate.MeasurementIs(name));
                bytes += bytes(name);
            }
            predicates.add(some.size() == 1 ? some.get(0) : new SeriesPredicate.Any(some));
        }
        return predicates;
    }

    /** What a name takes in a predicate, at most. */
    public static int bytes(String name) {
        return name.getBytes(StandardCharsets.UTF_8).length + Integer.BYTES;
    }
}
