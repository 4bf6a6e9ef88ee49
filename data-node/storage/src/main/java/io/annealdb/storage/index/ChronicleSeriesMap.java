package io.annealdb.storage.index;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.owned.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.zip.CRC32C;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.compiler.CompilerUtils;

/**
 * Numbers of series in a Chronicle Map: off the heap, in a file that no other start uses. It maps a
 * 128-bit hash of the key, not the key: entries of one size fill a map of fixed size evenly, where
 * keys of many lengths overflow it long before it is full. The hash has a secret, so nobody can
 * make two keys of one hash. Puts are made by one thread at a time.
 */
final class ChronicleSeriesMap implements SeriesMap {
    /** How far a segment may grow above its even share: hashes fall unevenly. */
    private static final double BLOAT_MAX = 10;

    private static final int HASH_BYTES = 16;

    /** It asks for a flag that Java does not know; held, so that the level stays. */
    private static final Logger FLAG_ADVICE =
            Logger.getLogger(
                    "net.openhft.chronicle.core.internal.cleaner"
                            + ".ReflectionBasedByteBufferCleanerService");

    private final ChronicleMap<byte[], Long> map;
    private final long entriesMax;
    private final Hasher128 hasher;

    /** Counted here: the map would walk all of itself. */
    private long size;

    private ChronicleSeriesMap(ChronicleMap<byte[], Long> map, long entriesMax) {
        this.map = map;
        this.hasher = Hashing.xxh3_128(new SecureRandom().nextLong());
        this.entriesMax = entriesMax;
    }

    /** Makes a map for so many entries in a file that is not there yet. */
    static ChronicleSeriesMap create(Path path, long entries) throws IOException {
        FLAG_ADVICE.setLevel(Level.OFF);
        ChronicleMap<byte[], Long> map =
                ChronicleMap.of(byte[].class, Long.class)
                        .name("series")
                        .constantKeySizeBySample(new byte[HASH_BYTES])
                        .entries(entries)
                        .maxBloatFactor(BLOAT_MAX)
                        // The node closes it, also when the JVM is told to stop.
                        .skipCloseOnExitHook(true)
                        .createPersistedTo(path.toFile());
        // It has compiled classes of its own, and would keep 15 MB of what the compiler has read.
        CompilerUtils.CACHED_COMPILER.close();
        try {
            OwnerOnly.correct(path);
            takeRoom(path);
        } catch (IOException e) {
            map.close();
            Files.deleteIfExists(path);
            throw e;
        }
        return new ChronicleSeriesMap(map, entries);
    }

    /**
     * Makes the file take the room on disk that it will need: it is born with holes, and a hole
     * that the disk cannot fill later is a fault in the middle of a memory access.
     */
    private static void takeRoom(Path path) throws IOException {
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer chunk = ByteBuffer.allocate(1 << 18);
            for (long at = 0; at < file.size(); at += chunk.limit()) {
                chunk.clear();
                file.read(chunk, at);
                chunk.flip();
                file.write(chunk, at);
            }
        }
    }

    private byte[] hash(SeriesKey key) {
        HashValue128 hash = hasher.hashBytesTo128Bits(key.bytes());
        return ByteBuffer.allocate(HASH_BYTES)
                .putLong(hash.getMostSignificantBits())
                .putLong(hash.getLeastSignificantBits())
                .array();
    }

    @Override
    public int get(SeriesKey key) {
        byte[] hash = hash(key);
        Long entry = map.get(hash);
        return entry != null && entry == entry(hash, entry.intValue()) ? entry.intValue() : -1;
    }

    /** Pages come back from the disk unchecked: a changed number would be another series'. */
    private static long entry(byte[] hash, int id) {
        CRC32C checksum = new CRC32C();
        checksum.update(hash);
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            checksum.update(id >>> shift);
        }
        return checksum.getValue() << Integer.SIZE | Integer.toUnsignedLong(id);
    }

    @Override
    public boolean put(SeriesKey key, int id) {
        if (size >= entriesMax) {
            return false;
        }
        byte[] hash = hash(key);
        size += map.put(hash, entry(hash, id)) == null ? 1 : 0;
        return true;
    }

    @Override
    public void close() {
        map.close();
    }
}
