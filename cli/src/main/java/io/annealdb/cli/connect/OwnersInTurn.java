package io.annealdb.cli.connect;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.Owner;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a shard from the first of its owners that gives all of it. */
public final class OwnersInTurn {
    private OwnersInTurn() {}

    /** Reads all of the shard from one node. */
    public interface Reading {
        void from(DataNodeInfo node) throws IOException;
    }

    /**
     * @param owners in the order in which they are asked; those for which hints wait are asked
     *     again
     * @return why none of them has given it; empty if one has
     */
    public static Optional<String> read(
            ClusterImage image, List<Owner> owners, HintRetries retries, Reading reading)
            throws IOException {
        String why = "it has no owner";
        List<DataNodeInfo> asked =
                owners.stream().flatMap(owner -> image.dataNode(owner.node()).stream()).toList();
        do {
            List<DataNodeInfo> behind = new ArrayList<>();
            for (DataNodeInfo node : asked) {
                try {
                    reading.from(node);
                    return Optional.empty();
                } catch (StatusRuntimeException e) {
                    why = refusal(node, e.getStatus());
                    if (HintRetries.isForHints(why)) {
                        behind.add(node);
                    }
                }
            }
            asked = behind;
        } while (!asked.isEmpty() && retries.pause());
        return Optional.of(why);
    }

    private static String refusal(DataNodeInfo node, Status status) {
        return status.getCode() == Status.Code.UNIMPLEMENTED
                ? node.name() + " runs a release that cannot do this: upgrade it"
                : node.name() + ": " + status.getDescription();
    }
}
