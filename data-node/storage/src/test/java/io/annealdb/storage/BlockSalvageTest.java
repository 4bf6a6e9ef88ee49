package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damage in a block file costs the blocks that it is in, and nothing else. */
class BlockSalvageTest {
    /** In the first block. */
    private static final long FIRST_BIT = 8 * 6 + 3;

    private static Fixture withOneFile(long seed) throws IOException {
        Fixture fixture = new Fixture(seed, new TestOptions().rowsPerBlock(20).build());
        fixture.store(300);
        fixture.shard.flush();
        fixture.scheduler.forget();
        assertThat(fixture.blockFiles()).hasSize(1);
        return fixture;
    }

    /** Finds the damage as a scrub does; nothing is set aside yet. */
    private static void scrub(Fixture fixture) throws IOException {
        try (FileScrub file = fixture.shard.scrub().fileAfter("").orElseThrow()) {
            assertThatThrownBy(
                            () -> {
                                while (file.step(Long.MAX_VALUE) > 0) {
                                    // the footer, the blocks, the sums
                                }
                            })
                    .isInstanceOf(DamagedException.class);
        }
    }

    private static void damage(Fixture fixture, long bit) throws IOException {
        fixture.disk.flipBit(fixture.blockFiles().get(0), bit);
        scrub(fixture);
    }

    private static Map<ModelShard.Place, ModelShard.Version> shown(Fixture fixture)
            throws IOException {
        try (ShardView view = fixture.shard.view()) {
            return ShardReads.versions(view);
        }
    }

    @Test
    void twoCopiesThatAreDamagedInDifferentPlacesHaveAllValuesBetweenThem() throws IOException {
        Fixture one = withOneFile(1);
        Fixture other = withOneFile(1);
        damage(one, FIRST_BIT);
        damage(other, 8 * other.disk.sizeOf(other.blockFiles().get(0)) / 5);

        Map<ModelShard.Place, ModelShard.Version> both = new TreeMap<>(shown(one));
        assertThat(both).hasSizeLessThan(one.model.visible().size());
        both.putAll(shown(other));

        assertThat(both).isEqualTo(one.model.visible());
        assertThat(one.shard.health()).isEqualTo(ShardHealth.DAMAGED);
        assertThat(one.setAside()).hasSize(1);
    }

    @Test
    @Tag("long")
    void whereverABitFlipsNothingIsShownThatWasNotWrittenOrWasDeleted() throws IOException {
        int salvaged = 0;
        int places = 60;
        for (int place = 0; place < places; place++) {
            Fixture fixture = withOneFile(place);
            Delete delete = fixture.rows.delete(fixture.rows.nextStamp());
            fixture.shard.storeLate(delete);
            fixture.model.store(delete);
            damage(fixture, 8 * fixture.disk.sizeOf(fixture.blockFiles().get(0)) * place / places);

            Map<ModelShard.Place, ModelShard.Version> shown = shown(fixture);
            fixture.restart();

            assertThat(fixture.model.visible().entrySet()).containsAll(shown.entrySet());
            assertThat(shown(fixture)).isEqualTo(shown);
            assertThat(fixture.shard.root().content().values()).isEqualTo(shown.size());
            salvaged += fixture.blockFiles().size();
        }
        assertThat(salvaged).isGreaterThan(places / 2);
    }

    @Test
    void aCopyOfAllBytesFindsTheDamageThatItsReceiverWouldRefuse() throws IOException {
        for (boolean flipped : new boolean[] {false, true}) {
            Fixture fixture = withOneFile(6);
            if (flipped) {
                fixture.disk.flipBit(fixture.blockFiles().get(0), FIRST_BIT);
            }
            try (PinnedFiles pinned = fixture.shard.pinFiles()) {
                PinnedFiles.PinnedFile file = pinned.files().get(0);
                for (long offset = 0; offset < file.bytes(); offset += 100) {
                    pinned.read(file, offset, 100);
                }
            }

            assertThat(fixture.shard.health())
                    .isEqualTo(flipped ? ShardHealth.DAMAGED : ShardHealth.WHOLE);
            assertThat(shown(fixture)).isNotEmpty();
        }
    }

    @Test
    void aFileThatHasTakenItsPlaceGivesNothing() throws IOException {
        Fixture fixture = withOneFile(2);
        Fixture stranger = withOneFile(3);
        fixture.disk.overwrite(
                fixture.blockFiles().get(0), stranger.disk.contentOf(stranger.blockFiles().get(0)));
        scrub(fixture);

        assertThat(shown(fixture)).isEmpty();
    }

    @Test
    void onAFullDiskTheFileStaysUntilThereIsRoomForItsBlocks() throws IOException {
        Fixture fixture = withOneFile(4);
        damage(fixture, FIRST_BIT);

        fixture.disk.fillUpAfter(100);
        assertThatThrownBy(() -> shown(fixture)).hasMessageContaining("cannot be set aside");
        fixture.disk.fillUpAfter(Long.MAX_VALUE);

        assertThat(shown(fixture)).isNotEmpty();
    }

    @Test
    void noPowerCutCostsAGoodBlock() throws IOException {
        Fixture undisturbed = withOneFile(5);
        damage(undisturbed, FIRST_BIT);
        boolean finished = false;
        for (long step = 1; !finished; step++) {
            Fixture fixture = withOneFile(5);
            damage(fixture, FIRST_BIT);
            String path = fixture.blockFiles().get(0);
            fixture.disk.crashAfter(step);
            fixture.scheduler.runAll();
            finished = !fixture.disk.isOff();
            fixture.crash();
            if (fixture.blockFiles().contains(path)) {
                scrub(fixture);
            }

            assertThat(shown(fixture)).as("step %d", step).isEqualTo(shown(undisturbed));
            assertThat(fixture.shard.health()).isEqualTo(ShardHealth.DAMAGED);
        }
    }
}
