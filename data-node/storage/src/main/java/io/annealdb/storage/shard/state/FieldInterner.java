package io.annealdb.storage.shard.state;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import io.annealdb.points.FieldType;
import java.util.Map;
import java.util.Set;

/**
 * Lets the shards of a database share the names and fields of its measurements, which are mostly
 * the same week after week. What no shard has any more is garbage. For any thread.
 */
public final class FieldInterner {
    private final Interner<String> names = Interners.newWeakInterner();
    private final Interner<Map<String, Set<FieldType>>> fields = Interners.newWeakInterner();

    String measurement(String name) {
        return names.intern(name);
    }

    /**
     * In the same order, and hashed: each write looks up all its fields under the shard's lock.
     *
     * @param sorted its sets are not to be changed from here on
     */
    Map<String, Set<FieldType>> fields(Map<String, Set<FieldType>> sorted) {
        return fields.intern(ImmutableMap.copyOf(sorted));
    }
}
