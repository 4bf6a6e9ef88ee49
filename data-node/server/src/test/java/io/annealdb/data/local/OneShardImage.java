package io.annealdb.data.local;

import io.annealdb.image.ClusterImage;
import io.annealdb.proto.DataNodeProto;
import io.annealdb.proto.DatabaseProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.RetentionPolicyProto;
import io.annealdb.proto.ShardGroupProto;
import io.annealdb.proto.ShardProto;
import java.util.UUID;

/** An image with node 1, and shard 5 of database db. */
final class OneShardImage {
    private OneShardImage() {}

    /**
     * @param folder of node 1
     * @param owners of the shard; none: its group is dropped
     * @param heldBelow shards below, if placed here, this node has held
     */
    static ClusterImage of(UUID folder, long heldBelow, int... owners) {
        ShardProto.Builder shard =
                ShardProto.newBuilder().setId(5).setGridWindows(64).setGridBuckets(64);
        for (int owner : owners) {
            shard.addOwners(OwnerProto.newBuilder().setNodeId(owner));
        }
        RetentionPolicyProto.Builder policy =
                RetentionPolicyProto.newBuilder()
                        .setName("autogen")
                        .setGroupDuration(1_000_000)
                        .setReplication(1);
        if (owners.length > 0) {
            policy.addGroups(
                    ShardGroupProto.newBuilder()
                            .setId(3)
                            .setStart(0)
                            .setEnd(1_000_000)
                            .addShards(shard));
        }
        return ClusterImage.fromProto(
                ImageProto.newBuilder()
                        .setClusterId("c")
                        .setVersion(7)
                        .setNextNodeId(4)
                        .setNextGroupId(4)
                        .setNextShardId(6)
                        .setNextRepairId(1)
                        .setNextDatabaseId(2)
                        .addDataNodes(
                                DataNodeProto.newBuilder()
                                        .setId(1)
                                        .setName("data-1")
                                        .setIncarnation(1)
                                        .setFolderIncarnation(1)
                                        .setFolderId(folder.toString())
                                        .setHeldBelow(heldBelow))
                        .addDatabases(
                                DatabaseProto.newBuilder()
                                        .setId(1)
                                        .setName("db")
                                        .setDefaultPolicy("autogen")
                                        .addPolicies(policy))
                        .build());
    }
}
