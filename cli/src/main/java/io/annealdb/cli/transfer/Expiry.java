package io.annealdb.cli.transfer;

import io.annealdb.image.ClusterImage;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.transfer.lines.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which days are older than their policy keeps points. */
final class Expiry {
    private static final long MILLI = 1_000_000;

    private final Map<String, Long> durations = new HashMap<>();
    private final long nowMillis;

    /** By the policies of a source. */
    Expiry(Optional<InfluxMetaData> meta, long nowMillis) {
        this.nowMillis = nowMillis;
        for (var database : meta.map(InfluxMetaData::getDatabasesList).orElse(List.of())) {
            for (var policy : database.getRetentionPoliciesList()) {
                durations.put(database.getName() + "." + policy.getName(), policy.getDuration());
            }
        }
    }

    /** By the policies of the cluster. */
    Expiry(ClusterImage image, long nowMillis) {
        this.nowMillis = nowMillis;
        for (var database : image.databases()) {
            for (var policy : database.policies()) {
                durations.put(database.name() + "." + policy.name(), policy.duration());
            }
            database.policy("")
                    .ifPresent(usual -> durations.put(database.name() + ".", usual.duration()));
        }
    }

    /** Whether a day, by its number, begins before the oldest point that its policy takes. */
    boolean touches(Tally.Name name, long day) {
        long duration = durations.getOrDefault(name.database() + "." + name.policy(), 0L);
        return duration != 0 && day <= Math.floorDiv(nowMillis * MILLI - duration, Tally.DAY);
    }

    /** Says how many days of a measurement will not be taken; empty if all will. */
    Optional<String> note(Tally.Measurement measurement) {
        Tally.Name name = measurement.name();
        String policy = name.database() + "." + name.policy();
        long duration = durations.getOrDefault(policy, 0L);
        long firstDay = Math.floorDiv(nowMillis * MILLI - duration, Tally.DAY);
        int expired = duration == 0 ? 0 : measurement.days().headMap(firstDay).size();
        return expired == 0
                ? Optional.empty()
                : Optional.of(
                        expired
                                + " days of "
                                + policy
                                + "."
                                + name.measurement()
                                + " are older than their policy keeps points");
    }
}
