package io.annealdb.data.subscriber;

import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;

/**
 * What became of the copies, over all subscriptions of the node.
 *
 * @param written points that a destination took, counted for each
 * @param failed writes that a destination did not take
 * @param dropped writes that found no room in a queue
 * @param skipped points of series that line protocol cannot express
 */
record ForwardingCounters(Meter written, Meter failed, Meter dropped, Meter skipped) {
    static ForwardingCounters in(MetricRegistry metrics) {
        return new ForwardingCounters(
                metrics.meter("subscriber.points.written"),
                metrics.meter("subscriber.writes.failed"),
                metrics.meter("subscriber.writes.dropped"),
                metrics.meter("subscriber.points.skipped"));
    }
}
