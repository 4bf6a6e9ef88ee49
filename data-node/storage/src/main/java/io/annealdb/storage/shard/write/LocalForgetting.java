package io.annealdb.storage.shard.write;

import io.annealdb.points.Rows;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockFileWriter;
import io.annealdb.storage.cache.CachedSeries;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps what witnesses name in block files of its own, in a folder that the next start removes, and
 * has them left out of a full compaction.
 *
 * <pre>
 *   values that a witness names ─▶ ….tmp/….block ─▶ {@link ForgottenValues} ─▶ {@link FullCompaction}
 * </pre>
 */
public final class LocalForgetting implements Forgetting {
    /**
     * Of a witness; with more, the smaller half is merged, since each that is open takes memory.
     */
    private static final int FILES_MAX = 64;

    private final ShardState shard;
    private final Rewrites rewrites;
    private final Directory directory;
    private final String folder;
    private final List<List<ShardFile>> named = new ArrayList<>();
    private boolean closed;

    public LocalForgetting(ShardState shard, Rewrites rewrites, int witnesses) throws IOException {
        if (witnesses < 1) {
            throw new IllegalArgumentException(witnesses + " witnesses");
        }
        this.shard = shard;
        this.rewrites = rewrites;
        this.directory = shard.services().root();
        this.folder = shard.files().folder() + "/" + shard.files().newName() + ".tmp";
        Stream.generate(ArrayList<ShardFile>::new).limit(witnesses).forEach(named::add);
        shard.makeFoldersAlone();
        directory.makeFolder(folder);
        shard.guests().incrementAndGet();
    }

    private interface Content {
        void write(BlockFileWriter writer) throws IOException;
    }

    @Override
    public void add(int witness, Rows values, RewritePace pace) throws IOException {
        if (values.isEmpty()) {
            return;
        }
        RowCache cache = new RowCache();
        cache.append(values, cache.prepare(values, shard.services().index()::idOf));
        List<ShardFile> files = named.get(witness);
        List<CachedSeries> sorted = Arrays.asList(cache.seriesByKey());
        files.add(
                file(writer ->
                        CacheOutput.write(
                                cache,
                                sorted,
                                cache.mark(),
                                KeptDeletes.NONE,
                                Long.MAX_VALUE,
                                writer)));
        if (files.size() > FILES_MAX) {
            files.sort(Comparator.comparingLong(file -> file.entry().bytes()));
            mergeInto(files.subList(0, FILES_MAX / 2), pace);
        }
    }

    private void mergeInto(List<ShardFile> files, RewritePace pace) throws IOException {
        Snapshot inputs = Snapshot.ofFiles(files, KeptDeletes.NONE);
        ShardFile merged =
                file(writer ->
                        new FileMerge(
                                        shard.services(),
                                        inputs,
                                        ForgottenValues.NONE,
                                        (read, written) -> {
                                            shard.checkNotClosing(read, written);
                                            pace.after(read, written);
                                        },
                                        writer)
                                .write());
        files.forEach(this::remove);
        files.clear();
        files.add(merged);
    }

    private ShardFile file(Content content) throws IOException {
        String name = shard.files().newName();
        String path = folder + "/" + name;
        BlockFileWriter.Written written;
        try (BlockFileWriter writer =
                new BlockFileWriter(
                        directory,
                        path,
                        shard.spec().grid(),
                        shard.services().options().rowsPerBlock())) {
            content.write(writer);
            written = writer.finish();
        }
        return new ShardFile(
                BlockFile.openStored(
                        directory,
                        path,
                        BlockFile.Observer.NONE,
                        shard.services().index().numbering()),
                new Manifest.Entry(name, written.bytes(), written.crc32c(), 0));
    }

    @Override
    public long commit(RewritePace pace) throws IOException {
        if (named.stream().anyMatch(List::isEmpty)) {
            return 0;
        }
        ForgottenValues forgotten = new ForgottenValues(named);
        rewrites.compactFully(forgotten, shard.services().owner().whileRoomLasts(pace));
        return forgotten.points();
    }

    private void remove(ShardFile file) {
        file.file().retire(() -> {});
    }

    @Override
    public void close() throws IOException {
        named.forEach(files -> files.forEach(this::remove));
        named.clear();
        if (!closed) {
            closed = true;
            shard.guests().decrementAndGet();
        }
        directory.remove(folder);
    }
}
