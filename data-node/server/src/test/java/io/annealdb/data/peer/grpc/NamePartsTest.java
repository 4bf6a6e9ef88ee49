package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.proto.NamesReply;
import io.annealdb.query.exec.NameQuestion;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamePartsTest {
    @Test
    void longListsTravelInPartsThatAMessageCanHold() {
        List<ByteString> keys =
                IntStream.range(0, 1_000)
                        .mapToObj(i -> ByteString.copyFromUtf8("m,h=" + i))
                        .toList();
        List<NamesReply> parts =
                NameParts.of(NamesReply.newBuilder().addAllSeries(keys).build(), 100);
        assertThat(parts).hasSizeGreaterThan(50).allMatch(part -> part.getSerializedSize() < 200);
        assertThat(parts).flatMap(NamesReply::getSeriesList).containsExactlyElementsOf(keys);
    }

    @Test
    void longNamesOfMeasurementsCountInAPart() {
        NamesReply.Builder all = NamesReply.newBuilder();
        for (int i = 0; i < 1_000; i++) {
            all.addTagsBuilder().setMeasurement("m".repeat(200) + i).setKey("job").addNames("a");
        }
        assertThat(NameParts.of(all.build(), 1_000))
                .allMatch(part -> part.getSerializedSize() < 2_000);
    }

    /** Adding a name to a part must not copy those before it. */
    @Test
    void shortValuesCostNoMoreThanTheirNumber() {
        NamesReply.Builder all = NamesReply.newBuilder();
        all.addTagsBuilder().addAllNames(Collections.nCopies(20_000, "v"));
        NamesReply reply = all.build();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(NameParts.of(reply, 1 << 20)).containsExactly(reply);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100 << 20);
    }

    @Test
    void theValuesOfATagAreOneListAgain() {
        List<TagValue> values = new ArrayList<>();
        for (String measurement : List.of("a", "b")) {
            for (String key : List.of("h", "r")) {
                for (int i = 100; i < 300; i++) {
                    values.add(new TagValue(measurement, key, key + i));
                }
            }
        }
        NameQuestion.TagValues question =
                new NameQuestion.TagValues(
                        new SeriesPredicate.Every(), Set.of("h", "r"), Page.Wanted.all());
        Page<TagValue> page = new Page<>(values, true);
        List<NamesReply> parts = NameParts.of(QuestionMessages.encodeAnswer(question, page), 100);
        assertThat(parts).hasSizeGreaterThan(20).allMatch(NamesReply::getMore);
        assertThat(QuestionMessages.decodeAnswer(question, parts)).isEqualTo(page);
    }
}
