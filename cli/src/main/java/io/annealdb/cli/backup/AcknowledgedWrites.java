package io.annealdb.cli.backup;

import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.OwedCopies;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.PendingWritesReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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

    private final DataNodes data;
    private final List<DataNodeInfo> nodes;
    private Map<NodeId, PendingWritesReply> last;

    AcknowledgedWrites(DataNodes data, List<DataNodeInfo> nodes) {
        this.data = data;
        this.nodes = nodes;
        look();
    }

    private void look() {
        last = data.pendingWrites(nodes);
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
        if (awaited(over)) {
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

    /** Whether a node that lives lacks something, for which hints wait elsewhere. */
    boolean isBehind(NodeId node) {
        return last.containsKey(node) && holder(node).isPresent();
    }

    /** As of the last look. */
    OwedCopies owed() {
        return OwedCopies.of(last.values());
    }

    private Optional<DataNodeInfo> holder(NodeId node) {
        return nodes.stream()
                .filter(
                        other ->
                                last.getOrDefault(
                                                other.id(), PendingWritesReply.getDefaultInstance())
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
        return awaited(() -> !isBehind(node))
                ? Optional.empty()
                : holder(node).map(DataNodeInfo::name);
    }

    private boolean awaited(BooleanSupplier over) {
        for (long left = WAIT_MAX.dividedBy(BETWEEN_LOOKS); !over.getAsBoolean(); left--) {
            if (left == 0) {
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
