package io.annealdb.data.peer.grpc;

import com.google.common.collect.ImmutableSortedSet;
import io.annealdb.points.FieldType;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.Page;
import io.annealdb.points.ScanCost;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;
import io.annealdb.points.ShardId;
import io.annealdb.points.TagValue;
import io.annealdb.proto.CostQuestion;
import io.annealdb.proto.NamesOfShardsRequest;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.NamesRequest.QuestionCase;
import io.annealdb.proto.ScanCostProto;
import io.annealdb.proto.SeriesSketchProto;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Questions and their answers as messages, in a form for each kind; totals have their own call. */
final class QuestionMessages {
    /**
     * How questions of a kind travel, and their answers, which may come in parts.
     *
     * @param sentAs null for a kind that travels beside another
     * @param paged whether an answer may be longer than one message
     */
    private record Form<Q extends Question<A>, A>(
            Class<Q> kind,
            QuestionCase sentAs,
            boolean paged,
            BiConsumer<Q, NamesRequest.Builder> encode,
            Function<NamesRequest, Q> decode,
            BiConsumer<A, NamesReply.Builder> encodeAnswer,
            BiFunction<Q, List<NamesReply>, A> decodeAnswer) {}

    private static final long SHORT_PAGES_BYTES_MAX = 8 << 20;

