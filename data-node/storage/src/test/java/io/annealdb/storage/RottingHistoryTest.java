package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ModelShard;
import io.annealdb.storage.testing.ModelShard.Place;
import io.annealdb.storage.testing.ModelShard.Version;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Bits of block files flip while a shard is written to, merged, and loses its power. What a read
 * gives has been written; a shard that lacks anything says so; and what other owners send again
 * makes it whole.
 */
class RottingHistoryTest {
    static LongStream fewSeeds() {
        return LongStream.range(0, 15);
    }

    static LongStream manySeeds() {
        return LongStream.range(1_000, 6_000);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    @Tag("long")
    void whatHasRottenIsSaidAndNeverAnswered(long seed) throws IOException {
        new History(seed).run(3);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("campaign")
    void whatHasRottenIsSaidAndNeverAnsweredForLong(long seed) throws IOException {
        new History(seed).run(8);
    }

    private static final class History {
        private final Fixture fixture;
        private final List<Rows> written = new ArrayList<>();
        private final List<Delete> deletes = new ArrayList<>();

        private boolean countsAllLosses = true; // a start begins to count anew

        History(long seed) throws IOException {
            fixture =
                    new Fixture(
                            seed,
                            new TestOptions()
                                    .rowsPerBlock(1 + (int) seed % 20)
                                    .compactAtFiles(3)
                                    .build());
        }

        void run(int rounds) throws IOException {
            for (int round = 0; round < rounds; round++) {
                for (int i = 0; i < 10; i++) {
                    step();
                }
                fixture.shard.flush();
                for (int flips = fixture.random.nextInt(4); flips > 0; flips--) {
                    flipBit();
                }
                for (int i = fixture.random.nextInt(8); i > 0; i--) {
                    stepOnRottenDisk();
                }
                read();
                heal();
            }
        }

        private void flipBit() {
            List<String> files = fixture.blockFiles();
            if (!files.isEmpty()) {
                String path = files.get(fixture.random.nextInt(files.size()));
                long bits = 8 * fixture.disk.sizeOf(path);
                fixture.disk.flipBit(path, fixture.random.nextLong(bits));
            }
        }

        private void step() throws IOException {
            switch (fixture.random.nextInt(10)) {
                case 0, 1, 2, 3 -> {
                    written.add(fixture.rows.mixed(1 + fixture.random.nextInt(30)));
                    fixture.store(written.get(written.size() - 1));
                }
                case 4 -> {
                    Delete delete = fixture.rows.delete(fixture.rows.anyStamp());
                    deletes.add(delete);
                    fixture.model.store(delete);
                    fixture.shard.store(delete);
                }
                case 5 -> fixture.shard.flush();
                case 6 -> fixture.scheduler.runAll();
                case 7 -> fixture.shard.compactFully();
                case 8 -> TestEngine.opened(fixture.shard).compact();
                default -> {
                    countsAllLosses = fixture.shard.health() == ShardHealth.WHOLE;
                    fixture.crash();
                }
            }
        }

        private void stepOnRottenDisk() throws IOException {
            try {
                step();
            } catch (IOException | UncheckedIOException | DamagedException e) {
                assertThat(fixture.shard.health()).isEqualTo(ShardHealth.DAMAGED);
            }
        }

        private void read() throws IOException {
            Map<Place, Version> found = Map.of();
            ShardRoot root = ShardRoot.EMPTY;
            try (ShardView view = fixture.shard.view()) {
                found = ShardReads.versions(view);
                root = fixture.shard.root();
            } catch (DamagedException e) {
                assertThat(fixture.shard.health()).isEqualTo(ShardHealth.DAMAGED);
            }
            if (fixture.shard.health() == ShardHealth.WHOLE) {
                assertThat(found).isEqualTo(fixture.model.visible());
                assertThat(root).isEqualTo(fixture.model.root());
            } else {
                assertThat(fixture.shard.losses()).isGreaterThanOrEqualTo(countsAllLosses ? 1 : 0);
                assertThat(fixture.shard.trouble()).contains(".block");
                assertThat(everWritten()).containsAll(found.entrySet());
            }
        }

        private Set<Map.Entry<Place, Version>> everWritten() {
            Set<Map.Entry<Place, Version>> all = new HashSet<>();
            for (Rows rows : written) {
                for (int row = 0; row < rows.size(); row++) {
                    int at = row;
                    ModelShard one = new ModelShard(TestEngine.GRID);
                    one.store(rows.where(each -> each == at));
                    all.addAll(one.visible().entrySet());
                }
            }
            return all;
        }

        /** As scrub and repair do: all that was ever written comes again, from other owners. */
        private void heal() throws IOException {
            readAllFiles();
            fixture.scheduler.runAll();
            for (Rows rows : written) {
                fixture.shard.store(rows);
            }
            for (Delete delete : deletes) {
                fixture.shard.store(delete);
            }
            fixture.shard.markWhole(fixture.shard.losses());
            assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
            fixture.assertHolds();
        }

        private void readAllFiles() {
            ShardScrub scrub = fixture.shard.scrub();
            Optional<FileScrub> next = scrub.fileAfter("");
            while (next.isPresent()) {
                try (FileScrub file = next.get()) {
                    while (file.step(1 << 20) > 0) {
                        // to its end
                    }
                } catch (DamagedException e) {
                    assertThat(fixture.shard.health()).isEqualTo(ShardHealth.DAMAGED);
                }
                next = scrub.fileAfter(next.get().name());
            }
        }
    }
}
