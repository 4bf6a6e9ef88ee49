package io.annealdb.cli.backup;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.terminal.Units;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.FileIntake;
import io.annealdb.storage.FileScrub;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.TooNewException;
import io.annealdb.transfer.lines.ReadObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/** Brings the files of a backup into a shard. Damage in a file costs the blocks that it is in. */
final class RestoredFiles {
    private final BackupStore store;
    private final Shard shard;
    private final String name;
    private final ReadObserver observer;

    /**
     * @param name of the shard, for the observer
     */
    RestoredFiles(BackupStore store, Shard shard, String name, ReadObserver observer) {
        this.store = store;
        this.shard = shard;
        this.name = name;
        this.observer = observer;
    }

    void take(List<StoredFile> files) throws IOException {
        List<PinnedFile> damaged = new ArrayList<>();
        try (FileIntake intake = shard.receiveFiles()) {
            for (StoredFile file : files) {
                PinnedFile pinned = new PinnedFile(file.path(), file.bytes(), file.crc32c());
                CRC32C found = new CRC32C();
                try {
                    copy(pinned, intake, found, observer::read);
                } catch (DamagedException e) {
                    damaged.add(new PinnedFile(file.path(), file.bytes(), (int) found.getValue()));
                } catch (StoredFileReader.UnreadableException e) {
                    report(pinned, "it " + e.getMessage());
                } catch (IOException e) {
                    throw new IOException(
                            "%s, %s, cannot be laid into the folder of the restore's state (--state; by default in ~/.local/state/anneal): %s. Make room there, and run the command again; it goes on."
                                    .formatted(
                                            name,
                                            Units.bytes(
                                                    files.stream()
                                                            .mapToLong(StoredFile::bytes)
                                                            .sum()),
                                            e.getMessage()),
                            e);
                }
            }
            intake.commit();
        }
        for (PinnedFile file : damaged) {
            report(file, "it is damaged; " + salvage(file));
        }
    }

    private void report(PinnedFile file, String what) {
        observer.damaged(file.name() + " of " + name + ": " + what);
    }

    private void copy(PinnedFile file, FileIntake intake, CRC32C found, LongConsumer progress)
            throws IOException {
        try (StoredFileReader in = new StoredFileReader(store, file.name(), found)) {
            intake.here(List.of(file));
            long at = 0;
            for (byte[] run = in.next(); run.length > 0; run = in.next()) {
                intake.append(file, at, run);
                at += run.length;
                progress.accept(run.length);
            }
            intake.finish(file);
        }
    }

    /**
     * Has the shard take a file as it is, and drop the blocks that fail their own checksums.
     *
     * @param file with the checksum that it has in the store
     * @return what is lost, in words
     */
    private String salvage(PinnedFile file) throws IOException {
        long before = shard.rowCount();
        try (FileIntake intake = shard.receiveFiles()) {
            copy(file, intake, new CRC32C(), bytes -> {});
            intake.commit();
        } catch (DamagedException | TooNewException e) {
            return "all of its rows are lost";
        } catch (StoredFileReader.UnreadableException e) {
            return "read again, it " + e.getMessage();
        }
        long rows = shard.rowCount() - before;
        readAllFiles();
        shard.root(); // waits for the salvage
        long lost = before + rows - shard.rowCount();
        return lost == 0
                ? "none of its rows is lost"
                : "about "
                        + Units.count(lost)
                        + " of its "
                        + Units.count(rows, "row")
                        + " are lost";
    }

    private void readAllFiles() {
        ShardScrub scrub = shard.scrub();
        for (Optional<FileScrub> next = scrub.fileAfter("");
                next.isPresent();
                next = scrub.fileAfter(next.get().name())) {
            try (FileScrub file = next.get()) {
                while (file.step(StoredFileReader.PIECE_BYTES) > 0) {
                    observer.read(0);
                }
            } catch (DamagedException e) {
                return; // the shard was notified, and the other files were read before
            }
        }
    }
}
