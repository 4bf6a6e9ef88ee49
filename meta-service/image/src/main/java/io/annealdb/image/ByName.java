package io.annealdb.image;

import io.annealdb.points.Each;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds an element of an image's list by its name, as each request does. Most images are replaced
 * before anybody asks, so a table is made only of a long list that is asked often. Any thread may
 * use it: a race makes the table twice.
 */
final class ByName<T> {
    private static final int SCANNED_MAX = 16;
    private static final int SCANS_MAX = 8;

    private final List<T> all;
    private final Function<T, String> nameOf;
    private volatile Map<String, T> table;
    private int scans;

    ByName(List<T> all, Function<T, String> nameOf) {
        this.all = all;
        this.nameOf = nameOf;
    }

    Optional<T> find(String name) {
        Map<String, T> known = table;
        if (known == null) {
            if (all.size() <= SCANNED_MAX || scans++ < SCANS_MAX) {
                return Each.first(all, each -> nameOf.apply(each).equals(name));
            }
            known = new HashMap<>();
            for (T each : all) {
                known.putIfAbsent(nameOf.apply(each), each);
            }
            table = known;
        }
        return Optional.ofNullable(known.get(name));
    }
}
