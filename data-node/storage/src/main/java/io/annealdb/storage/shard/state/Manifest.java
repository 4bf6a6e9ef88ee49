package io.annealdb.storage.shard.state;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.LogFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Which block files belong to a shard; what it does not name is not there.
 *
 * @param nextFile number of the next file; never used before
 * @param firstSegment first segment of the log whose rows are in no file
 * @param deletes generation of the log of deletes
 * @param journal place in the {@link Journal} of the first rows that are in no file
 */
public record Manifest(
        long nextFile, long firstSegment, long deletes, long journal, List<Entry> files) {
    public static final String NAME = "manifest";
    private static final LogFormat FORMAT = new LogFormat("ANMF", 3);

    /**
     * A file.
     *
     * @param crc32c over the whole file
     * @param deletesApplied how many of the shard's deletes, in the order of their log, hide
     *     nothing in it any more
     */
    public record Entry(String name, long bytes, int crc32c, int deletesApplied) {
        Entry withDeletesApplied(int deletes) {
            return new Entry(name, bytes, crc32c, deletes);
        }
    }

    public Manifest {
        files = List.copyOf(files);
    }

    /** After a flush. */
    Manifest after(long segment, long place) {
        return new Manifest(nextFile, segment, deletes, place, files);
    }

    Manifest withDeletes(long generation) {
        return new Manifest(nextFile, firstSegment, generation, journal, files);
    }

    Manifest with(long next, List<Entry> some) {
        return new Manifest(next, firstSegment, deletes, journal, some);
    }

    public void replace(Directory directory, String folder) throws IOException {
        ByteWriter out = new ByteWriter(256);
        out.writeUnsigned(nextFile);
        out.writeUnsigned(firstSegment);
        out.writeUnsigned(deletes);
        out.writeUnsigned(journal);
        out.writeUnsigned(files.size());
        for (Entry file : files) {
            out.writeText(file.name());
            out.writeUnsigned(file.bytes());
            out.writeInt(file.crc32c());
            out.writeUnsigned(file.deletesApplied());
        }
        ChecksummedFile.replace(directory, folder, NAME, FORMAT, out.toBytes());
    }

    public Manifest withNoDeleteApplied() {
        List<Entry> all = files.stream().map(file -> file.withDeletesApplied(0)).toList();
        return new Manifest(nextFile, firstSegment, deletes, journal, all);
    }

    /**
     * @throws DamagedException if it is not whole
     */
    public static Manifest read(Directory directory, String folder) throws IOException {
        String path = folder + "/" + NAME;
        ChecksummedFile.Content content = ChecksummedFile.content(directory, path, FORMAT);
        byte[] payload = content.payload();
        try {
            ByteReader in = new ByteReader(payload, 0, payload.length);
            long nextFile = in.readUnsigned();
            long firstSegment = in.readUnsigned();
            long deletes = in.readUnsigned();
            long journal = content.version() < 3 ? 0 : in.readUnsigned();
            int count = in.readCount(in.remaining(), "files");
            List<Entry> files = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                files.add(
                        new Entry(
                                in.readText(),
                                in.readUnsigned(),
                                in.readInt(),
                                in.readCount(Integer.MAX_VALUE, "deletes")));
            }
            in.end();
            return new Manifest(nextFile, firstSegment, deletes, journal, files);
        } catch (MalformedException e) {
            throw new DamagedException(path + ": " + e.getMessage());
        }
    }
}
