package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.TimeRange;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashSlotTest {
    @ParameterizedTest
    @CsvSource({"3, 3, 3", "4, 6, 2", "2, 8, 2", "3, 4, 1", "1, 5, 1"})
    void allShardsOfAHashAreInOnePart(int inOneGroup, int inAnother, int parts) {
        List<ShardSource> shards = new ArrayList<>();
        for (int count : List.of(inOneGroup, inAnother)) {
            for (int index = 0; index < count; index++) {
                shards.add(
                        new FakeShard(index, new TimeRange(0, 1), 1)
                                .in(new HashSlot(index, count)));
            }
        }

        assertThat(HashSlot.commonDivisor(shards)).isEqualTo(parts);
        for (int hash = 0; hash < inOneGroup * inAnother; hash++) {
            assertThat(HashSlot.having(shards, hash % parts, parts))
                    .hasSize(shards.size() / parts)
                    .contains(
                            shards.get(hash % inOneGroup),
                            shards.get(inOneGroup + hash % inAnother));
        }
    }
}
