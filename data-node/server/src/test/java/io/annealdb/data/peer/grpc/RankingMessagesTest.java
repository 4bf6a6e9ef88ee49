package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ScanRequest;
import io.annealdb.storage.ShardView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Nodes of earlier releases rank all series of a scan together, whatever their measurements. */
class RankingMessagesTest {
    private static final SeriesPredicate CPU = new SeriesPredicate.MeasurementIs("cpu");

    private static ScanRequest sent(SeriesPredicate series) {
        return sent(series, ShardView.Ranking.byTags(List.of("host")));
    }

    private static ScanRequest sent(SeriesPredicate series, ShardView.Ranking ranking) {
        ShardView.Scan scan =
                new ShardView.Scan(
                        series,
                        List.of("v"),
                        0,
                        9,
                        true,
                        3,
                        List.of(),
                        Optional.of(ranking),
                        Optional.empty());
        ScanRequest request = ReadMessages.encode(new ShardId(7), scan, false);
        assertThat(ReadMessages.decode(request)).isEqualTo(scan);
        return request;
    }

    @Test
    void theySeeTheRankingOfOneMeasurement() {
        assertThat(
                        sent(new SeriesPredicate.All(List.of(CPU, new SeriesPredicate.Every())))
                                .hasRanking())
                .isTrue();
    }

    @Test
    void theyDoNotSeeThatOfGroupsOrOneThatLeavesTiesOpen() {
        for (ShardView.Ranking ranking :
                List.of(
                        new ShardView.Ranking(List.of("app"), Optional.of(List.of())),
                        new ShardView.Ranking(List.of("app"), Optional.empty()),
                        new ShardView.Ranking(List.of(), Optional.empty()))) {
            ScanRequest request = sent(CPU, ranking);
            assertThat(request.hasRanking() || request.hasRankingByMeasurement()).isFalse();
        }
    }

    @Test
    void theyDoNotSeeThatOfSeveral() {
        SeriesPredicate two =
                new SeriesPredicate.Any(List.of(CPU, new SeriesPredicate.MeasurementIs("mem")));
        assertThat(sent(two).hasRanking()).isFalse();
    }
}
