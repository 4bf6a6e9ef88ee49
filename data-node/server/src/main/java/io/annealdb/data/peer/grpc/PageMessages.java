package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagValue;
import io.annealdb.proto.NamesReply;
import io.annealdb.proto.NamesRequest;
import io.annealdb.proto.TagNames;
import io.annealdb.proto.TagValuesQuestion;
import io.annealdb.query.exec.FirstGroups;
import io.annealdb.query.exec.NameQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The questions for a page of tag values or of series, and their answers, as messages. */
final class PageMessages {
    private PageMessages() {}

    static void encode(NameQuestion.TagValues question, NamesRequest.Builder out) {
        out.setTagValues(
                        TagValuesQuestion.newBuilder()
                                .setSeries(ReadMessages.encode(question.where()))
                                .addAllKeys(question.keys())
                                .setValuesMax(question.valuesMax()))
                .setBytesMax(question.wanted().bytesMax());
        TagValue after = question.wanted().after();
        if (after != null) {
            out.setAfterValue(
                    TagNames.newBuilder()
                            .setMeasurement(after.measurement())
                            .setKey(after.key())
                            .addNames(after.value()));
        }
    }

    static NameQuestion.TagValues tagValues(NamesRequest request) {
        long valuesMax = request.getTagValues().getValuesMax();
        return new NameQuestion.TagValues(
                ReadMessages.predicate(request.getTagValues().getSeries()),
                Set.copyOf(request.getTagValues().getKeysList()),
                wanted(
                        request,
                        request.hasAfterValue() ? firstValue(request.getAfterValue()) : null),
                valuesMax > 0 ? valuesMax : Long.MAX_VALUE);
    }

    static void encodeValues(Page<TagValue> values, NamesReply.Builder out) {
        TagNames.Builder tag = null;
        for (TagValue value : values.names()) {
            if (tag == null || value.compareTag(tag.getMeasurement(), tag.getKey()) != 0) {
                tag = out.addTagsBuilder();
                tag.setMeasurement(value.measurement()).setKey(value.key());
            }
            tag.addNames(value.value());
        }
        out.setMore(values.more());
    }

    static Page<TagValue> decodeValues(NameQuestion.TagValues question, List<NamesReply> parts) {
        List<TagValue> sent = new ArrayList<>();
        String key = "";
        for (NamesReply part : parts) {
            for (TagNames tag : part.getTagsList()) {
                key = key.equals(tag.getKey()) ? key : tag.getKey(); // one object for all
                for (String value : tag.getNamesList()) {
                    sent.add(new TagValue(tag.getMeasurement(), key, value));
                }
            }
        }
        return page(question.wanted(), sent, parts);
    }

    private static TagValue firstValue(TagNames tag) {
        return new TagValue(tag.getMeasurement(), tag.getKey(), tag.getNames(0));
    }

    static void encode(NameQuestion.Series question, NamesRequest.Builder out) {
        out.setSeries(ReadMessages.encode(question.where()))
                .setBytesMax(question.wanted().bytesMax());
        SeriesKey after = question.wanted().after();
        if (after != null) {
            out.setAfterSeries(UnsafeByteOperations.unsafeWrap(after.bytes()));
        }
        question.groups()
                .ifPresent(groups ->
                        out.getFirstGroupsBuilder()
                                .addAllTags(groups.tags())
                                .setCount(groups.count()));
    }

    static NameQuestion.Series series(NamesRequest request) {
        ByteString after = request.getAfterSeries();
        return new NameQuestion.Series(
                ReadMessages.predicate(request.getSeries()),
                wanted(request, after.isEmpty() ? null : key(after)),
                request.hasFirstGroups()
                        ? Optional.of(
                                new FirstGroups.Spec(
                                        request.getFirstGroups().getTagsList(),
                                        request.getFirstGroups().getCount()))
                        : Optional.empty());
    }

    static void encodeSeries(Page<SeriesKey> series, NamesReply.Builder out) {
        for (SeriesKey key : series.names()) {
            out.addSeries(UnsafeByteOperations.unsafeWrap(key.bytes()));
        }
        out.setMore(series.more());
    }

    static Page<SeriesKey> decodeSeries(NameQuestion.Series question, List<NamesReply> parts) {
        List<SeriesKey> sent = new ArrayList<>();
        parts.forEach(part -> part.getSeriesList().forEach(key -> sent.add(key(key))));
        return page(question.wanted(), sent, parts);
    }

    private static SeriesKey key(ByteString key) {
        byte[] bytes = key.toByteArray();
        return SeriesKey.ofCanonical(bytes, 0, bytes.length);
    }

    /** An earlier release asks for all in one reply. */
    private static <T extends Page.Name<T>> Page.Wanted<T> wanted(NamesRequest request, T after) {
        return request.getBytesMax() == 0
                ? Page.Wanted.all()
                : new Page.Wanted<>(after, request.getBytesMax());
    }

    /** A peer of an earlier release sends all names, from the first: many are kept of them. */
    private static <T extends Page.Name<T>> Page<T> page(
            Page.Wanted<T> wanted, List<T> sent, List<NamesReply> parts) {
        boolean more = parts.stream().anyMatch(NamesReply::getMore);
        Page.Builder<T> page = new Page.Builder<>(wanted.large());
        page.add(new Page<>(sent, more));
        return page.build();
    }
}
