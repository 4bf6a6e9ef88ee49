package io.annealdb.data.query;

import io.annealdb.query.QueryLimits;
import java.time.Duration;

/**
 * What queries may cost.
 *
 * @param timeout after which a query ends with an error; zero for never
 * @param concurrentMax queries that run at once; 0 for any number
 * @param slowAfter a query that runs longer is logged; zero for never
 * @param bufferBytes what a query holds before it goes on in parts or on disk; 0 for as much as the
 *     heap allows
 */
public record QuerySettings(
        QueryLimits limits,
        Duration timeout,
        int concurrentMax,
        Duration slowAfter,
        long bufferBytes) {
    public static final QuerySettings UNBOUNDED =
            new QuerySettings(QueryLimits.NONE, Duration.ZERO, 0, Duration.ZERO, 0);

    public QuerySettings {
        if (timeout.isNegative() || slowAfter.isNegative() || concurrentMax < 0) {
            throw new IllegalArgumentException(
                    "negative: timeout="
                            + timeout
                            + ", concurrentMax="
                            + concurrentMax
                            + ", slowAfter="
                            + slowAfter);
        }
    }
}
