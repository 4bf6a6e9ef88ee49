package io.annealdb.data.peer.grpc;

import io.annealdb.points.ShardContent.Ranking;
import io.annealdb.proto.GroupRanking;
import io.annealdb.proto.RowRanking;
import io.annealdb.proto.ScanFilterProto;
import io.annealdb.proto.ScanRequest;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Rankings as messages. Each kind has its own field, which a node that does not know it ignores.
 */
final class RankingMessages {
    private RankingMessages() {}

    /**
     * @param byTags takes that of whole measurements whose tags order rows of one time
     * @param others takes any other
     */
    static void encode(
            Optional<Ranking> ofScan, Consumer<RowRanking> byTags, Consumer<GroupRanking> others) {
        if (ofScan.isEmpty()) {
            return;
        }
        Ranking ranking = ofScan.get();
        Optional<RowRanking> ties =
                ranking.tieTags().map(tags -> RowRanking.newBuilder().addAllTags(tags).build());
        if (!ranking.isByGroup() && ties.isPresent()) {
            byTags.accept(ties.get());
            return;
        }
        GroupRanking.Builder out = GroupRanking.newBuilder().addAllGroupTags(ranking.groupTags());
        ties.ifPresent(out::setTies);
        others.accept(out.build());
    }

    static Optional<Ranking> decode(ScanRequest sent) {
        return byTags(sent.hasRanking(), sent.getRanking())
                .or(() -> byTags(sent.hasRankingByMeasurement(), sent.getRankingByMeasurement()))
                .or(() -> byGroup(sent.hasGroupRanking(), sent.getGroupRanking()));
    }

    static Optional<Ranking> decode(ScanFilterProto sent) {
        return byTags(sent.hasRanking(), sent.getRanking())
                .or(() -> byTags(sent.hasRankingByMeasurement(), sent.getRankingByMeasurement()))
                .or(() -> byGroup(sent.hasGroupRanking(), sent.getGroupRanking()));
    }

    private static Optional<Ranking> byTags(boolean present, RowRanking sent) {
        return present ? Optional.of(Ranking.byTags(sent.getTagsList())) : Optional.empty();
    }

    private static Optional<Ranking> byGroup(boolean present, GroupRanking sent) {
        if (!present) {
            return Optional.empty();
        }
        return Optional.of(
                new Ranking(
                        sent.getGroupTagsList(),
                        sent.hasTies()
                                ? Optional.of(sent.getTies().getTagsList())
                                : Optional.empty()));
    }
}
