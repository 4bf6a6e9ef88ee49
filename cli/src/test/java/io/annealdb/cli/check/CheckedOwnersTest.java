package io.annealdb.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.OwnerProto;
import io.annealdb.proto.OwnerStateProto;
import org.junit.jupiter.api.Test;

class CheckedOwnersTest {
    private static final NodeId STAYS = new NodeId(1);
    private static final NodeId GOES = new NodeId(2);
    private static final NodeId COMES = new NodeId(3);

    private final ClusterImage moving =
            image(
                    owner(STAYS, OwnerStateProto.SERVING),
                    owner(GOES, OwnerStateProto.SERVING),
                    owner(COMES, OwnerStateProto.FILLING));
    private final ShardPlace place = moving.shard(new ShardId(1)).orElseThrow();

    private static OwnerProto owner(NodeId node, OwnerStateProto state) {
        return OwnerProto.newBuilder().setNodeId(node.value()).setState(state).build();
    }

    private static ClusterImage image(OwnerProto... owners) {
        return ClusterImage.fromProto(OwnedShardsImage.of(1, owners).build());
    }

    @Test
    void aCopyThatIsStillToBeMadeCountsOnlyForARepair() {
        assertThat(new CheckedOwners(moving, () -> moving, false).of(place))
                .containsExactly(STAYS, GOES);
        assertThat(new CheckedOwners(moving, () -> moving, true).of(place))
                .containsExactly(STAYS, GOES, COMES);
    }

    @Test
    void anOwnerThatHasGoneMeanwhileIsLeftOut() {
        ClusterImage moved =
                image(owner(STAYS, OwnerStateProto.SERVING), owner(COMES, OwnerStateProto.SERVING));
        CheckedOwners owners = new CheckedOwners(moving, () -> moved, false);

        assertThat(owners.haveChanged(place, owners.of(place))).isTrue();

        assertThat(owners.of(place)).containsExactly(STAYS);
        assertThat(owners.haveChanged(place, owners.of(place)))
                .as("another refusal is a failure")
                .isFalse();
    }

    @Test
    void aShardThatWasDroppedMeanwhileHasNoOwners() {
        CheckedOwners owners = new CheckedOwners(moving, () -> ClusterImage.EMPTY, false);

        assertThat(owners.haveChanged(place, owners.of(place))).isTrue();

        assertThat(owners.of(place)).isEmpty();
    }
}
