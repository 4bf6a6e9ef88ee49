package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SectionReaderTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 300, 200_000})
    void textsAndNumbersAreReadAcrossWindows(int lengthMax) {
        Random random = new Random(lengthMax);
        List<String> texts = new ArrayList<>();
        ByteWriter out = new ByteWriter(0);
        while (out.size() < 1_000_000) {
            texts.add("x".repeat(random.nextInt(lengthMax)));
            out.writeText(texts.get(texts.size() - 1));
            out.writeUnsigned(-1L >>> texts.size());
        }
        try (SectionReader in = new SectionReader(Sections.pack(out.toBytes()))) {
            for (int i = 0; i < texts.size(); i++) {
                assertThat(in.readText()).isEqualTo(texts.get(i));
                assertThat(in.next(SectionReader.NUMBER_BYTES).readUnsigned())
                        .isEqualTo(-1L >>> i + 1);
            }
            in.end();
        }
    }

    @Test
    void aSectionOfAnotherLengthOrCutShortIsMalformed() {
        byte[] stored = Sections.pack(new byte[500_000]).stored();
        for (Sections.Packed wrong :
                List.of(
                        new Sections.Packed(stored, 499_999),
                        new Sections.Packed(stored, 500_001),
                        new Sections.Packed(Arrays.copyOf(stored, stored.length - 3), 500_000),
                        new Sections.Packed(new byte[100], 500_000))) {
            assertThatThrownBy(() -> SectionReader.check(wrong))
                    .isInstanceOf(MalformedException.class);
        }
    }
}
