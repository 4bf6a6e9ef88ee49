package io.annealdb.data.query;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TimeRange;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.function.Supplier;

/** A shard as it is, that notes how much is read of it and how long that takes. */
final class MeasuredShard implements ShardSource {
    private final FailoverShardSource shard;
    private final InstantSource clock;
    private long scans;
    private long totals;
    private long rows;
    private Duration time = Duration.ZERO;

    MeasuredShard(FailoverShardSource shard, InstantSource clock) {
        this.shard = shard;
        this.clock = clock;
    }

    FailoverShardSource source() {
        return shard;
    }

    long scans() {
        return scans;
    }

    /** How often the shard's owner has aggregated by itself. */
    long totals() {
        return totals;
    }

    long rows() {
        return rows;
    }

    /** Waiting for another node included. */
    Duration time() {
        return time;
    }

    private <T> T timed(Supplier<T> reading) {
        Instant start = clock.instant();
        try {
            return reading.get();
        } finally {
            time = time.plus(Duration.between(start, clock.instant()));
        }
    }

    @Override
    public long shard() {
        return shard.shard();
    }

    @Override
    public TimeRange times() {
        return shard.times();
    }

    @Override
    public <A> A ask(Question<A> question) {
        totals += question instanceof Question.Totals ? 1 : 0;
        A answer = timed(() -> shard.ask(question));
        if (answer instanceof Question.PlannedRows planned && planned.rows().isPresent()) {
            scans++;
            planned.rows().get().forEach(run -> rows += run.size());
        }
        return answer;
    }

    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        scans++;
        Iterator<SeriesColumns> runs = timed(() -> shard.scan(scan));
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return timed(runs::hasNext);
            }

            @Override
            public SeriesColumns next() {
                SeriesColumns run = timed(runs::next);
                rows += run.size();
                return run;
            }
        };
    }

    @Override
    public void close() {
        shard.close();
    }
}
