package io.annealdb.data.monitor;

import io.annealdb.query.ResultSeries;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** SHOW STATS and SHOW DIAGNOSTICS: of the node that is asked, as in InfluxDB. */
public record MonitorTables(
        Supplier<List<Statistic>> statistics, Supplier<List<Statistic>> diagnostics) {

    /**
     * @param module null for all
     */
    public List<ResultSeries> statistics(String module) {
        return tables(statistics.get(), module);
    }

    /**
     * @param module null for all
     */
    public List<ResultSeries> diagnostics(String module) {
        return tables(diagnostics.get(), module);
    }

    private static List<ResultSeries> tables(List<Statistic> all, String module) {
        return all.stream()
                .filter(each -> module == null || each.name().equals(module))
                .map(each ->
                        new ResultSeries(
                                each.name(),
                                each.tags(),
                                List.copyOf(each.values().keySet()),
                                false,
                                Collections.singletonList(each.values().values().toArray())
                                        .iterator()))
                .toList();
    }
}