    private static final List<Form<?, ?>> FORMS =
            List.of(
                    new Form<NameQuestion.Measurements, SortedSet<String>>(
                            NameQuestion.Measurements.class,
                            QuestionCase.MEASUREMENTS,
                            false,
                            (question, out) ->
                                    encode(question.range(), out)
                                            .setMeasurements(ReadMessages.encode(question.where())),
                            request ->
                                    new NameQuestion.Measurements(
                                            ReadMessages.predicate(request.getMeasurements()),
                                            range(request)),
                            (names, out) -> out.addAllMeasurements(names),
                            (question, parts) ->
                                    ImmutableSortedSet.copyOf(parts.get(0).getMeasurementsList())),
                    new Form<NameQuestion.SeriesCounts, SortedMap<String, Long>>(
                            NameQuestion.SeriesCounts.class,
                            null,
                            false,
                            (question, out) ->
                                    encode(question.range(), out)
                                            .setMeasurements(ReadMessages.encode(question.where()))
                                            .setCountsSeries(true),
                            QuestionMessages::seriesCounts,
                            (counts, out) ->
                                    out.addAllMeasurements(counts.keySet())
                                            .addAllSeriesCounts(counts.values()),
                            (question, parts) -> seriesCounts(parts.get(0))),
                    new Form<NameQuestion.TagKeys, SortedMap<String, SortedSet<String>>>(
                            NameQuestion.TagKeys.class,
                            QuestionCase.TAG_KEYS,
                            false,
                            (question, out) ->
                                    encode(question.range(), out)
                                            .setTagKeys(ReadMessages.encode(question.where())),
                            request ->
                                    new NameQuestion.TagKeys(
                                            ReadMessages.predicate(request.getTagKeys()),
                                            range(request)),
                            ColumnNameMessages::encodeTags,
                            (question, parts) -> ColumnNameMessages.tags(parts.get(0))),
                    new Form<NameQuestion.AllTags, SortedSet<String>>(
                            NameQuestion.AllTags.class,
                            null,
                            false,
                            (question, out) ->
                                    out.setTagKeys(ReadMessages.encode(question.where()))
                                            .setUnitesTags(true),
                            QuestionMessages::allTags,
                            (tags, out) -> out.addTagsBuilder().addAllNames(tags),
                            (question, parts) -> ColumnNameMessages.allTags(parts.get(0))),
                    new Form<NameQuestion.TagValues, Page<TagValue>>(
                            NameQuestion.TagValues.class,
                            QuestionCase.TAG_VALUES,
                            true,
                            PageMessages::encode,
                            PageMessages::tagValues,
                            PageMessages::encodeValues,
                            PageMessages::decodeValues),
                    new Form<NameQuestion.Series, Page<SeriesKey>>(
                            NameQuestion.Series.class,
                            QuestionCase.SERIES,
                            true,
                            PageMessages::encode,
                            PageMessages::series,
                            PageMessages::encodeSeries,
                            PageMessages::decodeSeries),
                    new Form<ColumnQuestion.Fields, Map<String, Set<FieldType>>>(
                            ColumnQuestion.Fields.class,
                            QuestionCase.FIELDS_OF,
                            false,
                            (question, out) ->
                                    out.setFieldsOf(question.measurement())
                                            .setChoice(
                                                    FieldChoiceMessages.encode(question.choice())),
                            request ->
                                    new ColumnQuestion.Fields(
                                            request.getFieldsOf(),
                                            FieldChoiceMessages.decode(request.getChoice())),
                            (fields, out) -> out.addAllFields(ColumnNameMessages.encode(fields)),
                            (question, parts) ->
                                    ColumnNameMessages.decode(parts.get(0).getFieldsList())),
                    new Form<NameQuestion.AllFields, Map<String, Set<FieldType>>>(
                            NameQuestion.AllFields.class,
                            null,
                            false,
                            (question, out) ->
                                    out.setFieldsOf(question.measurement()).setUnitesFields(true),
                            QuestionMessages::allFields,
                            (fields, out) -> out.addAllFields(ColumnNameMessages.encode(fields)),
                            (question, parts) ->
                                    ColumnNameMessages.decode(parts.get(0).getFieldsList())),
                    new Form<ColumnQuestion.Columns, ColumnQuestion.MeasurementColumns>(
                            ColumnQuestion.Columns.class,
                            QuestionCase.COLUMNS_OF,
                            false,
                            (question, out) ->
                                    out.setColumnsOf(question.measurement())
                                            .setChoice(
                                                    FieldChoiceMessages.encode(question.choice())),
                            request ->
                                    new ColumnQuestion.Columns(
                                            request.getColumnsOf(),
                                            FieldChoiceMessages.decode(request.getChoice())),
                            QuestionMessages::encodeColumns,
                            (question, parts) -> columns(parts.get(0))),
                    new Form<ColumnQuestion.PlannedScan, ColumnQuestion.PlannedRows>(
                            ColumnQuestion.PlannedScan.class,
                            null,
                            false,
                            PlannedScanMessages::encode,
                            PlannedScanMessages::decode,
                            (answer, out) -> {
                                encodeColumns(answer.columns(), out);
                                PlannedScanMessages.encodeRows(answer.rows(), out);
                            },
                            (question, parts) ->
                                    new ColumnQuestion.PlannedRows(
                                            columns(parts.get(0)),
                                            PlannedScanMessages.rows(parts.get(0)))),
                    new Form<
                            NameQuestion.FieldsByMeasurement,
                            SortedMap<String, Map<String, Set<FieldType>>>>(
                            NameQuestion.FieldsByMeasurement.class,
                            QuestionCase.FIELDS_BY_MEASUREMENT,
                            false,
                            (question, out) ->
                                    encode(question.range(), out)
                                            .setChoice(
                                                    FieldChoiceMessages.encode(question.choice()))
                                            .setFieldsByMeasurement(
                                                    ReadMessages.encode(question.where())),
                            request ->
                                    new NameQuestion.FieldsByMeasurement(
                                            ReadMessages.predicate(
                                                    request.getFieldsByMeasurement()),
                                            range(request),
                                            FieldChoiceMessages.decode(request.getChoice())),
                            ColumnNameMessages::encodeFields,
                            (question, parts) -> ColumnNameMessages.fields(parts.get(0))),
                    new Form<NameQuestion.SeriesCount, SeriesSketch>(
                            NameQuestion.SeriesCount.class,
                            QuestionCase.SERIES_COUNT,
                            false,
                            (question, out) ->
                                    out.getSeriesCountBuilder()
                                            .setPredicate(ReadMessages.encode(question.where()))
                                            .setAlone(question.alone()),
                            request ->
                                    new NameQuestion.SeriesCount(
                                            ReadMessages.predicate(
                                                    request.getSeriesCount().getPredicate()),
                                            request.getSeriesCount().getAlone()),
                            QuestionMessages::encodeCount,
                            (question, parts) -> count(parts.get(0).getCounted())),
                    new Form<Question.Cost, ScanCost>(
                            Question.Cost.class,
                            QuestionCase.COST,
                            false,
                            QuestionMessages::encode,
                            QuestionMessages::cost,
                            (cost, out) -> out.setCost(encode(cost)),
                            (question, parts) -> decode(parts.get(0).getCost())));

