package io.annealdb.cli.connect;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.Owner;
import io.annealdb.image.ShardInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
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
     * @return why none of them has given it; empty if one has
     */
    public static Optional<String> read(ClusterImage image, ShardInfo shard, Reading reading)
            throws IOException {
        return read(image, shard.owners(), reading);
    }

    /** The same of owners in an order. */
    public static Optional<String> read(ClusterImage image, List<Owner> owners, Reading reading)
            throws IOException {
        String why = "it has no owner";
        for (Owner owner : owners) {
            DataNodeInfo node = image.dataNode(owner.node()).orElse(null);
            if (node == null) {
                continue;
            }
            try {
                reading.from(node);
                return Optional.empty();
            } catch (StatusRuntimeException e) {
                boolean older = e.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
                why =
                        node.name()
                                + (older
                                        ? " runs a release that cannot do this: upgrade it"
                                        : ": " + e.getStatus().getDescription());
            }
        }
        return Optional.of(why);
    }
}
