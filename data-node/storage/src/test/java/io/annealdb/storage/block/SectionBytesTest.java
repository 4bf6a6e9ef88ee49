package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.ZstdFrames;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectionBytesTest {
    /** Any reader takes it for bytes that were packed in one. */
    @ParameterizedTest
    @CsvSource({"0, 256", "100, 256", "3000000, 4", "3000000, 256"})
    void aLongSectionIsPackedAsItComes(int size, int letters) throws IOException {
        Random random = new Random(1);
        ByteWriter head = new ByteWriter(16);
        head.writeUnsigned(size);
        ByteWriter raw = new ByteWriter(size + 16);
        raw.writeUnsigned(size);
        try (SectionBytes section = new SectionBytes()) {
            for (int i = 0; i < size; i++) {
                int letter = random.nextInt(letters);
                raw.writeByte(letter);
                section.out().writeByte(letter);
                section.written();
            }
            assertThat(section.out().size()).isLessThan(1 << 20);
            Sections.Packed packed = section.end(head);
            byte[] read =
                    packed.stored().length == packed.rawBytes()
                            ? packed.stored()
                            : ZstdFrames.decompress(
                                    packed.stored(), 0, packed.stored().length, packed.rawBytes());
            assertThat(read).isEqualTo(raw.toBytes());
        }
    }
}
