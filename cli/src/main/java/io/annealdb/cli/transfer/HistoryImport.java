package io.annealdb.cli.transfer;

import io.annealdb.points.Rows;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Brings what lies on disk, a shard after another. */
public final class HistoryImport {
    private static final int BATCH_BYTES = 1 << 20;

    /** So often it is noted which shards are stored. */
    private static final Duration NOTE = Duration.ofSeconds(5);

    /** A shard of this size is noted as soon as it is stored, not after the next one. */
    private static final long LARGE_SHARD_BYTES = 64 << 20;

    /**
     * Shards that were read and sent, and are noted once they are stored.
     *
     * @param mark of the sender, after them
     */
    private record Sent(long mark, Map<Long, Long> shards, TallyFile.End tally) {}

    private final ImportPlan plan;
    private final History source;
    private Set<String> damaged = new LinkedHashSet<>();
    private final Map<Long, Long> read = new TreeMap<>(); // by this run

    public HistoryImport(ImportPlan plan, History source) {
        this.plan = plan;
        this.source = source;
    }

    public ImportReport run() throws IOException {
        List<History.StoredShard> shards =
                source.shards().stream()
                        .filter(shard -> plan.wants(shard.database()))
                        .filter(shard -> plan.wantsPolicy(shard.policy()))
                        .toList();
        ImportProgress progress =
                new ImportProgress(
                        plan.terminal(),
                        shards.stream().mapToLong(History.StoredShard::bytes).sum());
        return plan.dryRun() ? look(shards, progress) : bring(shards, progress);
    }

    private ImportReport look(List<History.StoredShard> shards, ImportProgress progress)
            throws IOException {
        try (TallyFile tally = TallyFile.temporary(plan.state())) {
            for (History.StoredShard shard : shards) {
                read(shard, new NoSink(), tally, progress);
            }
            progress.end();
            List<String> notes = new ArrayList<>();
            Expiry expiry = new Expiry(source.meta(), System.currentTimeMillis());
            tally.sorted().forEach(each -> expiry.note(each).ifPresent(notes::add));
            return Reports.ofDryRun(tally, damaged, notes);
        }
    }

    private ImportReport bring(List<History.StoredShard> shards, ImportProgress progress)
            throws IOException {
        Statements statements = new Statements(plan.nodes());
        Optional<MetadataCopy> metadata =
                source.meta()
                        .map(of ->
                                new MetadataCopy(
                                        of,
                                        plan::wants,
                                        plan.database().isEmpty(),
                                        plan.meta(),
                                        statements,
                                        plan.replication()));
        if (metadata.isPresent()) {
            metadata.get().databases();
        }
        if (!plan.withPoints()) {
            return Reports.ofMetadata(metadata.map(MetadataCopy::notes).orElse(List.of()));
        }
        Set<Long> numbers =
                shards.stream().map(History.StoredShard::number).collect(Collectors.toSet());
        source.meta().ifPresent(of -> GroupCopy.make(of, plan::wants, numbers, plan.meta()));
        try (ImportState state = ImportState.open(plan.state())) {
            for (History.StoredShard shard : shards) {
                state.check(shard.number(), shard.bytes());
            }
            damaged = state.damaged();
            List<String> refused = send(shards, state, progress);
            List<String> notes = new ArrayList<>();
            if (metadata.isPresent()) {
                metadata.get().rest();
                notes.addAll(metadata.get().notes());
            }
            Expiry expiry = new Expiry(plan.meta().image(), System.currentTimeMillis());
            ImportReport report =
                    Reports.of(
                            state.tally(),
                            new Comparison(statements),
                            expiry,
                            damaged,
                            refused,
                            notes);
            state.forget();
            return report;
        }
    }

    /**
     * @return what the cluster has refused
     */
    private List<String> send(
            List<History.StoredShard> shards, ImportState state, ImportProgress progress)
            throws IOException {
        try (LineSender sender =
                new LineSender(
                        plan.http(), plan.nodes(), plan.connections(), plan.bytesPerSecond())) {
            Optional<Sent> sent = Optional.empty();
            long next = System.nanoTime() + NOTE.toNanos();
            Map<Boolean, List<History.StoredShard>> written =
                    shards.stream()
                            .collect(Collectors.partitioningBy(History.StoredShard::isWritten));
            for (History.StoredShard shard : written.get(false)) {
                if (state.isDone(shard.number())) {
                    progress.pass(shard.bytes());
                    continue;
                }
                read(shard, sender, state.tally(), progress);
                read.put(shard.number(), shard.bytes());
                if (shard.bytes() >= LARGE_SHARD_BYTES) {
                    noteAll(sender, state);
                    sent = Optional.empty();
                    continue;
                }
                if (sent.isPresent() && sender.isStored(sent.get().mark)) {
                    note(sent.get(), sender, state);
                    next = System.nanoTime() + NOTE.toNanos();
                    sent = Optional.empty();
                }
                if (sent.isEmpty() && System.nanoTime() > next) {
                    sent = Optional.of(sent(sender, state));
                }
            }
            noteAll(sender, state);
            for (History.StoredShard shard :
                    written.get(true)) { // compared, and never noted as done
                read(shard, sender, state.tally(), progress);
            }
            sender.finish();
            state.noteRefused(sender.refusals());
            return state.refused();
        } finally {
            progress.end();
        }
    }

    /** Waits until all that was read is stored. */
    private void noteAll(LineSender sender, ImportState state) throws IOException {
        Sent all = sent(sender, state);
        sender.finish();
        note(all, sender, state);
    }

    private static void note(Sent stored, LineSender sender, ImportState state) throws IOException {
        state.noteRefused(sender.refusals());
        state.finished(stored.shards, stored.tally);
    }

    /** All that was read. */
    private Sent sent(LineSender sender, ImportState state) throws IOException {
        return new Sent(sender.mark(), Map.copyOf(read), state.tally().flush());
    }

    private void read(
            History.StoredShard shard, PointSink sink, Tally tally, ImportProgress progress)
            throws IOException {
        ReadObserver observer =
                new ReadObserver() {
                    @Override
                    public void damaged(String what) {
                        damaged.add(what);
                    }

                    @Override
                    public void read(long bytes) {
                        progress.read(bytes);
                    }
                };
        shard.read(new Followed(sink, shard.toString(), progress), tally, observer, BATCH_BYTES);
    }

    /** Shows how much has passed. */
    private record Followed(PointSink sink, String shard, ImportProgress progress)
            implements PointSink {
        @Override
        public void take(String database, String policy, LineBuffer lines) throws IOException {
            sink.take(database, policy, lines);
            progress.sent(shard, lines.values());
        }

        @Override
        public void take(String database, String policy, Rows rows) throws IOException {
            sink.take(database, policy, rows);
            progress.sent(shard, rows.valueCount());
        }
    }

    /** For a look that writes nothing. */
    private record NoSink() implements PointSink {
        @Override
        public void take(String database, String policy, LineBuffer lines) {}

        @Override
        public void take(String database, String policy, Rows rows) {}
    }
}
