package io.annealdb.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.keyed.KeyBatch;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplayedSeriesTest {
    private final ReplayedSeries replayed = new RowCache().beginReplay();

    @Test
    void anEmptyLogHasNoKey() {
        assertThat(indexesOf(key(1), key(2))).containsExactly(-1, -1);
    }

    @Test
    void keysWithTheSameHashAreDistinguished() {
        List<SeriesKey> pair = collidingKeys();
        read(key(-1));
        read(pair.getFirst());

        assertThat(indexesOf(pair.getLast(), key(-2), pair.getFirst(), key(-1)))
                .containsExactly(-1, -1, 1, 0);

        read(pair.getLast());

        assertThat(indexesOf(pair.getLast(), pair.getFirst())).containsExactly(2, 1);
    }

    private static List<SeriesKey> collidingKeys() {
        Map<Integer, SeriesKey> byHash = new HashMap<>();
        for (int host = 1_000_000; ; host++) {
            SeriesKey key = key(host);
            SeriesKey other = byHash.put(key.hashCode(), key);
            if (other != null) {
                return List.of(other, key);
            }
        }
    }

    private static SeriesKey key(int host) {
        return SeriesKey.ofCanonical("m,host=" + host);
    }

    private void read(SeriesKey key) {
        ByteWriter log = new ByteWriter(0);
        log.writeBlock(key.bytes());
        replayed.read(new ByteReader(log.array(), 0, log.size()));
    }

    private int[] indexesOf(SeriesKey... keys) {
        KeyBatch batch = new KeyBatch();
        for (SeriesKey key : keys) {
            batch.add(key.bytes(), key.bytes().length);
        }
        int[] indexes = new int[KeyBatch.SIZE_MAX];
        replayed.indexesOf(batch, indexes);
        return Arrays.copyOf(indexes, keys.length);
    }
}
