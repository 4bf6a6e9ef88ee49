package io.annealdb.storage.shard;

import com.google.common.collect.Comparators;
import io.annealdb.points.Delete;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.SettlingState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the {@link Rest} of a shard without opening it: its small files, and the two ends of each
 * block file. That takes as long for a million series as for one. It changes nothing on disk, and
 * leaves whatever is unusual to {@link ShardOpening}.
 */
final class RestReader {
    private final Directory directory;
    private final GridGeometry grid;
    private final String dataFolder;
    private final String logFolder;
    private Stamp highest = Stamp.NONE;
    private final List<Delete> deletes = new ArrayList<>();
    private long bytes;
    private long rows;

    private RestReader(Directory directory, ShardSpec spec) {
        this.directory = directory;
        this.grid = spec.grid();
        this.dataFolder = ShardFolders.dataFolder(spec);
        this.logFolder = ShardFolders.logFolder(spec);
    }

    /**
     * @return empty if the shard has to be opened: it has rows in its log, or a file is missing,
     *     damaged, too new or left by a crash
     */
    static Optional<Rest> read(Directory directory, ShardSpec spec) {
        try {
            return new RestReader(directory, spec).read();
        } catch (IOException | DamagedException | MalformedException | IllegalArgumentException e) {
            return Optional.empty(); // the opening meets it too, and reports it
        }
    }

    private Optional<Rest> read() throws IOException {
        Manifest manifest = Manifest.read(directory, dataFolder);
        List<String> names = directory.list(dataFolder);
        if (!FoundFiles.expected(manifest).containsAll(names)
                || !ShardLog.isEmpty(directory, logFolder, manifest.firstSegment())
                || !readDeletes(DeleteLog.name(manifest.deletes()))) {
            return Optional.empty();
        }
        bytes += RecordFile.HEADER_BYTES;
        for (Manifest.Entry file : manifest.files()) {
            FileSummary summary =
                    BlockFile.summaryOf(directory, dataFolder + "/" + file.name(), file.bytes());
            bytes += file.bytes();
            rows += summary.rows();
            raise(summary.maxStamp());
        }
        SettlingState settling =
                names.contains(SettlingState.NAME)
                        ? SettlingState.read(directory, dataFolder)
                        : SettlingState.NOTHING;
        return Optional.of(
                new Rest(
                        Optional.empty(),
                        !deletes.isEmpty(),
                        settling.fence(),
                        settling.settled(),
                        highest,
                        bytes,
                        rows,
                        manifest.files().size(),
                        Optional.empty(),
                        manifest.files().size() <= 1 && !anySettled(settling.settled()),
                        PendingIndex.NONE));
    }

    private boolean anySettled(SettledCells settled) {
        return deletes.stream()
                .anyMatch(delete -> settled.reach(delete.stamp().hlc(), grid.cellsOf(delete)));
    }

    /** Whether the log of deletes is whole. */
    private boolean readDeletes(String name) throws IOException {
        RecordScan scan =
                RecordScan.scan(
                        directory,
                        dataFolder + "/" + name,
                        LogFormat.DELETE_LOG,
                        (kind, payload, position) -> {
                            Delete delete = DeleteCodec.decode(payload, 0, payload.length);
                            deletes.add(delete);
                            raise(delete.stamp());
                        });
        bytes += scan.size();
        return scan.isWhole();
    }

    private void raise(Stamp stamp) {
        highest = Comparators.max(highest, stamp);
    }
}
