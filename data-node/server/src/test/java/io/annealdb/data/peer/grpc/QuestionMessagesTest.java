package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.ScanCost;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TagValue;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.query.exec.Allowance;
import io.annealdb.query.exec.FirstGroups;
import io.annealdb.query.exec.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a shard can be asked for can be asked of another node. */
class QuestionMessagesTest {
    private static final SeriesPredicate SOME = new SeriesPredicate.TagIs("h", "a");
    private static final TagValue VALUE = new TagValue("cpu", "h", "a");
    private static final SeriesKey KEY = SeriesKey.ofCanonical("cpu,h=a");

    /** These have messages of their own, and tests. */
    private final List<Class<?>> sent =
            new ArrayList<>(
                    List.of(
                            Question.Totals.class,
                            Question.Planned.class,
                            Question.FewRows.class,
                            Question.PlannedScan.class,
                            Question.Merged.class,
                            Question.OfColumns.class,
                            Question.Names.class));

    private <A> void travels(Question<A> question, A answer) {
        assertThat(
                        QuestionMessages.decode(
                                QuestionMessages.encode(new ShardId(7), question, false)))
                .isEqualTo(question);
        assertThat(
                        QuestionMessages.decodeAnswer(
                                question, List.of(QuestionMessages.encodeAnswer(question, answer))))
                .isEqualTo(answer);
        assertThat(
                        QuestionMessages.decodeAnswer(
                                question,
                                List.of(
                                        QuestionMessages.encodeAnswer(
                                                question, question.ofNothing()))))
                .isEqualTo(question.ofNothing());
        sent.add(question.getClass());
    }

    @Test
    void everyQuestionAndItsAnswerArriveAsTheyWereSent() {
        travels(new Question.Measurements(SOME), new TreeSet<>(Set.of("cpu", "mem")));
        travels(
                new Question.Measurements(SOME, new MeasurementRange(null, 1)),
                new TreeSet<>(Set.of("cpu")));
        MeasurementRange later = new MeasurementRange("", 2);
        travels(new Question.Measurements(SOME, later), new TreeSet<>(Set.of("cpu")));
        travels(new Question.TagKeys(SOME, later), new TreeMap<>(Map.of("cpu", new TreeSet<>())));
        travels(
                new Question.FieldsByMeasurement(SOME, later),
                new TreeMap<>(Map.of("cpu", Map.of())));
        assertThat(
                        QuestionMessages.encode(
                                        new ShardId(1),
                                        new Question.Measurements(SOME, later),
                                        false)
                                .getMeasurementsMax())
                .as("a peer that does not know the start must not stop early")
                .isZero();
        SeriesSketch sketch = new SeriesSketch();
        sketch.add(KEY);
        travels(new Question.SeriesCount(SOME, true), sketch);
        travels(
                new Question.TagKeys(SOME),
                new TreeMap<>(Map.of("cpu", new TreeSet<>(Set.of("h", "r")))));
        travels(
                new Question.TagValues(SOME, Set.of("h"), new Page.Wanted<>(null, 100)),
                new Page<>(List.of(VALUE), true));
        travels(
                new Question.TagValues(SOME, Set.of("h"), new Page.Wanted<>(VALUE, 100)),
                new Page<>(List.of(new TagValue("cpu", "h", "b")), false));
        travels(
                new Question.Series(SOME, new Page.Wanted<>(null, 100)),
                new Page<>(List.of(KEY), true));
        travels(
                new Question.Series(SOME, new Page.Wanted<>(KEY, 100)),
                new Page<>(List.of(SeriesKey.ofCanonical("cpu,h=b")), false));
        travels(
                new Question.Series(
                        SOME,
                        new Page.Wanted<>(null, 100),
                        Optional.of(new FirstGroups.Spec(List.of("h", "r"), 3))),
                new Page<>(List.of(KEY), false));
        travels(
                new Question.TagValues(SOME, Set.of("h"), new Page.Wanted<>(null, 100), 3),
                new Page<>(List.of(VALUE), false));
        travels(new Question.SeriesCounts(SOME, later), new TreeMap<>(Map.of("cpu", 3L, "m", 1L)));
        travels(
                new Question.Fields("cpu"),
                Map.of("v", Set.of(FieldType.FLOAT, FieldType.INTEGER)));
        travels(
                new Question.Columns("cpu"),
                new Question.MeasurementColumns(
                        Map.of("v", Set.of(FieldType.FLOAT)), new TreeSet<>(Set.of("h", "r"))));
        travels(
                new Question.FieldsByMeasurement(SOME),
                new TreeMap<>(Map.of("cpu", Map.of("v", Set.of(FieldType.FLOAT)))));
        travels(
                new Question.InTime<>(
                        new Question.Series(SOME, new Page.Wanted<>(null, 100)), -5, 5),
                new Page<>(List.of(KEY), true));
        travels(new Question.Cost(SOME, -5, 5), new ScanCost(1, 2, 3, 4, 5));
        assertThat(sent)
                .contains(Question.class.getPermittedSubclasses())
                .contains(Question.OfColumns.class.getPermittedSubclasses())
                .contains(Question.Names.class.getPermittedSubclasses());
    }

