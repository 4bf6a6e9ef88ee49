package io.annealdb.storage.shard.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotMapTest {
    private static final List<String> NAMES =
            IntStream.range(0, 200).mapToObj(i -> "m" + i).toList();

    @Test
    void eachSnapshotStaysAsTheMapWas() {
        Random random = new Random(1);
        SnapshotMap<Integer> map = new SnapshotMap<>();
        Map<String, Integer> model = new HashMap<>();
        List<MapSnapshot<Integer>> snapshots = new ArrayList<>();
        List<Map<String, Integer>> expected = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            if (random.nextInt(50) == 0) {
                map.remove(name);
                model.remove(name);
            } else {
                map.put(name, step);
                model.put(name, step);
            }
            assertThat(map.get(name)).isEqualTo(model.get(name));
            if (random.nextInt(3) == 0) {
                snapshots.add(map.snapshot(-1));
                expected.add(Map.copyOf(model));
            }
        }

        for (int i = 0; i < snapshots.size(); i++) {
            Map<String, Integer> then = expected.get(i);
            assertThat(NAMES.stream().map(snapshots.get(i)::get).toList())
                    .isEqualTo(NAMES.stream().map(name -> then.getOrDefault(name, -1)).toList());
        }
        Map<String, Integer> all = new HashMap<>();
        map.forEach(all::put);
        assertThat(all).isEqualTo(model);
    }
}
