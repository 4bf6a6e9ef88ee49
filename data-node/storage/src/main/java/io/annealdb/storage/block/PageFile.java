package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open side file of {@link IndexPage}s, which are read into the {@link SectionCache} one by one.
 * It says nothing that its block file does not, and nobody fsyncs it. For any thread.
 *
 * <pre>
 *   a record for each page │ head: which block file, length and checksum of each page, more │ where the head is
 * </pre>
 */
final class PageFile implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PageFile.class);

    private static final int HEAD = 1;
    private static final int PAGE = 2;
    private static final int END = 3;

    /** What kind of side file one is. */
    record Kind(String suffix, LogFormat format) {}

    /** What is to be written. */
    @FunctionalInterface
    interface Content {
        /**
         * @param head takes what {@link #takeHead} is to give
         */
        void write(IndexPage.Sink pages, ByteWriter head) throws IOException;
    }

    private final Directory directory;
    private final String path;
    private final Directory.ReadFile file;

    /** Of each page's record; one more for the end. */
    private final long[] offsets;

    /** A record has its own too, but would pass in another file of the same name. */
    private final int[] checksums;

    /**
     * Read and written without a lock: a page is immutable, and one that is missed is read again.
     */
    private final Reference<?>[] cached;

    private ByteReader head;
    private volatile boolean failed;

    static void write(BlockFile of, Kind kind, Content content) throws IOException {
        SideFiles.write(
                of.directory(),
                SideFiles.path(of.path(), kind.suffix),
                kind.format,
                out -> write(of, content, out));
    }

    private static void write(BlockFile of, Content content, RecordFile out) throws IOException {
        ByteWriter entries = new ByteWriter(256);
        ByteWriter more = new ByteWriter(256);
        content.write(
                page -> {
                    byte[] bytes = page.encode();
                    out.append(RecordFile.record(PAGE, bytes));
                    entries.writeInt(bytes.length);
                    entries.writeInt(Sections.crc(bytes));
                },
                more);
        ByteWriter head = new ByteWriter(entries.size() + more.size() + 32);
        of.identity().write(head);
        head.writeUnsigned(entries.size() / (2 * Integer.BYTES));
        head.writeBytes(entries.array(), 0, entries.size());
        head.writeBytes(more.array(), 0, more.size());
        byte[] bytes = head.toBytes();
        ByteWriter end = new ByteWriter(Sections.ENTRY_BYTES);
        new Sections.Place(
                        out.size() + RecordFile.RECORD_HEAD_BYTES,
                        bytes.length,
                        bytes.length,
                        Sections.crc(bytes))
                .write(end);
        out.append(RecordFile.record(HEAD, bytes));
        out.append(RecordFile.record(END, end.toBytes()));
    }

    /** Whether there is one; it may be of no use. */
    static boolean exists(BlockFile of, Kind kind) throws IOException {
        return of.directory().exists(SideFiles.path(of.path(), kind.suffix));
    }

    /** Empty if there is none that can be used. */
    static Optional<PageFile> open(BlockFile of, Kind kind) {
        String path = SideFiles.path(of.path(), kind.suffix);
        try {
            Directory.ReadFile file = of.directory().open(path);
            try {
                return Optional.of(new PageFile(of, path, file, readHead(file, kind.format)));
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        } catch (NoSuchFileException | FileNotFoundException e) {
            return Optional.empty(); // an earlier release wrote the block file, or another node
        } catch (IOException | MalformedException e) {
            LOG.info("{} is written anew: {}", path, e.getMessage());
            return Optional.empty();
        }
    }

    private static byte[] readHead(Directory.ReadFile file, LogFormat format) throws IOException {
        long size = file.size();
        if (size < RecordFile.HEADER_BYTES + Sections.ENTRY_BYTES
                || !Arrays.equals(
                        Sections.bytesAt(file, 0, RecordFile.HEADER_BYTES),
                        RecordFile.header(format, 0))) {
            throw new MalformedException("it is of another version, or not whole");
        }
        byte[] end = Sections.bytesAt(file, size - Sections.ENTRY_BYTES, Sections.ENTRY_BYTES);
        Sections.Place head = Sections.Place.read(new ByteReader(end, 0, end.length));
        if (head.offset() + head.storedBytes() + RecordFile.RECORD_HEAD_BYTES + end.length
                != size) {
            throw new MalformedException("it is not whole");
        }
        return head.read(file, size).stored();
    }

    private PageFile(BlockFile of, String path, Directory.ReadFile file, byte[] headBytes) {
        this.directory = of.directory();
        this.path = path;
        this.file = file;
        head = new ByteReader(headBytes, 0, headBytes.length);
        if (!SideFiles.Identity.read(head).equals(of.identity())) {
            throw new MalformedException("it is of another block file");
        }
        checksums = new int[head.readCount(head.remaining(), "pages")];
        offsets = new long[checksums.length + 1];
        offsets[0] = RecordFile.HEADER_BYTES;
        for (int page = 0; page < checksums.length; page++) {
            offsets[page + 1] = offsets[page] + RecordFile.RECORD_HEAD_BYTES + head.readInt();
            checksums[page] = head.readInt();
        }
        cached = new Reference<?>[checksums.length];
    }

    /** What the content has put into the head; once, for whoever has opened the file. */
    ByteReader takeHead() {
        ByteReader taken = head;
        head = null;
        return taken;
    }

    /** Null if the file is damaged or gone. It is removed then, and written at the next opening. */
    IndexPage page(int number) {
        Reference<?> reference = cached[number];
        Object known = reference == null ? null : reference.get();
        return known != null ? (IndexPage) known : load(number);
    }

    private IndexPage load(int number) {
        if (failed) {
            return null;
        }
        try {
            long from = offsets[number] + RecordFile.RECORD_HEAD_BYTES;
            byte[] bytes = Sections.bytesAt(file, from, (int) (offsets[number + 1] - from));
            if (Sections.crc(bytes) != checksums[number]) {
                throw new MalformedException("page " + number + " fails its checksum");
            }
            IndexPage page = IndexPage.decode(bytes);
            cached[number] = SectionCache.OF_PROCESS.add(page, page.heapBytes());
            return page;
        } catch (MalformedException
                | EOFException
                | NoSuchFileException
                | FileNotFoundException e) {
            discard(e);
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read", e);
        }
    }

    private void discard(Exception why) {
        failed = true;
        LOG.warn(
                "{} cannot be read, and is rebuilt from its block file: {}",
                path,
                why.getMessage());
        try {
            directory.remove(path);
        } catch (IOException e) {
            LOG.info("{} cannot be removed: {}", path, e.getMessage());
        }
    }

    /** Takes its pages out of the cache. */
    void evict() {
        for (int page = 0; page < cached.length; page++) {
            SectionCache.OF_PROCESS.remove(cached[page]);
            cached[page] = null;
        }
    }

    @Override
    public void close() {

        evict();
        try {
            file.close();
        } catch (IOException e) {
            LOG.info("{} cannot be closed: {}", path, e.getMessage());
        }
    }
}
