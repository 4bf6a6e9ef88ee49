package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.ZstdFrames;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The format of block files, which other nodes and later versions read. */
class BlockFileTest {
    /** A few rows of every type, irregular and not, under two stamps. */
    private static Rows.Builder goldenRows() {
        Rows.Builder rows = Rows.builder();
        SeriesKey regular = SeriesKey.ofCanonical("cpu,host=a");
        SeriesKey mixed = SeriesKey.ofCanonical("cpu,host=b");
        Stamp first = new Stamp(Stamp.hlcOf(1_000, 0), 1, 1);
        Stamp second = new Stamp(Stamp.hlcOf(1_000, 1), 2, 3);
        for (int i = 0; i < 150; i++) {
            Map<String, FieldValue> fields = new HashMap<>();
            fields.put("usage", new FieldValue.FloatValue(i / 4.0));
            fields.put("count", new FieldValue.IntegerValue(i * i));
            rows.add(regular, i * 4, i < 100 ? first : second, fields);
        }
        for (int i = 0; i < 9; i++) {
            Map<String, FieldValue> fields = new HashMap<>();
            fields.put("state", new FieldValue.StringValue(i % 2 == 0 ? "on" : "off"));
            fields.put("up", new FieldValue.BooleanValue(i % 3 == 0));
            fields.put("odd", new FieldValue.FloatValue(Math.sqrt(i)));
            rows.add(mixed, i * i, second, fields);
        }
        return rows;
    }

    /** The same, and doubles that came out of sums, and some that come again and again. */
    private static Fixture golden() throws IOException {
        Rows.Builder rows = goldenRows();
        SeriesKey computed = SeriesKey.ofCanonical("mem,host=c");
        Stamp stamp = new Stamp(Stamp.hlcOf(1_000, 1), 2, 3);
        double sum = 0;
        for (int i = 0; i < 60; i++) {
            sum += i % 7 * 0.1;
            Map<String, FieldValue> fields = new HashMap<>();
            fields.put("sum", new FieldValue.FloatValue(sum));
            fields.put("again", new FieldValue.FloatValue(Math.sqrt(2 + i % 3)));
            rows.add(computed, i * 10, stamp, fields);
        }
        return stored(rows.build());
    }

