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
import io.annealdb.points.regex.TextPattern;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.query.exec.Allowance;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.FieldChoice;
import io.annealdb.query.exec.FirstGroups;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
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
    private static final FieldChoice CHOICE =
            FieldChoice.of(Set.of("v"), List.of(TextPattern.compile("^w")));
    private static final SeriesPredicate SOME = new SeriesPredicate.TagIs("h", "a");
    private static final TagValue VALUE = new TagValue("cpu", "h", "a");
    private static final SeriesKey KEY = SeriesKey.ofCanonical("cpu,h=a");

    /** These have messages of their own, and tests. */
    private final List<Class<?>> sent =
            new ArrayList<>(
                    List.of(
                            TotalsQuestion.class,
                            ColumnQuestion.Planned.class,
                            Question.FewRows.class,
                            ColumnQuestion.PlannedScan.class,
                            Question.Merged.class,
                            ColumnQuestion.class,
                            NameQuestion.class));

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
        travels(new NameQuestion.Measurements(SOME), new TreeSet<>(Set.of("cpu", "mem")));
        travels(
                new NameQuestion.Measurements(SOME, new MeasurementRange(null, 1)),
                new TreeSet<>(Set.of("cpu")));
        MeasurementRange later = new MeasurementRange("", 2);
        travels(new NameQuestion.Measurements(SOME, later), new TreeSet<>(Set.of("cpu")));
        travels(
                new NameQuestion.TagKeys(SOME, later),
                new TreeMap<>(Map.of("cpu", new TreeSet<>())));
        travels(
                new NameQuestion.FieldsByMeasurement(SOME, later, CHOICE),
                new TreeMap<>(Map.of("cpu", Map.of())));
        assertThat(
                        QuestionMessages.encode(
                                        new ShardId(1),
                                        new NameQuestion.Measurements(SOME, later),
                                        false)
                                .getMeasurementsMax())
                .as("a peer that does not know the start must not stop early")
                .isZero();
        SeriesSketch sketch = new SeriesSketch();
        sketch.add(KEY);
        travels(new NameQuestion.SeriesCount(SOME, true), sketch);
        travels(
                new NameQuestion.TagKeys(SOME),
                new TreeMap<>(Map.of("cpu", new TreeSet<>(Set.of("h", "r")))));
        travels(
                new NameQuestion.TagValues(SOME, Set.of("h"), new Page.Wanted<>(null, 100)),
                new Page<>(List.of(VALUE), true));
        travels(
                new NameQuestion.TagValues(SOME, Set.of("h"), new Page.Wanted<>(VALUE, 100)),
                new Page<>(List.of(new TagValue("cpu", "h", "b")), false));
        travels(
                new NameQuestion.Series(SOME, new Page.Wanted<>(null, 100)),
                new Page<>(List.of(KEY), true));
        travels(
                new NameQuestion.Series(SOME, new Page.Wanted<>(KEY, 100)),
                new Page<>(List.of(SeriesKey.ofCanonical("cpu,h=b")), false));
        travels(
                new NameQuestion.Series(
                        SOME,
                        new Page.Wanted<>(null, 100),
                        Optional.of(new FirstGroups.Spec(List.of("h", "r"), 3))),
                new Page<>(List.of(KEY), false));
        travels(
                new NameQuestion.TagValues(SOME, Set.of("h"), new Page.Wanted<>(null, 100), 3),
                new Page<>(List.of(VALUE), false));
        travels(
                new NameQuestion.SeriesCounts(SOME, later),
                new TreeMap<>(Map.of("cpu", 3L, "m", 1L)));
        travels(
                new ColumnQuestion.Fields("cpu", CHOICE),
                Map.of("v", Set.of(FieldType.FLOAT, FieldType.INTEGER)));
        travels(
                new ColumnQuestion.Columns("cpu", CHOICE),
                new ColumnQuestion.MeasurementColumns(
                        Map.of("v", Set.of(FieldType.FLOAT)), new TreeSet<>(Set.of("h", "r"))));
        travels(
                new NameQuestion.FieldsByMeasurement(SOME),
                new TreeMap<>(Map.of("cpu", Map.of("v", Set.of(FieldType.FLOAT)))));
        travels(
                new Question.InTime<>(
                        new NameQuestion.Series(SOME, new Page.Wanted<>(null, 100)), -5, 5),
                new Page<>(List.of(KEY), true));
        travels(
                new NameQuestion.AllTags(new SeriesPredicate.Every()),
                new TreeSet<>(Set.of("a", "b")));
        travels(new NameQuestion.AllFields("cpu"), Map.of("v", Set.of(FieldType.FLOAT)));
        travels(new Question.Cost(SOME, -5, 5), new ScanCost(1, 2, 3, 4, 5));
        assertThat(sent)
                .contains(Question.class.getPermittedSubclasses())
                .contains(ColumnQuestion.class.getPermittedSubclasses())
                .contains(NameQuestion.class.getPermittedSubclasses());
    }

    @Test
    void anEarlierReleaseAnswersWithTheTagsOfEachMeasurement() {
        NameQuestion.AllTags question = new NameQuestion.AllTags(SOME);
        NameQuestion.TagKeys understood = new NameQuestion.TagKeys(SOME);
        NamesRequest request = QuestionMessages.encode(new ShardId(7), question, false);
        assertThat(QuestionMessages.decode(request.toBuilder().clearUnitesTags().build()))
                .isEqualTo(understood);

        NamesReply reply =
                QuestionMessages.encodeAnswer(
                        understood,
                        new TreeMap<>(
                                Map.of(
                                        "cpu", new TreeSet<>(Set.of("h", "core")),
                                        "disk", new TreeSet<>(Set.of("h", "path")))));

        assertThat(QuestionMessages.decodeAnswer(question, List.of(reply)))
                .containsExactly("core", "h", "path");
    }

    @Test
    void anEarlierReleaseAnswersWithMeasurementsWhoseCountsAreUnknown() {
        NameQuestion.SeriesCounts question =
                new NameQuestion.SeriesCounts(SOME, MeasurementRange.ALL);
        NamesRequest request = QuestionMessages.encode(new ShardId(7), question, false);
        NameQuestion.Measurements understood =
                (NameQuestion.Measurements)
                        QuestionMessages.decode(request.toBuilder().clearCountsSeries().build());
        NamesReply reply = QuestionMessages.encodeAnswer(understood, new TreeSet<>(Set.of("cpu")));

        assertThat(QuestionMessages.decodeAnswer(question, List.of(reply)))
                .isEqualTo(Map.of("cpu", NameQuestion.SeriesCounts.UNKNOWN));
    }

    private static ColumnQuestion.PlannedScan plannedScan(boolean tags) {
        return new ColumnQuestion.PlannedScan(
                new ColumnQuestion.Columns("cpu", CHOICE),
                tags,
                new ShardContent.Scan(SOME, List.of("v"), 0, 9, true),
                new Allowance(3, 4, 5));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlannedScanAndItsRowsArriveAsTheyWereSent(boolean tags) {
        ColumnQuestion.PlannedScan question = plannedScan(tags);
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
                        new ColumnQuestion.PlannedRows(
                                ColumnQuestion.MeasurementColumns.of(Map.of()),
                                Optional.of(
                                        List.of(new SeriesColumns(KEY, new long[] {1}, columns)))));
        SeriesColumns run =
                QuestionMessages.decodeAnswer(question, List.of(reply)).rows().orElseThrow().get(0);
        assertThat(run.series()).isEqualTo(KEY);
        assertThat(run.columns()[0].bits()).containsExactly(7);
    }

    @Test
    void anEarlierReleaseAnswersAPlannedScanWithFieldsAndItsRowsAreNotTakenForNone() {
        ColumnQuestion.PlannedScan question = plannedScan(false);
        NamesRequest request = QuestionMessages.encode(new ShardId(7), question, false);
        ColumnQuestion.Fields understood =
                (ColumnQuestion.Fields)
                        QuestionMessages.decode(request.toBuilder().clearFewRows().build());
        Map<String, Set<FieldType>> fields = Map.of("v", Set.of(FieldType.FLOAT));
        ColumnQuestion.PlannedRows answer =
                QuestionMessages.decodeAnswer(
                        question, List.of(QuestionMessages.encodeAnswer(understood, fields)));
        assertThat(answer.columns().fields()).isEqualTo(fields);
        assertThat(answer.rows()).isEmpty();
    }
}
