package io.annealdb.cli.check;

import com.google.common.collect.Maps;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.HopDifferenceProto;
import io.annealdb.proto.HopProgress;
import io.annealdb.proto.SeriesDifferenceProto;
import io.annealdb.repair.check.ReplicaCheck;
import io.annealdb.repair.check.ShardCheck;
import io.annealdb.repair.check.StandingDifference;
import io.annealdb.repair.compare.HopDifference;
import io.annealdb.repair.compare.HopDifference.SeriesDifference;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.ring.Hop;
import io.annealdb.repair.ring.RingOrder;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares the replicas of shards, changing nothing. While a shard is written to, its owners differ
 * for a moment; so a difference in a shard whose roots are moving counts only if some of its points
 * are missing again one write timeout later ({@link StandingDifference}).
 */
public final class ClusterCheck {
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

    /** In so long a large shard that is in use is likely to be written to. */
    private static final Duration NEXT_WRITE = Duration.ofSeconds(1);

    private final ClusterConnection connection;
    private final ClusterImage image;
    private final CheckedOwners owners;
    private final long listPointsMax;
    private final Map<ShardId, ShardListing> listings = new ConcurrentHashMap<>();

    /** Why a source has had no answer from its successor: that is waited for once. */
    private final Map<Hop, String> outOfReach = new ConcurrentHashMap<>();

    private final ReplicaCheck replicas = new ReplicaCheck(this::compare);
    private boolean summing;

    private ClusterCheck(
            ClusterConnection connection,
            ClusterImage image,
            CheckedOwners owners,
            long listPointsMax) {
        this.owners = owners;
        this.connection = connection;
        this.image = image;
        this.listPointsMax = listPointsMax;
    }

    /** Counts what differs. A copy that a move is still to make is none. */
    public static ClusterCheck counting(ClusterConnection connection, ClusterImage image) {
        return new ClusterCheck(
                connection, image, new CheckedOwners(image, connection::image, false), 0);
    }

    /** The same, and lists the points. */
    public static ClusterCheck listing(ClusterConnection connection, ClusterImage image) {
        return counting(connection, image).listingAnew();
    }

    /** Of all owners that a repair would go through; lists so many points of a shard. */
    public static ClusterCheck beforeRepair(
            ClusterConnection connection, ClusterImage image, long pointsMax) {
        return new ClusterCheck(
                connection, image, new CheckedOwners(image, connection::image, true), pointsMax);
    }

    private ClusterCheck listingAnew() {
        return new ClusterCheck(connection, image, owners, listedMax());
    }

    /** Those whose copies are compared. */
    List<NodeId> owners(ShardPlace place) {
        return owners.of(place);
    }

    /** Of an owner that has refused or not answered: its shard may have moved just now. */
    boolean stillOwns(NodeId node, ShardPlace place) {
        owners.refresh();
        return owners.of(place).contains(node);
    }

    private OwnerRoots roots(List<ShardPlace> places) {
        OwnerRoots roots = OwnerRoots.gather(connection, image, places, owners::of);
        summing |= roots.summing();
        return roots;
    }

    private long listedMax() {
        return listPointsMax == 0 ? ShardListing.POINTS_MAX : listPointsMax;
    }

    /** What the dry runs over a shard have listed so far. */
    public ShardListing listing(ShardId shard) {
        return listings.computeIfAbsent(shard, id -> new ShardListing(listedMax()));
    }

    /**
     * Compares what a check does not and a preview needs: neighbours among the owners that have not
     * lost the shard.
     */
    public void compareWhole(ShardPlace place, Map<NodeId, OwnerRoot> roots)
            throws OwnerUnavailableException {
        listing(id(place)).takeEqual(roots);
        List<NodeId> whole =
                roots.values().stream()
                        .filter(root -> root.health() != ReplicaHealth.MISSING)
                        .map(OwnerRoot::owner)
                        .toList();
        List<Hop> pairs = whole.isEmpty() ? List.of() : RingOrder.of(whole).lap();
        for (Hop pair : pairs) {
            if (!roots.get(pair.from()).root().equals(roots.get(pair.to()).root())
                    && !listing(id(place)).compared(pair)) {
                compare(id(place), pair);
            }
        }
    }

    /** Whether a check has left out copies that their nodes are still summing. */
    public boolean awaitsSums() {
        return summing;
    }

    /** How the copies of each shard compare. */
    public List<ShardCheck> check(List<ShardPlace> places) {
        OwnerRoots roots = roots(places);
        Set<ShardPlace> moving = new LinkedHashSet<>(largeAndMoving(places, roots));
        List<ShardPlace> others = Each.filter(places, place -> !moving.contains(place));
        List<ShardCheck> first =
                SmallShards.map(others, roots, place -> check(place, roots, pair -> true));
        moving.addAll(movedSince(different(others, first), roots));
        Map<ShardId, ShardCheck> checks = new HashMap<>();
        first.forEach(check -> checks.put(check.shard(), check));
        standing(List.copyOf(moving)).forEach(check -> checks.put(check.shard(), check));
        return Each.map(places, place -> checks.get(id(place)));
    }

