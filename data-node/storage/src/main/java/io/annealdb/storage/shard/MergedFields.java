package io.annealdb.storage.shard;

import io.annealdb.points.FieldType;
import io.annealdb.storage.shard.read.LocalView;
import io.annealdb.storage.shard.state.Majority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The fields that some measurements have in any of several shards. Shards with equal fields mostly
 * share the map of them, so a shard that adds nothing costs little. For one thread.
 */
final class MergedFields {
    private final List<String> names;

    /** By name: the union so far; null before the first shard. */
    private final List<Map<String, Set<FieldType>>> union;

    /** By name: the fields that were added last. */
    private final Object[] last;

    /**
     * @param names sorted
     */
    MergedFields(List<String> names) {
        this.names = names;
        this.union = new ArrayList<>(Collections.nCopies(names.size(), null));
        this.last = new Object[names.size()];
    }

    void add(LocalView shard) {
        Majority<Map<String, Set<FieldType>>> most = shard.commonFields(names.size()).orElse(null);
        for (int at = 0; at < last.length; at++) {
            String name = names.get(at);
            boolean known =
                    most != null && last[at] == most.value() && !most.exceptions().contains(name);
            if (!known) {
                add(at, shard.fields(name));
            }
        }
    }

    private void add(int at, Map<String, Set<FieldType>> fields) {
        Map<String, Set<FieldType>> before = union.get(at);
        if (before == null || fields != last[at] && !fields.isEmpty()) {
            last[at] = fields;
            union.set(at, before == null ? fields : FieldType.union(before, fields));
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
