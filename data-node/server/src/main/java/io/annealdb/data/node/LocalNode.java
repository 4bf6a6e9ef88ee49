package io.annealdb.data.node;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.gossip.Whisper;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.LocalReads;
import io.annealdb.data.peer.AnsweredPoints;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.CopySession;
import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.data.peer.ImageSpread;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.QueryInfo;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.VerifiedCopy;
import io.annealdb.data.query.QueryRegistry;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.repair.RepairCalls;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PendingWritesReply;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.HopOutcome;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;

/** This node as it is called: hands each call to the part that answers it. */
final class LocalNode implements NodeCalls {
    private final WriteParts writes;
    private final LocalReads reads;
    private final RepairCalls repair;
    private final ImageCache images;
    private final Gossip gossip;
    private final QueryRegistry queries;
    private final NodeReport report;
    private final OwnDisk disk;

    LocalNode(
            WriteParts writes,
            LocalReads reads,
            RepairCalls repair,
            ImageCache images,
            Gossip gossip,
            QueryRegistry queries,
            NodeReport report,
            OwnDisk disk) {
        this.writes = writes;
        this.reads = reads;
        this.repair = repair;
        this.images = images;
        this.gossip = gossip;
        this.queries = queries;
        this.report = report;
        this.disk = disk;
    }

    @Override
    public ReplicaStore copies() {
        return writes.intake;
    }

    @Override
    public HintsWaiting hintsFor(NodeId asking) {
        return writes.queues.waitingFor(asking).with(writes.debts.copies());
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        return reads.scan(shard, scan, asItIs);
    }

    @Override
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        RunningQuery read =
                queries.serve(
                        question.getClass().getSimpleName() + " of shard " + shard + " for a peer");
        Holding counted =
                Holding.of(
                        bytes -> {
                            if (bytes >= 0) {
                                holding.accept(bytes);
                                read.check();
                            }
                            read.room().take(bytes);
                        },
                        read.room()::spill);
        boolean held = false;
        try {
            A answer = reads.ask(shard, question.within(read.room().share()), asItIs, counted);
            Optional<GroupTotals> totals = totals(answer);
            totals.ifPresent(sent -> sent.whenClosed(read::close)); // held until they are sent
            held = totals.isPresent();
            return answer;
        } finally {
            if (!held) {
                read.close();
            }
        }
    }

    @Override
    public <A> Optional<Union<A>> askMerged(
            List<ShardId> shards, NameQuestion<A> question, Runnable progress) {
        String name = question.getClass().getSimpleName();
        try (RunningQuery read = queries.serve(name + " of several shards for a peer")) {
            return reads.askMerged(
                    shards,
                    question.within(read.room().share()),
                    () -> {
                        progress.run();
                        read.check();
                    });
        }
    }

    private static Optional<GroupTotals> totals(Object answer) {
        if (answer instanceof ColumnQuestion.PlannedTotals planned) {
            return planned.totals();
        }
        return answer instanceof GroupTotals totals ? Optional.of(totals) : Optional.empty();
    }

    @Override
    public PinnedFiles files(ShardId shard) {
        return reads.files(shard);
    }

    @Override
    public ShardRoot rootOfWhole(ShardId shard) {
        return reads.rootOfWhole(shard);
    }

    @Override
    public PendingWritesReply pendingWrites() {
        return report.pendingWrites();
    }

    @Override
    public List<OwnerRoot> roots(RootsQuestion question) {
        if (disk.isUnresponsive()) {
            throw new RefusedException(disk.trouble());
        }
        return repair.roots(question);
    }

    @Override
    public RootsQuestion answerable(RootsQuestion question) {
        return disk.isUnresponsive() ? question : repair.answerable(question);
    }

    @Override
    public HopReport runHop(HopTask order, HopMonitor progress) throws IOException {
        return repair.runHop(order, progress);
    }

    @Override
    public HopOutcome dryRun(HopTask order, HopMonitor progress, DifferenceListener listener)
            throws IOException {
        return repair.dryRun(order, progress, listener);
    }

    @Override
    public AnsweredPoints versions(ShardId shard, SortedMap<SeriesKey, long[]> points)
            throws IOException {
        return repair.versions(shard, points);
    }

    @Override
    public VerifiedCopy verify(ShardId shard, BooleanSupplier cancelled) throws IOException {
        return repair.verify(shard, cancelled);
    }

    @Override
    public ResetReport reset(ResetTask order, HopMonitor progress) throws IOException {
        return repair.reset(order, progress);
    }

    @Override
    public void ringEnded(RingEnded ended) {
        repair.ringEnded(ended);
    }

    @Override
    public byte[] ask(NodeId source, String repairId, ShardId shard, byte[] question)
            throws IOException {
        return repair.ask(source, repairId, shard, question);
    }

    @Override
    public PushSession push(String repairId, ShardId shard) {
        return repair.push(repairId, shard);
    }

    @Override
    public List<Long> filesHere(String repairId, ShardId shard, List<PinnedFile> files)
            throws IOException {
        return repair.filesHere(repairId, shard, files);
    }

    @Override
    public CopySession copyShard(String repairId, ShardId shard) {
        return repair.copyShard(repairId, shard);
    }

    @Override
    public Whisper gossip(NodeId from, Whisper whisper) {
        return gossip.heard(from, whisper);
    }

    @Override
    public List<QueryInfo> runningQueries() {
        return queries.running();
    }

    @Override
    public boolean killQuery(long id) {
        return queries.kill(id);
    }

    @Override
    public NodeStatusReply status() {
        return report.status();
    }

    @Override
    public ClusterImage image() {
        return images.image();
    }

    @Override
    public void awaitImage(long version) {
        if (!images.await(version, ImageSpread.TIMEOUT)) {
            throw new RefusedException("has not received version " + version + " of the metadata");
        }
    }
}