    @Test
    void anEarlierReleaseAnswersWithMeasurementsWhoseCountsAreUnknown() {
        Question.SeriesCounts question = new Question.SeriesCounts(SOME, MeasurementRange.ALL);
        NamesRequest request = QuestionMessages.encode(new ShardId(7), question, false);
        Question.Measurements understood =
                (Question.Measurements)
                        QuestionMessages.decode(request.toBuilder().clearCountsSeries().build());
        NamesReply reply = QuestionMessages.encodeAnswer(understood, new TreeSet<>(Set.of("cpu")));

        assertThat(QuestionMessages.decodeAnswer(question, List.of(reply)))
                .isEqualTo(Map.of("cpu", Question.SeriesCounts.UNKNOWN));
    }

    private static Question.PlannedScan plannedScan(boolean tags) {
        return new Question.PlannedScan(
                "cpu",
                tags,
                new ShardContent.Scan(SOME, List.of("v"), 0, 9, true),
                new Allowance(3, 4, 5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlannedScanAndItsRowsArriveAsTheyWereSent(boolean tags) {
        Question.PlannedScan question = plannedScan(tags);
        assertThat(
                        QuestionMessages.decode(
                                QuestionMessages.encode(new ShardId(7), question, false)))
                .usingRecursiveComparison()
                .ignoringFields("allowance.left", "allowance.columnsLeft")
                .isEqualTo(question);
        SeriesColumns.Column[] columns = {
            new SeriesColumns.Column(FieldType.INTEGER, new long[] {7}, null, null)
        };
        NamesReply reply =
                QuestionMessages.encodeAnswer(
                        question,
                        new Question.PlannedRows(
                                Question.MeasurementColumns.of(Map.of()),
                                Optional.of(
                                        List.of(new SeriesColumns(KEY, new long[] {1}, columns)))));
        SeriesColumns run =
                QuestionMessages.decodeAnswer(question, List.of(reply)).rows().orElseThrow().get(0);
        assertThat(run.series()).isEqualTo(KEY);
        assertThat(run.columns()[0].bits()).containsExactly(7);
    }

    @Test
    void anEarlierReleaseAnswersAPlannedScanWithFieldsAndItsRowsAreNotTakenForNone() {
        Question.PlannedScan question = plannedScan(false);
        NamesRequest request = QuestionMessages.encode(new ShardId(7), question, false);
        Question.Fields understood =
                (Question.Fields)
                        QuestionMessages.decode(request.toBuilder().clearFewRows().build());
        Map<String, Set<FieldType>> fields = Map.of("v", Set.of(FieldType.FLOAT));
        Question.PlannedRows answer =
                QuestionMessages.decodeAnswer(
                        question, List.of(QuestionMessages.encodeAnswer(understood, fields)));
        assertThat(answer.columns().fields()).isEqualTo(fields);
        assertThat(answer.rows()).isEmpty();
    }
}
