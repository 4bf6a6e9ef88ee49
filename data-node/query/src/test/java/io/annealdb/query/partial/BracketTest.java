package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BracketTest {
    private static final int KEYS = 40_000;

    /** Keys in an array, with any sample; counts its passes. */
    private static final class Keys implements RankSearch.Source {
        private final long[] keys;
        private final long[] sample;
        private int passes;

        Keys(long[] keys, long[] sample) {
            this.keys = keys;
            this.sample = sample;
        }

        @Override
        public void forEach(RankSearch.Sink sink) {
            passes++;
            sink.listed(keys, keys.length);
        }

        @Override
        public long[] sample() {
            return sample.clone();
        }

        void assertFinds(int place) {
            long[] sorted = Arrays.stream(keys).sorted().toArray();
            RankSearch search = new RankSearch(this, keys.length, place, 100);
            assertThat(search.key()).isEqualTo(sorted[place]);
            search.keyBefore().ifPresent(key -> assertThat(key).isEqualTo(sorted[place - 1]));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 300, KEYS / 2, KEYS / 100 * 95, KEYS - 1})
    void aFairSampleLeavesOnePass(int place) {
        long[] all = new Random(place).longs(KEYS).toArray();
        Keys keys = new Keys(all, Arrays.copyOf(all, KEYS / Bracket.SAMPLE_STEP));
        keys.assertFinds(place);
        assertThat(keys.passes).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, KEYS / 2, KEYS - 1})
    void aMisleadingSampleCostsPassesAlone(int place) {
        Random random = new Random(place);
        long[] all = random.longs(KEYS, -1_000_000, 1_000_000).toArray();
        new Keys(all, random.longs(300, -1_000_000, -900_000).toArray()).assertFinds(place);
        new Keys(all, random.longs(300, 900_000, 1_000_000).toArray()).assertFinds(place);
        new Keys(all, random.longs(300).toArray()).assertFinds(place);
        new Keys(new long[KEYS], new long[300]).assertFinds(place);
    }
}
