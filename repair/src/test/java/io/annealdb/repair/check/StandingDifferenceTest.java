package io.annealdb.repair.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.repair.compare.HopDifference;
import io.annealdb.repair.preview.DeleteKnowledge;
import io.annealdb.repair.preview.DifferingPoints;
import io.annealdb.repair.ring.Hop;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StandingDifferenceTest {
    private static final Hop PAIR = new Hop(new NodeId(1), new NodeId(2));
    private static final SeriesKey SERIES = SeriesKey.of("m", Map.of());

    /** A look that has found these times of one series missing. */
    private static StandingDifference look(long deletes, long pointsMax, long... times) {
        DifferingPoints points = new DifferingPoints(pointsMax);
        for (long time : times) {
            points.add(SERIES, time);
        }
        int count = times.length;
        HopDifference difference =
                new HopDifference(false, count, count, 0, deletes, 0, 0, List.of());
        return new StandingDifference(
                new ShardCheck(
                        new ShardId(7),
                        difference.isEmpty()
                                ? List.of()
                                : List.of(new PairDifference(PAIR, difference)),
                        List.of(),
                        List.of()),
                Map.of(PAIR, points),
                new DeleteKnowledge());
    }

    private static StandingDifference missing(long... times) {
        return look(0, 100, times);
    }

    @Test
    void asManyPointsUnderWayAtBothMomentsAreNoDifference() {
        assertThat(missing(30, 40).since(missing(10, 20)).equal()).isTrue();
    }

    @Test
    void onePointThatStandsAmongOthersUnderWayIsOne() {
        assertThat(missing(20, 40).since(missing(10, 20)).equal()).isFalse();
    }

    @Test
    void anOwnerThatTheEarlierLookHasMissedIsNotCalledEqual() {
        ShardCheck without =
                new ShardCheck(new ShardId(7), List.of(), List.of(), List.of(PAIR.to()));
        assertThat(
                        look(0, 100, 20)
                                .since(
                                        new StandingDifference(
                                                without, Map.of(), new DeleteKnowledge()))
                                .verdict())
                .isEqualTo(ShardCheck.Verdict.INCOMPLETE);
    }

    @Test
    void whatWasNotThereBeforeIsUnderWay() {
        assertThat(missing(20).since(missing()).equal()).isTrue();
    }

    @Test
    void deletesThatAreMissingAtBothMomentsButNotListedAreADifference() {
        assertThat(look(1, 100).since(look(1, 100)).equal()).isFalse();
        assertThat(look(1, 100).since(missing(3)).equal()).isTrue();
    }

    private static StandingDifference missingDeletes(long... times) {
        StandingDifference look = look(times.length, 100);
        for (long time : times) {
            Delete delete = new Delete(Stamp.lastAt(1), new SeriesPredicate.Every(), time, time);
            look.deletes().note(PAIR, List.of(delete), List.of());
        }
        return look;
    }

    @Test
    void deletesUnderWayAreNoDifferenceButOneThatStandsAmongThemIs() {
        assertThat(missingDeletes(3, 4).since(missingDeletes(1, 2)).equal()).isTrue();
        assertThat(missingDeletes(2, 4).since(missingDeletes(1, 2)).equal()).isFalse();
    }

    @Test
    void moreThanIsListedIsTakenForADifference() {
        assertThat(look(0, 1, 30, 40).since(look(0, 1, 10, 20)).equal()).isFalse();
    }
}
