package io.annealdb.storage.shard;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.shard.read.LocalView;
import io.annealdb.storage.shard.state.Majority;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The fields that some measurements have in any of several shards. Shards with equal fields mostly
 * share the map of them, so a shard that adds nothing costs little. For one thread.
 */
final class MergedFields {
    private final List<String> names;
    private final UnaryOperator<Map<String, Set<FieldType>>> narrow;

    /** By name: the union so far; null before the first shard. */
    private final List<Map<String, Set<FieldType>>> union;

    /** By name: whether the union is a copy, which is added to in place. */
    private final BitSet copied = new BitSet();

    /** By name: the fields that were added last. */
    private final Object[] last;

    /**
     * @param names sorted
     * @param narrow picks the fields that are wanted
     */
    MergedFields(List<String> names, UnaryOperator<Map<String, Set<FieldType>>> narrow) {
        this.narrow = narrow;
        this.names = names;
        this.union = new ArrayList<>(Collections.nCopies(names.size(), null));
        this.last = new Object[names.size()];
    }

    /**
     * A shard keeps the fields of a measurement whose series are deleted. Whether one is left is
     * asked only of the measurements that the shard would add to: mostly of none.
     */
    void add(LocalView shard) {
        Majority<Map<String, Set<FieldType>>> most = shard.commonFields(names.size()).orElse(null);
        Object common = most == null ? null : narrow.apply(most.value());
        boolean deletes = shard.hasDeletes();
        List<Integer> adding = new ArrayList<>();
        for (int at = 0; at < last.length; at++) {
            String name = names.get(at);
            if (most != null && last[at] == common && !most.exceptions().contains(name)) {
                continue;
            }
            Map<String, Set<FieldType>> fields = narrow.apply(shard.fields(name));
            if (!deletes || isCovered(at, fields)) {
                add(at, fields);
            } else {
                adding.add(at);
            }
        }
        if (!adding.isEmpty()) {
            addVisible(shard, adding);
        }
    }

    private boolean isCovered(int at, Map<String, Set<FieldType>> fields) {
        Map<String, Set<FieldType>> known = union.get(at);
        if (fields.isEmpty() || fields == last[at]) {
            return true;
        }
        return known != null && FieldType.covers(known, fields);
    }

    private void addVisible(LocalView shard, List<Integer> asked) {
        Set<String> visible =
                shard.measurements(
                        new SeriesPredicate.Any(
                                Each.map(
                                        asked,
                                        at -> new SeriesPredicate.MeasurementIs(names.get(at)))));
        for (int at : asked) {
            if (visible.contains(names.get(at))) {
                add(at, narrow.apply(shard.fields(names.get(at))));
            }
        }
    }

    private void add(int at, Map<String, Set<FieldType>> fields) {
        Map<String, Set<FieldType>> before = union.get(at);
        if (before != null && (fields == last[at] || fields.isEmpty())) {
            return;
        }
        last[at] = fields;
        if (before == null) {
            union.set(at, fields);
        } else if (copied.get(at)) {
            FieldType.addAll(before, fields);
        } else {
            union.set(at, FieldType.union(before, fields));
            copied.set(at, union.get(at) != before);
        }
    }

    /** By name; none without a shard. */
    Iterator<Map.Entry<String, Map<String, Set<FieldType>>>> entries() {
        return IntStream.range(0, names.size())
                .filter(at -> union.get(at) != null)
                .mapToObj(at -> Map.entry(names.get(at), union.get(at)))
                .iterator();
    }
}
