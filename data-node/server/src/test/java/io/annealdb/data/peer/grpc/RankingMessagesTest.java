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
        ShardView.Scan scan =
                new ShardView.Scan(
                        series,
                        List.of("v"),
                        0,
                        9,
                        true,
                        3,
                        List.of(),
                        Optional.of(List.of("host")),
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
    void theyDoNotSeeThatOfSeveral() {
        SeriesPredicate two =
                new SeriesPredicate.Any(List.of(CPU, new SeriesPredicate.MeasurementIs("mem")));
        assertThat(sent(two).hasRanking()).isFalse();
    }
}