    /** A comparison of these before their two looks would take long, and only serve a listing. */
    private List<ShardPlace> largeAndMoving(List<ShardPlace> places, OwnerRoots roots) {
        List<ShardPlace> unequal =
                Each.filter(
                        places,
                        place ->
                                listPointsMax == 0
                                        && !SmallShards.isSmall(place, roots)
                                        && Set.copyOf(content(roots, place).values()).size() > 1);
        if (!unequal.isEmpty()) {
            pause(NEXT_WRITE);
        }
        return movedSince(unequal, roots);
    }

    private List<ShardPlace> movedSince(List<ShardPlace> places, OwnerRoots before) {
        if (places.isEmpty()) {
            return places;
        }
        OwnerRoots now = roots(places);
        return Each.filter(places, place -> !content(now, place).equals(content(before, place)));
    }

    private List<ShardCheck> standing(List<ShardPlace> moving) {
        if (moving.isEmpty()) {
            return List.of();
        }
        List<StandingDifference> before = look(moving, place -> pair -> true);
        if (before.stream().anyMatch(look -> !look.check().differences().isEmpty())) {
            pause(WRITE_TIMEOUT);
        }
        List<StandingDifference> now =
                look(moving, place -> before.get(moving.indexOf(place)).check()::differs);
        return IntStream.range(0, moving.size())
                .mapToObj(at -> now.get(at).since(before.get(at)))
                .toList();
    }

    /** Without the size of copies, which a flush changes, and the first look at a lost one. */
    private static Map<NodeId, ShardRoot> content(OwnerRoots roots, ShardPlace place) {
        return Map.copyOf(Maps.transformValues(roots.of(id(place)), OwnerRoot::root));
    }

    /** What differs at this moment in some pairs, with the names of the points. */
    private List<StandingDifference> look(
            List<ShardPlace> places, Function<ShardPlace, Predicate<Hop>> pairs) {
        ClusterCheck look = listingAnew();
        OwnerRoots roots = roots(places);
        return SmallShards.map(
                places,
                roots,
                place ->
                        new StandingDifference(
                                look.check(place, roots, pairs.apply(place)),
                                look.listing(id(place)).byPair(),
                                look.listing(id(place)).deletes()));
    }

    private static List<ShardPlace> different(List<ShardPlace> places, List<ShardCheck> checks) {
        List<ShardPlace> different = new ArrayList<>();
        for (int at = 0; at < places.size(); at++) {
            if (!checks.get(at).differences().isEmpty()) {
                different.add(places.get(at));
            }
        }
        return different;
    }

    private ShardCheck check(ShardPlace place, OwnerRoots roots, Predicate<Hop> pairs) {
        List<NodeId> asked = owners.of(place);
        Map<NodeId, OwnerRoot> answers = roots.of(id(place));
        try {
            ShardCheck check = replicas.check(id(place), asked, answers, pairs);
            boolean failedSince = check.unreachable().stream().anyMatch(answers::containsKey);
            return failedSince && owners.haveChanged(place, asked)
                    ? check(place, roots, pair -> true)
                    : check;
        } catch (StatusRuntimeException e) {
            if (owners.haveChanged(place, asked)) {
                return check(place, roots, pair -> true);
            }
            throw e;
        }
    }

    private HopDifference compare(ShardId shard, Hop pair) throws OwnerUnavailableException {
        String known = outOfReach.get(pair);
        if (known != null) {
            throw new OwnerUnavailableException(pair.to(), known);
        }
        HopProgress last = dryRun(shard, pair);
        HopReport report = RepairCodec.decode(last.getReport());
        if (report.phase() == HopPhase.ABANDONED) {
            if (last.getAway() != 0) {
                outOfReach.put(pair, report.note());
            }
            throw new OwnerUnavailableException(pair.to(), report.note());
        }
        return difference(last.getDifference());
    }

    private HopProgress dryRun(ShardId shard, Hop pair) throws OwnerUnavailableException {
        try {
            return connection
                    .data()
                    .compare(
                            image.dataNode(pair.from()).orElseThrow(),
                            shard,
                            pair.to(),
                            listPointsMax,
                            message -> listing(shard).take(pair, message));
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode(); // a node that stops cancels its calls
            if (code == Status.Code.UNAVAILABLE || code == Status.Code.CANCELLED) {
                throw new OwnerUnavailableException(lost(shard, pair), e.getMessage(), e);
            }
            throw e;
        }
    }

    /**
     * Which of two owners is away, when the source has not answered or says that it got no answer.
     */
    private NodeId lost(ShardId shard, Hop pair) {
        Map<NodeId, List<ShardId>> source = Map.of(pair.from(), List.of(shard));
        return connection.data().roots(image, source).isEmpty() ? pair.from() : pair.to();
    }

    private static ShardId id(ShardPlace place) {
        return place.shard().id();
    }

    private static HopDifference difference(HopDifferenceProto proto) {
        return new HopDifference(
                proto.getMissingShard(),
                proto.getMissingPoints(),
                proto.getMissingValues(),
                proto.getStalePoints(),
                proto.getMissingDeletes(),
                proto.getStart(),
                proto.getEnd(),
                proto.getSeriesList().stream().map(ClusterCheck::series).toList());
    }

    private static SeriesDifference series(SeriesDifferenceProto proto) {
        return new SeriesDifference(
                SeriesKey.ofCanonical(proto.getSeries()),
                proto.getMissingPoints(),
                proto.getStalePoints(),
                proto.getStart(),
                proto.getEnd());
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
