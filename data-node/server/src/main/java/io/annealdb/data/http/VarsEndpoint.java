package io.annealdb.data.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Suppliers;
import io.annealdb.data.monitor.Statistic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * {@code /debug/vars}: what SHOW STATS tells, as the JSON in which Telegraf's input for InfluxDB
 * looks for it.
 */
final class VarsEndpoint implements Endpoint {
    private final Supplier<List<Statistic>> statistics;

    /** Made when first needed: it loads hundreds of classes. */
    private final Supplier<ObjectMapper> json = Suppliers.memoize(() -> new ObjectMapper());

    VarsEndpoint(Supplier<List<Statistic>> statistics) {
        this.statistics = statistics;
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        Map<String, Object> all = new TreeMap<>();
        for (Statistic each : statistics.get()) {
            List<String> key = new ArrayList<>(each.tags().values());
            key.add(0, each.name());
            all.put(
                    String.join(":", key),
                    Map.of("name", each.name(), "tags", each.tags(), "values", each.values()));
            if (each.name().equals("runtime")) {
                all.put("memstats", each.values()); // InfluxDB tells of its memory twice
            }
        }
        exchange.reply(200, "application/json", json.get().writeValueAsString(all) + "\n");
    }
}
