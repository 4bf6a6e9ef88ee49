package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LoserTreeTest {
    private record Entry(long key, int stream) {}

    @Test
    void streamsAreMergedByKeyThenNumber() {
        Random random = new Random(3);
        for (int streams = 0; streams < 40; streams++) {
            List<List<Long>> keys = new ArrayList<>();
            List<Entry> all = new ArrayList<>();
            for (int stream = 0; stream < streams; stream++) {
                List<Long> own = random.longs(random.nextInt(20), -9, 9).sorted().boxed().toList();
                keys.add(own);
                for (long key : own) {
                    all.add(new Entry(key, stream));
                }
            }
            all.sort(Comparator.comparingLong(Entry::key).thenComparingInt(Entry::stream));
            assertThat(merged(keys)).isEqualTo(all);
        }
    }

    private static List<Entry> merged(List<List<Long>> keys) {
        int[] next = new int[keys.size()];
        LoserTree tree = LoserTree.of(keys.stream().mapToLong(own -> key(own, 0)).toArray(), null);
        List<Entry> merged = new ArrayList<>();
        for (int stream = tree.winner(); stream >= 0; stream = tree.winner()) {
            merged.add(new Entry(keys.get(stream).get(next[stream]), stream));
            tree.advance(key(keys.get(stream), ++next[stream]));
        }
        return merged;
    }

    private static long key(List<Long> keys, int at) {
        return at < keys.size() ? keys.get(at) : LoserTree.END;
    }
}
