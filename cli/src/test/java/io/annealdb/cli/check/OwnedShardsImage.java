package io.annealdb.cli.check;

import io.annealdb.proto.ImageProto;
import io.annealdb.proto.OwnerProto;
import java.util.List;

/** Images of one database whose shards all have the same owners. */
final class OwnedShardsImage {
    private static final long GROUP_NANOS = 1_000_000;

    private OwnedShardsImage() {}

    static ImageProto.Builder of(int shards, OwnerProto... owners) {
        ImageProto.Builder image = ImageProto.newBuilder().setVersion(1).setNextShardId(shards + 1);
        var policy =
                image.addDatabasesBuilder()
                        .setId(1)
                        .setName("db")
                        .addPoliciesBuilder()
                        .setName("autogen")
                        .setReplication(2)
                        .setGroupDuration(GROUP_NANOS);
        for (int id = 1; id <= shards; id++) {
            policy.addGroupsBuilder()
                    .setId(id)
                    .setStart((id - 1) * GROUP_NANOS)
                    .setEnd(id * GROUP_NANOS)
                    .addShardsBuilder()
                    .setId(id)
                    .setGridWindows(64)
                    .setGridBuckets(64)
                    .addAllOwners(List.of(owners));
        }
        return image;
    }
}