    private QuestionMessages() {}

    @SuppressWarnings("unchecked") // a form fits its kind
    private static <A> Form<Question<A>, A> form(Question<A> question) {
        for (Form<?, ?> form : FORMS) {
            if (form.kind.isInstance(answered(question))) {
                return (Form<Question<A>, A>) form;
            }
        }
        throw new IllegalArgumentException("no message for " + question.getClass());
    }

    /** The question whose form the answer has. */
    private static <A> Question<A> answered(Question<A> question) {
        return question instanceof Question.InTime<A> inTime ? inTime.names() : question;
    }

    /** Whether the answer may be longer than one message. */
    static boolean isPaged(Question<?> question) {
        return form(question).paged;
    }

    static NamesRequest encode(ShardId shard, Question<?> question, boolean asItIs) {
        NamesRequest.Builder out =
                NamesRequest.newBuilder().setShardId(shard.value()).setAsItIs(asItIs);
        encode(question, out);
        return out.build();
    }

    static NamesOfShardsRequest.Builder encode(List<ShardId> shards, Question<?> question) {
        NamesOfShardsRequest.Builder out = NamesOfShardsRequest.newBuilder();
        shards.forEach(shard -> out.addShardIds(shard.value()));
        encode(unwrapped(question), out.getNamesBuilder());
        return out.setMerged(question instanceof Question.Merged).setSharesColumns(true);
    }

    /** What is asked of each shard, whether answers may be merged or not. */
    static <A> Question<A> unwrapped(Question<A> question) {
        return question instanceof Question.Merged<A> merged ? merged.names() : question;
    }

    /** Whether the answers of so many shards are expected to fit into a short call. */
    static boolean isShort(Question<?> question, int shards) {
        Question<?> asked = answered(unwrapped(question));
        long pageBytes = 0;
        if (asked instanceof NameQuestion.Series series) {
            pageBytes = series.wanted().bytesMax();
        } else if (asked instanceof NameQuestion.TagValues values) {
            pageBytes = values.wanted().bytesMax();
        }
        return pageBytes <= SHORT_PAGES_BYTES_MAX / shards;
    }

    private static <A> void encode(Question<A> question, NamesRequest.Builder out) {
        if (question instanceof Question.InTime<A> inTime) {
            encode(
                    inTime.names(),
                    out.getInTimeBuilder()
                            .setMinTime(inTime.minTime())
                            .setMaxTime(inTime.maxTime())
                            .setApproximate(inTime.approximate())
                            .getNamesBuilder());
        } else {
            form(question).encode.accept(question, out);
        }
    }

    static Question<?> decode(NamesRequest request) {
        if (request.hasFewRows()) {
            return PlannedScanMessages.decode(request);
        }
        if (request.getUnitesFields()) {
            return allFields(request);
        }
        if (request.getUnitesTags()) {
            return allTags(request);
        }
        if (request.getCountsSeries()) {
            return seriesCounts(request);
        }
        if (request.hasInTime()
                && decode(request.getInTime().getNames()) instanceof NameQuestion<?> names) {
            return new Question.InTime<>(
                    names,
                    request.getInTime().getMinTime(),
                    request.getInTime().getMaxTime(),
                    request.getInTime().getApproximate());
        }
        for (Form<?, ?> form : FORMS) {
            if (form.sentAs == request.getQuestionCase()) {
                return form.decode.apply(request);
            }
        }
        throw new IllegalArgumentException("no question");
    }

    static <A> NamesReply encodeAnswer(Question<A> question, A answer) {
        NamesReply.Builder out = NamesReply.newBuilder();
        form(question).encodeAnswer.accept(answer, out);
        return out.build();
    }

    /**
     * @param parts at least one
     */
    static <A> A decodeAnswer(Question<A> question, List<NamesReply> parts) {
        return form(question).decodeAnswer.apply(answered(question), parts);
    }

    /** The answer of one among several shards. */
    static <A> A decodeAnswer(Question<A> question, NamesReply reply, int shards) {
        return decodeAnswer(
                question instanceof Question.Merged<A> merged
                        ? merged.names().ofShards(shards)
                        : question,
                List.of(reply));
    }

