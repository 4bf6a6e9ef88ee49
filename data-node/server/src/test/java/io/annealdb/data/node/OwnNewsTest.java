package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.gossip.Rumour;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnNewsTest {
    @Test
    void ofVeryManyShardsThoseWrittenLastAreGossiped() {
        Map<ShardId, Long> roots = new HashMap<>();
        Map<ShardId, Stamp> written = new HashMap<>();
        for (long shard = 1; shard <= 30_000; shard++) {
            roots.put(new ShardId(shard * 1_000), -shard);
            written.put(new ShardId(shard * 1_000), new Stamp(shard == 1 ? 99_999 : shard, 1, 1));
        }

        byte[] body = OwnNews.encodeRoots(roots, written);

        assertThat(body.length).isLessThanOrEqualTo(Rumour.BODY_BYTES_MAX);
        assertThat(OwnNews.decodeRoots(body))
                .containsEntry(new ShardId(1_000), -1L)
                .containsEntry(new ShardId(30_000_000), -30_000L)
                .doesNotContainKey(new ShardId(2_000));
    }
}
