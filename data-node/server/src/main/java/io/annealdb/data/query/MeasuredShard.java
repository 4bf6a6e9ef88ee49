package io.annealdb.data.query;

import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TimeRange;
import io.annealdb.query.OpenScan;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.HashSlot;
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
    public HashSlot slot() {
        return shard.slot();
    }

    @Override
    public <A> A ask(Question<A> question) {
        Instant start = clock.instant();
        A answer = shard.ask(question);
        answered(answer, Duration.between(start, clock.instant()));
        return answer;
    }

    /** Counts an answer, whether the shard was asked alone or with others. */
    void answered(Object answer, Duration after) {
        time = time.plus(after);
        if (answer instanceof GroupTotals
                || answer instanceof ColumnQuestion.PlannedTotals sums
                        && sums.totals().isPresent()) {
            totals++;
        } else if (answer instanceof ColumnQuestion.PlannedRows planned
                && planned.rows().isPresent()) {
            scans++;
            planned.rows().get().forEach(run -> rows += run.size());
        }
    }

    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        return measured(timed(() -> shard.scan(scan)));
    }

    @Override
    public Iterator<SeriesColumns> scanSoon(ShardContent.Scan scan) {
        return measured(timed(() -> shard.scanSoon(scan)));
    }

    private OpenScan measured(Iterator<SeriesColumns> runs) {
        scans++;
        return new OpenScan() {
            @Override
            public void abandon() {
                if (runs instanceof OpenScan open) {
                    open.abandon();
                }
            }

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
