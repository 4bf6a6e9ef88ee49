package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.FixedClusterView;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads of a copy that has lost a file while it was closed. */
class LocalReadsTest {
    private static final NodeId SELF = new NodeId(1);
    private static final ShardId SHARD = new ShardId(5);
    private static final ColumnQuestion.Fields FIELDS = new ColumnQuestion.Fields("cpu");

    private final StepScheduler time = new StepScheduler(Instant.EPOCH);
    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private LocalReads reads;

    @BeforeEach
    void loseAFileAtRest() throws IOException {
        LocalEngine engine =
                LocalEngine.open(EngineOptions.small(), disk, time, time, new MetricRegistry());
        OwnedShards shards = new OwnedShards(engine, SELF, "here:1");
        ClusterImage image = OneShardImage.of(engine.folderId(), 0, 1);
        shards.follow(image);
        HeldShard shard = (HeldShard) engine.shard(SHARD).orElseThrow();
        for (String field : List.of("lost", "kept")) {
            shard.store(
                    Rows.builder()
                            .add(
                                    SeriesKey.of("cpu", Map.of()),
                                    1,
                                    new Stamp(1, 1, 1),
                                    Map.of(field, new FieldValue.FloatValue(1.5)))
                            .build());
            shard.flush();
        }
        assertThat(shard.rest()).isTrue();
        disk.remove("data/db/autogen/5/000000000001.block");
        reads =
                new LocalReads(
                        SELF,
                        new FixedClusterView(image),
                        shards,
                        copy -> List.of(),
                        copy -> Optional.empty(),
                        LocalReads.Check.NONE,
                        time,
                        1);
    }

    @Test
    void theQueryThatOpensItIsRefused() {
        assertThatThrownBy(() -> reads.ask(SHARD, FIELDS, false, Holding.UNBOUNDED))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("000000000001.block is gone");
    }

    @Test
    void itsFilesAreNotGivenAsAWholeCopy() {
        assertThatThrownBy(() -> reads.files(SHARD)).isInstanceOf(RefusedException.class);
    }

    @Test
    void itsRootIsNotGivenAsThatOfAWholeCopy() {
        assertThatThrownBy(() -> reads.rootOfWhole(SHARD)).isInstanceOf(RefusedException.class);
    }

    @Test
    void whatIsLeftCanBeReadAsItIs() {
        assertThat(reads.ask(SHARD, FIELDS, true, Holding.UNBOUNDED)).containsOnlyKeys("kept");
    }
}
