package io.annealdb.data.http.answer;

import static io.annealdb.data.http.answer.DocumentBytes.PAGE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentBytesTest {
    @TempDir Path folder;

    private static byte[] taken(DocumentBytes document) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        document.moveTo((page, count) -> out.write(page, 0, count));
        return out.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2 * PAGE_BYTES, Long.MAX_VALUE})
    void itIsAnArrayWhereverItsPagesAre(long bytesInMemory) {
        Random random = new Random(bytesInMemory);
        byte[] model = new byte[30 * PAGE_BYTES];
        try (Spill spill = new Spill(new SpillFolder(folder, 0), bytesInMemory, () -> 0)) {
            DocumentBytes document = new DocumentBytes(() -> spill);
            for (int round = 0; round < 4; round++) {
                int size = 0;
                for (int step = 0; step < 25; step++) {
                    boolean toPageEnd = random.nextInt(4) == 0;
                    byte[] more =
                            new byte
                                    [toPageEnd
                                            ? PAGE_BYTES - size % PAGE_BYTES
                                            : 1 + random.nextInt(PAGE_BYTES)];
                    random.nextBytes(more);
                    document.put(more);
                    System.arraycopy(more, 0, model, size, more.length);
                    size += more.length;
                    int offset = random.nextInt(size);
                    document.set(offset, document.get(offset) + 1);
                    model[offset]++;
                    if (random.nextInt(5) == 0) {
                        size =
                                random.nextBoolean()
                                        ? size - size % PAGE_BYTES
                                        : random.nextInt(size);
                        document.truncate(size);
                    }
                    assertThat(document.size()).isEqualTo(size);
                }
                assertThat(Arrays.mismatch(taken(document), Arrays.copyOf(model, size)))
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void withAFullDiskMemoryTakesMoreButNotAll() {
        try (Spill spill =
                new Spill(new SpillFolder(folder, Long.MAX_VALUE / 2), PAGE_BYTES, () -> 0)) {
            DocumentBytes document = new DocumentBytes(() -> spill);
            document.put(new byte[4 * PAGE_BYTES]);
            assertThatThrownBy(() -> document.put(new byte[2 * PAGE_BYTES]))
                    .isInstanceOf(QueryException.class)
                    .hasMessageContaining("is nearly full");
            document.truncate(3);
            document.put(7);
            assertThat(taken(document)).containsExactly(0, 0, 0, 7);
        }
    }
}
