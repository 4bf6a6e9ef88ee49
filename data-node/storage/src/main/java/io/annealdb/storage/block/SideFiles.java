package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import java.io.IOException;
import java.util.List;

/** The files beside a block file, which can all be made again: they go when it goes. */
public final class SideFiles {
    /** Of the sums of a whole shard, beside its first file. */
    public static final String DIGEST = ".digest";

    private static final List<String> SUFFIXES =
            List.of(
                    SeriesTableFile.DURABLE.suffix(),
                    SeriesTableFile.PROVISIONAL.suffix(),
                    BlockTable.FILE.suffix(),
                    FileStamps.FILE.suffix(),
                    SubcellFile.SUFFIX,
                    DIGEST);

    private SideFiles() {}

    /**
     * What tells a block file from all others.
     *
     * @param crc of the places of its sections, which have the checksum of each
     */
    record Identity(long bytes, int crc) {
        void write(ByteWriter out) {
            out.writeLong(bytes);
            out.writeInt(crc);
        }

        static Identity read(ByteReader in) {
            return new Identity(in.readLong(), in.readInt());
        }
    }

    /** Whether a name is that of such a file. */
    public static boolean is(String name) {
        return SUFFIXES.stream().anyMatch(name::endsWith);
    }

    /** What may lie beside a block file. */
    public static List<String> of(String blockFile) {
        return SUFFIXES.stream().map(suffix -> path(blockFile, suffix)).toList();
    }

    public static void remove(Directory directory, String blockFile) throws IOException {
        for (String path : of(blockFile)) {
            directory.remove(path);
        }
    }

    /** What such a file holds. */
    @FunctionalInterface
    interface Content {
        void write(RecordFile out) throws IOException;
    }

    /** Writes one beside, and gives it its name once it is whole. Nobody syncs it. */
    static void write(Directory directory, String path, LogFormat format, Content content)
            throws IOException {
        String beside = path + ".tmp";
        boolean done = false;
        try (RecordFile out =
                RecordFile.create(directory, beside, format, 0, RecordFile.SyncObserver.PLAIN)) {
            content.write(out);
            done = true;
        } finally {
            if (!done) {
                directory.remove(beside);
            }
        }
        directory.rename(beside, path);
    }

    public static String path(String blockFile, String suffix) {
        return blockFile.substring(0, blockFile.lastIndexOf('.')) + suffix;
    }
}