    private static Fixture stored(Rows rows) throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().rowsPerBlock(100).build());
        fixture.store(rows);
        fixture.shard.flush();
        return fixture;
    }

    private static byte[] goldenBytes() throws IOException {
        try (InputStream in = BlockFileTest.class.getResourceAsStream("golden-v2.block")) {
            return in.readAllBytes();
        }
    }

    private static BlockFile open(byte[] bytes) throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        disk.put("golden.block", bytes);
        Map<SeriesKey, Integer> ids = new HashMap<>();
        return BlockFile.open(
                disk, "golden.block", silent(), key -> ids.computeIfAbsent(key, k -> ids.size()));
    }

    @Test
    void theGoldenFileIsReadAsItWasMeant() throws IOException {
        Fixture source = golden();
        BlockFile file = open(goldenBytes());
        scrub(file);
        List<SeriesKey> keys = new ArrayList<>();
        SeriesCursor series = file.read(Sections.SERIES, SeriesCursor::new);
        while (series.next()) {
            keys.add(series.key());
        }
        assertThat(keys)
                .containsExactly(
                        SeriesKey.ofCanonical("cpu,host=a"),
                        SeriesKey.ofCanonical("cpu,host=b"),
                        SeriesKey.ofCanonical("mem,host=c"));
        assertThat(file.blockCount()).isEqualTo(4);
        assertThat(file.summary().rows()).isEqualTo(219);
        assertThat(file.summary().values()).isEqualTo(447);
        assertThat(file.summary().minStamp()).isEqualTo(new Stamp(Stamp.hlcOf(1_000, 0), 1, 1));
        assertThat(file.summary().maxStamp()).isEqualTo(new Stamp(Stamp.hlcOf(1_000, 1), 2, 3));
        DigestGrid grid = file.digest();
        assertThat(grid.total()).isEqualTo(source.model.root().content());
        SeriesSummary.Column[] statistics =
                file.statistics()
                        .cursor()
                        .around(1)
                        .of(new BlockCursor(file), 1, new int[] {1, -1, 0});
        assertThat(statistics[1]).isNull();
        assertThat(statistics[2])
                .isEqualTo(
                        new SeriesSummary.Column(
                                FieldType.INTEGER,
                                100 * 100,
                                149 * 149,
                                java.util.stream.LongStream.range(100, 150).map(i -> i * i).sum(),
                                100 * 100,
                                149 * 149));
        assertThat(Double.longBitsToDouble(statistics[0].max())).isEqualTo(149 / 4.0);
    }

    /**
     * If this fails the format has changed: give it a new version, and keep reading the old one.
     */
    @Test
    void theSameRowsGiveTheGoldenFileByteForByte() throws IOException {
        Fixture fixture = golden();
        assertThat(fixture.disk.contentOf(fixture.blockFiles().get(0))).isEqualTo(goldenBytes());
    }

    private Fixture pods(int count) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int pod = 0; pod < count; pod++) {
            rows.add(
                    SeriesKey.ofCanonical("cpu,pod=p" + pod),
                    pod % 100,
                    new Stamp(Stamp.hlcOf(1_000, 0), 1, 1),
                    Map.of("count", new FieldValue.IntegerValue(pod)));
        }
        return stored(rows.build());
    }

    private static BlockReader readerOf(Fixture fixture) throws IOException {
        String path = fixture.blockFiles().getFirst();
        BlockFile file = BlockFile.open(fixture.disk, path, silent(), SeriesKey::hashCode);
        return new BlockReader(file, true, ColumnArrays.usedAgain());
    }

    @Test
    void blocksFarApartAreFetchedAloneAlsoAfterSomeInARow() throws IOException {
        Fixture fixture = pods(40_000);
        BlockReader reader = readerOf(fixture);
        int inARow = 5_000;
        for (int block = 0; block < inARow; block++) {
            reader.times(block);
        }
        long bytes = fixture.disk.bytesRead();
        int last = reader.file().blockCount() - 1;

        for (int block = inARow; block <= last; block += 1_000) {
            assertThat(reader.times(block)[0]).isEqualTo(reader.index().minTime(block));
        }

        assertThat(fixture.disk.bytesRead() - bytes)
                .isLessThan((reader.index().offset(last) - reader.index().offset(inARow)) / 4);
    }

    @Test
    void smallBlocksWithSmallGapsAreFetchedTogether() throws IOException {
        Fixture fixture = pods(5_000);
        BlockReader reader = readerOf(fixture);
        reader.times(0);
        long reads = fixture.disk.reads();

        for (int block = 20; block < reader.file().blockCount(); block += 20) {
            assertThat(reader.times(block)[0]).isEqualTo(reader.index().minTime(block));
        }

        assertThat(fixture.disk.reads() - reads).isLessThan(20);
    }

    static BlockFile.Observer silent() {
        return new BlockFile.Observer() {
            @Override
            public void blockRead() {}

            @Override
            public void damaged(BlockFile file, String why) {}
        };
    }

    private static void scrub(BlockFile file) {
        BlockFileScrub scrub = new BlockFileScrub(file, TestEngine.GRID);
        while (scrub.step(100) > 0) {
            // one step reads a block or two
        }
    }

    @Test
    void aFooterWhoseSumsAreNotThoseOfItsValuesIsFoundThoughEveryChecksumIsRight()
            throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        disk.put("f.block", withOtherSums(goldenBytes()));
        BlockFile file = BlockFile.open(disk, "f.block", silent(), key -> key.hashCode() & 0xFFFF);
        assertThatThrownBy(() -> scrub(file)).hasMessageContaining("sums of its footer");
    }

    /**
     * The digest is the last section: it is taken out, changed, put back, and the tail made anew.
     */
    private static byte[] withOtherSums(byte[] whole) {
        int entries = Sections.COUNT * Sections.ENTRY_BYTES;
        int tail = whole.length - entries - FileSummary.BYTES - 10;
        ByteReader in = new ByteReader(whole, tail, whole.length);
        Sections.Place[] places = new Sections.Place[Sections.COUNT];
        for (int i = 0; i < places.length; i++) {
            places[i] = Sections.Place.read(in);
        }
        Sections.Place digest = places[Sections.DIGEST];
        byte[] raw = ZstdFrames.decompress(whole, (int) digest.offset(), tail, digest.rawBytes());
        raw[raw.length - 12] ^= 1;
        byte[] stored = Sections.pack(raw).stored();
        places[Sections.DIGEST] =
                new Sections.Place(
                        digest.offset(), stored.length, raw.length, Sections.crc(stored));
        ByteWriter newTail = new ByteWriter(256);
        for (Sections.Place place : places) {
            place.write(newTail);
        }
        newTail.writeBytes(whole, tail + entries, tail + entries + FileSummary.BYTES);
        newTail.writeInt(Sections.crc(newTail.toBytes()));
        ByteWriter out = new ByteWriter(whole.length);
        out.writeBytes(whole, 0, (int) digest.offset());
        out.writeBytes(stored, 0, stored.length);
        out.writeBytes(newTail.array(), 0, newTail.size());
        out.writeBytes(whole, whole.length - 6, whole.length);
        return out.toBytes();
    }

    @Test
    void blocksThatFollowOneAnotherAreReadTogether() throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = new Stamp(Stamp.hlcOf(1_000, 0), 1, 1);
        Random random = new Random(1);
        for (int series = 0; series < 2_000; series++) {
            SeriesKey key = SeriesKey.ofCanonical("cpu,host=h" + series);
            for (int time = random.nextInt(20); time >= 0; time--) {
                rows.add(
                        key,
                        time,
                        stamp,
                        Map.of("v", new FieldValue.IntegerValue(random.nextInt())));
            }
        }
        Fixture source = stored(rows.build());
        SimulatedDirectory disk = new SimulatedDirectory(random);
        disk.put("f.block", source.disk.contentOf(source.blockFiles().get(0)));
        Map<SeriesKey, Integer> ids = new HashMap<>();
        BlockFile file =
                BlockFile.open(
                        disk,
                        "f.block",
                        silent(),
                        key -> ids.computeIfAbsent(key, k -> ids.size()));
        long before = disk.reads();
        BlockReader reader = new BlockReader(file, false, ColumnArrays.usedOnce());
        for (int block = 0; block < file.blockCount(); block++) {
            reader.decoder(block);
        }
        assertThat(file.blockCount()).isEqualTo(2_000);
        assertThat(disk.reads() - before).isLessThan(12);
    }

    @Test
    void aFlippedBitIsDamageWhereverItIs() throws IOException {
        byte[] whole = goldenBytes();
        for (int at = 0; at < whole.length; at++) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(at));
            disk.put("f.block", whole);
            disk.flipBit("f.block", 8L * at + at % 8);
            int place = at;
            assertThatThrownBy(() ->
                            scrub(
                                    BlockFile.open(
                                            disk,
                                            "f.block",
                                            silent(),
                                            key -> key.hashCode() & 0xFFFF)))
                    .as("byte " + place)
                    .isInstanceOf(DamagedException.class);
        }
    }

    @Test
    void aFileCutAnywhereIsDamaged() throws IOException {
        byte[] whole = goldenBytes();
        for (int size = 0; size < whole.length; size += 7) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(size));
            disk.put("f.block", whole);
            disk.cut("f.block", size);
            assertThatThrownBy(() -> BlockFile.open(disk, "f.block", silent(), key -> 1))
                    .isInstanceOf(DamagedException.class);
        }
    }

    @Test
    void filesAreCopiedToAnotherShardAsTheyAre() throws IOException {
        Fixture source = new Fixture(2);
        Fixture target = new Fixture(3);
        for (int i = 0; i < 3; i++) {
            Rows rows = source.rows.mixed(80);
            source.store(rows);
            target.model.store(rows);
            source.shard.flush();
        }
        target.store(20);
        try (var pins = source.shard.pinFiles();
                var intake = target.shard.receiveFiles()) {
            source.store(5); // comes after the pins
            source.shard.flush();
            source.scheduler.runAll();
            for (var file : pins.files()) {
                for (long at = 0; at < file.bytes(); at += 1000) {
                    intake.append(file, at, pins.read(file, at, 1000));
                }
                intake.finish(file);
            }
            assertThat(target.shard.rowCount()).isEqualTo(20);
            intake.commit();
        }
        target.assertHolds();
        target.crash();
        target.assertHolds();
        assertThat(target.shard.highestStamp())
                .isGreaterThanOrEqualTo(source.model.visible().firstEntry().getValue().stamp());
    }
}
