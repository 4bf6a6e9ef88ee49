package io.annealdb.data.query;

import io.annealdb.points.Each;
import io.annealdb.points.ShardContent;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.KnownNames;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Measures what a statement reads of each shard, and changes nothing in how it reads them: every
 * method goes on to the catalog that the statement would use. For one statement.
 */
final class MeasuredCatalog implements ShardCatalog {
    private final ShardCatalog catalog;
    private final InstantSource clock;
    private final Map<ShardSource, MeasuredShard> measured = new LinkedHashMap<>();

    MeasuredCatalog(ShardCatalog catalog, InstantSource clock) {
        this.catalog = catalog;
        this.clock = clock;
    }

    /** In the order in which they were opened. */
    List<MeasuredShard> shards() {
        return List.copyOf(measured.values());
    }

    @Override
    public List<ShardSource> open(
            String database, String retentionPolicy, long minTime, long maxTime) {
        return Each.map(catalog.open(database, retentionPolicy, minTime, maxTime), this::measure);
    }

    private ShardSource measure(ShardSource shard) {
        return measured.computeIfAbsent(
                shard, first -> new MeasuredShard((FailoverShardSource) shard, clock));
    }

    /** Shards that are asked together each get the time since the answer before theirs. */
    @Override
    public void ask(List<Inquiry<?>> inquiries) {
        AtomicReference<Instant> since = new AtomicReference<>(clock.instant());
        catalog.ask(Each.map(inquiries, inquiry -> measure(inquiry, since)));
    }

    private <A> Inquiry<A> measure(Inquiry<A> inquiry, AtomicReference<Instant> since) {
        return new Inquiry<>(
                sources(inquiry.shards()),
                inquiry.question(),
                (source, answer) -> {
                    MeasuredShard shard = measured.get(source);
                    shard.answered(answer, Duration.between(since.get(), clock.instant()));
                    inquiry.each().accept(shard, answer);
                    since.set(clock.instant());
                });
    }

    @Override
    public Prefetch prefetch(List<ShardSource> inOrder, TotalsQuestion question) {
        return catalog.prefetch(sources(inOrder), question);
    }

    @Override
    public Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
        return catalog.prefetch(sources(inOrder), scan);
    }

    @Override
    public Optional<KnownNames> knownNames() {
        return catalog.knownNames();
    }

    @Override
    public boolean areOnOneNode(List<ShardSource> shards) {
        return catalog.areOnOneNode(sources(shards));
    }

    @Override
    public boolean isElsewhere(ShardSource shard) {
        return catalog.isElsewhere(source(shard));
    }

    private static List<ShardSource> sources(List<ShardSource> shards) {
        return Each.map(shards, MeasuredCatalog::source);
    }

    private static ShardSource source(ShardSource shard) {
        return ((MeasuredShard) shard).source();
    }
}
