package io.annealdb.query.exec;

import com.google.common.collect.Iterators;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The tags of a group, to be gone through in order. {@code GROUP BY *} gives each group the tags of
 * all measurements, hundreds perhaps and nearly all empty: so it has no entries of its own. Values
 * are decoded each time they are gone through.
 */
final class GroupTags extends AbstractMap<String, String> {
    private final List<String> names;
    private final GroupKey group;

    GroupTags(List<String> names, GroupKey group) {
        this.names = names;
        this.group = group;
    }

    @Override
    public int size() {
        return names.size();
    }

    @Override
    public void forEach(BiConsumer<? super String, ? super String> action) {
        List<String> values = group.tagValues();
        for (int i = 0; i < names.size(); i++) {
            action.accept(names.get(i), values.get(i));
        }
    }

    @Override
    public Set<Map.Entry<String, String>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<String, String>> iterator() {
                Iterator<String> each = group.tagValues().iterator();
                return Iterators.transform(names.iterator(), name -> Map.entry(name, each.next()));
            }

            @Override
            public int size() {
                return names.size();
            }
        };
    }
}
