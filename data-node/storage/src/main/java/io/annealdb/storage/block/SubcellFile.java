package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@link FileSubcells} on disk, beside their block file. Like a {@link PageFile} it says nothing
 * that the block file does not, and nobody fsyncs it: one that is gone, cut short or of another
 * file is made anew.
 *
 * <pre>
 *   record 1: which block file, how many series, bits │ records 2: prefixes │ records 3: sums
 * </pre>
 */
final class SubcellFile {
    private static final Logger LOG = LoggerFactory.getLogger(SubcellFile.class);

    static final String SUFFIX = ".subcells";

    static final LogFormat FORMAT = new LogFormat("ANBC", 1);

    private static final int HEAD = 1;
    private static final int PREFIXES = 2;
    private static final int SUMS = 3;

    /** Of a record. */
    private static final int SUMS_MAX = 1 << 15;

    private SubcellFile() {}

    /** No loss if the disk refuses. */
    static void writeBeside(BlockFile file, FileSubcells subcells) {
        String to = SideFiles.path(file.path(), SUFFIX);
        try {
            write(file.directory(), to, file.identity(), subcells);
        } catch (IOException e) {
            LOG.info("{} is written when a comparison asks for it: {}", to, e.getMessage());
        }
    }

    /** Empty if there are none that can be used. */
    static Optional<FileSubcells> readBeside(BlockFile file) {
        String from = SideFiles.path(file.path(), SUFFIX);
        try {
            return Optional.of(read(file.directory(), from, file.identity()));
        } catch (NoSuchFileException | FileNotFoundException e) {
            return Optional.empty(); // an older release wrote the file, or another node
        } catch (IOException | MalformedException | IllegalArgumentException e) {
            LOG.info("{} is written anew: {}", from, e.getMessage());
            return Optional.empty();
        }
    }

    static void write(
            Directory directory, String path, SideFiles.Identity of, FileSubcells subcells)
            throws IOException {
        SideFiles.write(
                directory,
                path,
                FORMAT,
                out -> {
                    ByteWriter head = new ByteWriter(32);
                    of.write(head);
                    head.writeUnsigned(subcells.seriesCount());
                    head.writeByte(subcells.prefixBits());
                    head.writeByte(subcells.sums().bits());
                    head.writeLong(windows(subcells.sums()));
                    out.append(RecordFile.record(HEAD, head.toBytes()));
                    PackedList prefixes = subcells.prefixes();
                    prefixes.write(record -> out.append(RecordFile.record(PREFIXES, record)));
                    for (int window = 0; window < GridGeometry.WINDOWS; window++) {
                        if (!subcells.sums().isEmpty(window)) {
                            write(subcells.sums(), window, out);
                        }
                    }
                });
    }

    /** Those with values, a bit each. */
    private static long windows(SubcellSums sums) {
        long windows = 0;
        for (int window = 0; window < GridGeometry.WINDOWS; window++) {
            windows |= sums.isEmpty(window) ? 0 : 1L << window;
        }
        return windows;
    }

    private static void write(SubcellSums sums, int window, RecordFile out) throws IOException {
        int end = 1 << sums.bits();
        for (int from = 0; from < end; from += SUMS_MAX) {
            int to = Math.min(end, from + SUMS_MAX);
            ByteWriter record = new ByteWriter((to - from) * Long.BYTES + 8);
            record.writeByte(window);
            record.writeUnsigned(from);
            for (int prefix = from; prefix < to; prefix++) {
                record.writeLong(sums.sum(window, prefix));
            }
            out.append(RecordFile.record(SUMS, record.toBytes()));
        }
    }

    /**
     * @throws IOException if there is none, or a later version wrote it
     * @throws MalformedException if it is not whole, or of another block file
     */
    static FileSubcells read(Directory directory, String path, SideFiles.Identity of)
            throws IOException {
        Reader reader = new Reader(of);
        RecordScan scan = RecordScan.scanUpToDamage(directory, path, FORMAT, reader::take);
        if (scan.damaged() || scan.torn() || !reader.isWhole()) {
            throw new MalformedException("it is not whole");
        }
        return new FileSubcells(reader.prefixBits, reader.prefixes, reader.sums);
    }

    private static final class Reader {
        private final SideFiles.Identity of;
        private PackedList prefixes; // null before the head
        private int prefixBits;
        private int part;
        private SubcellSums sums;
        private long windowsLeft;
        private int next; // subcell of the first of these

        Reader(SideFiles.Identity of) {
            this.of = of;
        }

        void take(int kind, byte[] payload, long position) {
            ByteReader in = new ByteReader(payload, 0, payload.length);
            switch (kind) {
                case HEAD -> head(in);
                case PREFIXES -> prefixes(in);
                case SUMS -> sums(in);
                default -> throw new MalformedException("a record of kind " + kind);
            }
        }

        private void head(ByteReader in) {
            if (!SideFiles.Identity.read(in).equals(of)) {
                throw new MalformedException("it is of another block file");
            }
            prefixes = PackedList.ofParts(in.readCount(Integer.MAX_VALUE - 1, "series"));
            prefixBits = in.readByte();
            sums = SubcellSums.ofBits(in.readByte());
            windowsLeft = in.readLong();
        }

        private void prefixes(ByteReader in) {
            while (in.remaining() > 0) {
                prefixes.readPart(part++, in);
            }
        }

        private void sums(ByteReader in) {
            int window = in.readByte();
            int from = in.readCount(1L << sums.bits(), "as a subcell");
            if (window != Long.numberOfTrailingZeros(windowsLeft) || from != next) {
                throw new MalformedException("sums are missing");
            }
            while (in.remaining() > 0) {
                sums.add(window, (long) next++ << Long.SIZE - sums.bits(), in.readLong());
            }
            if (next == 1 << sums.bits()) {
                windowsLeft &= windowsLeft - 1;
                next = 0;
            }
        }

        boolean isWhole() {
            return prefixes != null && part == prefixes.parts() && windowsLeft == 0;
        }
    }
}