    /**
     * A peer of an earlier release may know a maximum but not a start, so one that counts from a
     * start travels with it.
     */
    private static NamesRequest.Builder encode(MeasurementRange range, NamesRequest.Builder out) {
        if (range.after() == null) {
            return out.setMeasurementsMax(range.max());
        }
        out.getMeasurementsAfterBuilder().setName(range.after()).setMax(range.max());
        return out;
    }

    private static MeasurementRange range(NamesRequest request) {
        if (request.hasMeasurementsAfter()) {
            return new MeasurementRange(
                    request.getMeasurementsAfter().getName(),
                    request.getMeasurementsAfter().getMax());
        }
        return request.getMeasurementsMax() > 0
                ? new MeasurementRange(null, request.getMeasurementsMax())
                : MeasurementRange.ALL;
    }

    private static NameQuestion.AllFields allFields(NamesRequest request) {
        return new NameQuestion.AllFields(request.getFieldsOf());
    }

    private static NameQuestion.AllTags allTags(NamesRequest request) {
        return new NameQuestion.AllTags(ReadMessages.predicate(request.getTagKeys()));
    }

    private static NameQuestion.SeriesCounts seriesCounts(NamesRequest request) {
        return new NameQuestion.SeriesCounts(
                ReadMessages.predicate(request.getMeasurements()), range(request));
    }

    private static SortedMap<String, Long> seriesCounts(NamesReply reply) {
        boolean counted = reply.getSeriesCountsCount() == reply.getMeasurementsCount();
        SortedMap<String, Long> counts = new TreeMap<>();
        for (int at = 0; at < reply.getMeasurementsCount(); at++) {
            counts.put(
                    reply.getMeasurements(at),
                    counted ? reply.getSeriesCounts(at) : NameQuestion.SeriesCounts.UNKNOWN);
        }
        return counts;
    }

    private static void encode(Question.Cost question, NamesRequest.Builder out) {
        out.setCost(
                CostQuestion.newBuilder()
                        .setPredicate(ReadMessages.encode(question.series()))
                        .setMinTime(question.minTime())
                        .setMaxTime(question.maxTime()));
    }

    private static Question.Cost cost(NamesRequest request) {
        CostQuestion cost = request.getCost();
        return new Question.Cost(
                ReadMessages.predicate(cost.getPredicate()), cost.getMinTime(), cost.getMaxTime());
    }

    private static void encodeColumns(
            ColumnQuestion.MeasurementColumns columns, NamesReply.Builder out) {
        out.addAllFields(ColumnNameMessages.encode(columns.fields()));
        if (!columns.tags().isEmpty()) {
            out.addTagsBuilder().addAllNames(columns.tags());
        }
    }

    private static ColumnQuestion.MeasurementColumns columns(NamesReply reply) {
        Map<String, Set<FieldType>> fields = ColumnNameMessages.decode(reply.getFieldsList());
        return reply.getTagsCount() == 0
                ? ColumnQuestion.MeasurementColumns.of(fields)
                : ColumnQuestion.MeasurementColumns.of(fields, ColumnNameMessages.tags(reply));
    }

    private static void encodeCount(SeriesSketch sketch, NamesReply.Builder out) {
        SeriesSketchProto.Builder count = out.getCountedBuilder().setExact(sketch.exact());
        Arrays.stream(sketch.least()).forEach(count::addLeast);
    }

    private static SeriesSketch count(SeriesSketchProto sent) {
        return new SeriesSketch(
                sent.getExact(), sent.getLeastList().stream().mapToLong(n -> n).toArray());
    }

    private static ScanCostProto encode(ScanCost cost) {
        return ScanCostProto.newBuilder()
                .setSeries(cost.series())
                .setCachedRows(cost.cachedRows())
                .setFiles(cost.files())
                .setBlocks(cost.blocks())
                .setBlockBytes(cost.blockBytes())
                .build();
    }

    private static ScanCost decode(ScanCostProto cost) {
        return new ScanCost(
                cost.getSeries(),
                cost.getCachedRows(),
                cost.getFiles(),
                cost.getBlocks(),
                cost.getBlockBytes());
    }
}
