package io.annealdb.query.select;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Source;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.NamedMeasurements;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The measurements that one FROM names; those in the same shards are asked for together. */
final class ListedMeasurements {
    private final OpenShards open;
    private final FieldChoice choice;
    private final Map<List<ShardSource>, Map<String, FoundMeasurement>> found = new HashMap<>();

    /** Asks the shards; sources that are no names are left out. */
    ListedMeasurements(
            List<Source> sources, FieldChoice choice, OpenShards open, QueryContext context) {
        this.open = open;
        this.choice = choice;
        Map<List<ShardSource>, Set<String>> names = new LinkedHashMap<>();
        for (Source source : sources) {
            if (source instanceof Source.Measurement measurement && measurement.name() != null) {
                names.computeIfAbsent(open.of(measurement), shards -> new TreeSet<>())
                        .add(measurement.name());
            }
        }
        names.forEach((shards, some) -> found.put(shards, find(shards, some, context)));
    }

    private Map<String, FoundMeasurement> find(
            List<ShardSource> shards, Set<String> names, QueryContext context) {
        Map<String, FoundMeasurement> byName = new HashMap<>();
        for (SeriesPredicate some : NamedMeasurements.predicates(names)) {
            for (FoundMeasurement each :
                    new MatchingMeasurements(open, shards, some, choice).find(context)) {
                byName.put(each.name(), each);
            }
        }
        return byName;
    }

    /** Empty if no shard has it. */
    Optional<FoundMeasurement> of(Source.Measurement source) {
        return Optional.ofNullable(found.get(open.of(source)).get(source.name()));
    }
}
