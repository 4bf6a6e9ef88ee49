package io.annealdb.data.write;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.MissedWrites;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.testing.ScriptedPeers;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** A coordinator, node 9, that owns nothing itself, and owners 1, 2, 3 that a test scripts. */
final class WriteScene {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** What was kept for an owner. */
    record KeptWrite(int owner, int rows, boolean acknowledgement) {}

    final StepScheduler time = new StepScheduler(Instant.ofEpochSecond(1000));
    final ScriptedPeers peers = new ScriptedPeers();
    final List<KeptWrite> kept = new ArrayList<>();
    final List<KeptWrite> owed = new ArrayList<>();
    int refusals;
    MissedWrites.Kept keptAs = MissedWrites.Kept.HINT;

    /** Nodes whose hint queue is full. */
    List<Integer> queueFull = List.of();

    Runnable beforeKeeping = () -> {};
    boolean diskFails;
    boolean clockFails;
    Runnable whileStamping = () -> {};
    ReplicaReply ownReply = ReplicaReply.Stored.ALL;

    /** What happens while the coordinator passes a clock. */
    Runnable whilePassing = () -> {};

    long clock = 100;
    private int filling;

    WriteScene filling(int node) {
        filling = node;
        return this;
    }

    /** Whether the disk of a coordinator that is an owner hangs. */
    boolean diskHangs;

    boolean ownPending;

    final PeerHealth health = new PeerHealth(new MetricRegistry());
    final Set<NodeId> backUnnoticed = new HashSet<>();

    void countsAsAway(int node) {
        health.failed(new PeerException(new NodeId(node), Kind.UNREACHABLE, "is away"));
    }

    private CompletableFuture<Void> look(NodeId node) {
        if (backUnnoticed.contains(node)) {
            health.answered(node);
        }
        return CompletableFuture.completedFuture(null);
    }

    private final Stamper stamper =
            new Stamper() {
                @Override
                public Stamp next() {
                    whileStamping.run();
                    if (clockFails) {
                        throw new UncheckedIOException(new IOException("disk full"));
                    }
                    return new Stamp(++clock, 9, 1);
                }

                @Override
                public long close() {
                    return clock;
                }

                @Override
                public void follow(long heard) {
                    clock = Math.max(clock, heard);
                }

                @Override
                public void pass(long heard) {
                    whilePassing.run();
                    follow(heard);
                }

                @Override
                public void refused() {
                    refusals++;
                }
            };

    final UnderWay underWay = new UnderWay(stamper);

    private final MissedWrites missed =
            new MissedWrites() {
                @Override
                public Kept keep(NodeId owner, ShardWrite write, boolean acknowledgement)
                        throws IOException {
                    if (diskFails) {
                        throw new IOException("disk full");
                    }
                    beforeKeeping.run();
                    kept.add(new KeptWrite(owner.value(), write.rows().size(), acknowledgement));
                    return queueFull.contains(owner.value()) ? Kept.DEBT : keptAs;
                }

                @Override
                public void owe(NodeId owner, ShardWrite write) throws IOException {
                    if (diskFails) {
                        throw new IOException("disk full");
                    }
                    beforeKeeping.run();
                    owed.add(new KeptWrite(owner.value(), write.rows().size(), false));
                }

                @Override
                public void oweSoon(NodeId owner, ShardWrite write) {
                    owed.add(new KeptWrite(owner.value(), write.rows().size(), false));
                }

                @Override
                public Kept keep(NodeId node, ShardDelete delete) {
                    beforeKeeping.run();
                    return keptAs;
                }

                @Override
                public List<Kept> keepForShards(NodeId node, List<ShardDelete> deletes) {
                    return deletes.stream().map(delete -> keep(node, delete)).toList();
                }

                @Override
                public boolean keepUnassigned(long databaseId, String policy, Rows rows) {
                    return false;
                }
            };

    /** What meta says when somebody asks for the owners of now; null: no change. */
    ShardInfo moved;

    private final ClusterView cluster =
            new ClusterView() {
                @Override
                public ClusterImage image() {
                    return ClusterImage.EMPTY;
                }

                @Override
                public ClusterImage linearizable() {
                    return ClusterImage.EMPTY;
                }

                @Override
                public Optional<DatabaseInfo> database(String name) {
                    return Optional.empty();
                }

                @Override
                public Optional<ShardInfo> ownersAfter(ShardInfo known) {
                    return Optional.ofNullable(moved)
                            .filter(now -> now.ownerEpoch() > known.ownerEpoch());
                }
            };

    /** The shard is on these nodes by now; the writer does not know it. */
    void movedTo(int... nodes) {
        moved = shard(2, nodes);
    }

    ShardInfo shard(long epoch, int... nodes) {
        List<Owner> owners =
                IntStream.of(nodes)
                        .mapToObj(node ->
                                new Owner(
                                        new NodeId(node),
                                        node == filling && epoch == 1
                                                ? OwnerState.FILLING
                                                : OwnerState.SERVING))
                        .toList();
        GridGeometry grid = new GridGeometry(new TimeRange(0, 1000), new HashKey(1, 2));
        return new ShardInfo(new ShardId(7), owners, grid, epoch);
    }

    /** What waits for the coordinator's own disk, if it is an owner; a test runs it. */
    final List<Runnable> ownDisk = new ArrayList<>();

    private int self = 9;

    /** The coordinator is an owner itself, and stores what it is sent. */
    WriteScene coordinatedBy(int owner) {
        self = owner;
        return this;
    }

    /** What happens while the coordinator stores rows itself. */
    Runnable whileStoring = () -> {};

    private ReplicaStore storing() {
        return new ReplicaStore() {
            @Override
            public ReplicaReply write(ShardWrite write) {
                whileStoring.run();
                return ownReply;
            }

            @Override
            public ReplicaReply delete(ShardDelete delete) {
                return ReplicaReply.Stored.ALL;
            }
        };
    }

    WriteMeans means() {
        OwnerLink link =
                new OwnerLink(
                        new NodeId(self),
                        storing(),
                        peers,
                        health,
                        () -> diskHangs,
                        shard -> ownPending,
                        this::look,
                        new PendingCalls(100, Long.MAX_VALUE),
                        ownDisk::add);
        return new WriteMeans(
                cluster,
                link,
                stamper,
                underWay,
                missed,
                time,
                TIMEOUT,
                WriteCounters.in(new MetricRegistry(), InstantSource.system()));
    }

    CompletableFuture<Result> write(Consistency level, Rows rows) {
        Stamp stamp = underWay.begin();
        CompletableFuture<Result> result =
                new ShardFanOut(means(), shard(1, 1, 2, 3), 1, rows, level).start(stamp);
        underWay.over(stamp);
        return result;
    }

    /** As the writer does it with rows that are too many for a message. */
    CompletableFuture<Result> writeInPieces(Rows rows) {
        Stamp stamp = underWay.begin();
        CompletableFuture<Result> result =
                new PieceByPiece(means(), shard(1, 1, 2, 3), 1, rows, Consistency.ALL).start(stamp);
        underWay.over(stamp);
        return result;
    }

    /** Whether no stamp is under way any more. */
    boolean allIsOver() {
        return underWay.closed() == clock;
    }

    static Rows rows(int count) {
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < count; i++) {
            rows.add(
                    SeriesKey.of("m", Map.of()),
                    i,
                    Stamp.NONE,
                    Map.of("v", new FieldValue.FloatValue(i)));
        }
        return rows.build();
    }
}
