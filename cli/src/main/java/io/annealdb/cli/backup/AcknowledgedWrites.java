package io.annealdb.cli.backup;

import io.annealdb.cli.connect.OwedCopies;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.PendingWritesReply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Waits until owners have what clients were told to be stored. A write is acknowledged once enough
 * owners have it; the others have it a moment later, or a hint waits for them. A node that does not
 * answer, or is of a release that does not know the question, is not waited for.
 */
final class AcknowledgedWrites {
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /** Among the nodes with hints: points that no shard group is known for yet. */
    private static final int UNASSIGNED = 0;

    private final Function<List<DataNodeInfo>, Map<NodeId, PendingWritesReply>> ask;
    private final List<DataNodeInfo> nodes;
    private final InstantSource clock;
    private Map<NodeId, PendingWritesReply> last;

    /** Of the wait for hints, which all owners share; empty until it begins. */
    private Optional<Instant> hintsDeadline = Optional.empty();

    /**
     * @param ask has all nodes say what is pending; takes long where one of them is frozen
     */
    AcknowledgedWrites(
            Function<List<DataNodeInfo>, Map<NodeId, PendingWritesReply>> ask,
            List<DataNodeInfo> nodes,
            InstantSource clock) {
        this.ask = ask;
        this.nodes = nodes;
        this.clock = clock;
        look();
    }

    private void look() {
        last = ask.apply(nodes);
    }

    /**
     * Returns once each write of before this call is with its owners, or a hint on disk.
     *
     * @return the nodes whose writes are not, after half a minute
     */
    List<String> await() {
        Map<NodeId, PendingWritesReply> before = last;
        BooleanSupplier over =
                () ->
                        last.entrySet().stream()
                                .allMatch(now -> isOver(before.get(now.getKey()), now.getValue()));
        if (awaited(over, clock.instant().plus(WAIT_MAX))) {
            return List.of();
        }
        return nodes.stream()
                .filter(node -> last.containsKey(node.id()))
                .filter(node -> !isOver(before.get(node.id()), last.get(node.id())))
                .map(DataNodeInfo::name)
                .toList();
    }

    private static boolean isOver(PendingWritesReply before, PendingWritesReply now) {
        boolean stored =
                before == null
                        || now.getLeast() == 0
                        || Long.compareUnsigned(now.getLeast(), before.getHighest()) > 0;
        return stored && !now.getHintedList().contains(UNASSIGNED);
    }

    /** Whether a node that lives misses something, for which hints wait elsewhere. */
    boolean isBehind(NodeId node) {
        return last.containsKey(node) && holder(node).isPresent();
    }

    /** As of the last look. */
    OwedCopies owed() {
        return OwedCopies.of(last.values());
    }

    private Optional<DataNodeInfo> holder(NodeId node) {
        return nodes.stream()
                .filter(other ->
                        last.getOrDefault(other.id(), PendingWritesReply.getDefaultInstance())
                                .getHintedList()
                                .contains(node.value()))
                .findFirst();
    }

    /**
     * Waits for the hints of a node that is behind.
     *
     * @return where some wait after half a minute; empty if it has all
     */
    Optional<String> awaitHints(NodeId node) {
        if (!isBehind(node)) {
            return Optional.empty();
        }
        hintsDeadline = hintsDeadline.or(() -> Optional.of(clock.instant().plus(WAIT_MAX)));
        return awaited(() -> !isBehind(node), hintsDeadline.get())
                ? Optional.empty()
                : holder(node).map(DataNodeInfo::name);
    }

    /** Looks once more at least, also after the deadline. */
    private boolean awaited(BooleanSupplier over, Instant deadline) {
        for (boolean looked = false; !over.getAsBoolean(); looked = true) {
            if (looked && clock.instant().isAfter(deadline)) {
                return false;
            }
            try {
                Thread.sleep(BETWEEN_LOOKS.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
            look();
        }
        return true;
    }
}
