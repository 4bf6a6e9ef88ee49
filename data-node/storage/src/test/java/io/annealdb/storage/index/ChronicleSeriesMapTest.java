package io.annealdb.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChronicleSeriesMapTest {
    @Test
    void aNumberThatChangesInTheFileIsNotFound(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("series.map");
        SeriesKey key = SeriesKey.ofCanonical("cpu,host=a");
        int number = 0x5A594857; // "WHYZ" in the file
        try (SeriesMap map = ChronicleSeriesMap.create(path, 100);
                RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            map.put(key, number);
            assertThat(map.get(key)).isEqualTo(number);

            file.seek(Files.readString(path, StandardCharsets.ISO_8859_1).indexOf("WHYZ"));
            file.write('V');

            assertThat(map.get(key)).isEqualTo(-1);
            map.put(key, number);
            assertThat(map.get(key)).isEqualTo(number);
        }
    }
}
