package io.annealdb.storage.inspect;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.Salvage;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Looks at the two folders of a shard by what its manifest says: that names the files, the log of
 * deletes and the first segment that count. A running node may replace the manifest meanwhile, and
 * remove what it named; so where something is wrong, and the manifest is another by then, the look
 * begins anew.
 */
final class ShardFolderInspection {
    private static final int LOOKS_MAX = 5;

    private final Inspector inspector;
    private final Directory root;

    ShardFolderInspection(Inspector inspector, Directory root) {
        this.inspector = inspector;
        this.root = root;
    }

    /** False if it is no folder of a shard, as that of the files of backups. */
    boolean inspect(String folder, List<String> names, List<FileReport> found) throws IOException {
        boolean files =
                names.contains(Manifest.NAME)
                        || names.stream().anyMatch(name -> name.endsWith(".block"))
                                && (Inspector.counterpart(folder, "data/", "wal/").isPresent()
                                        || names.stream()
                                                .anyMatch(name -> name.startsWith(DeleteLog.NAME)));
        boolean segments = names.stream().anyMatch(name -> number(name) >= 0);
        if (!files && !segments) {
            return false;
        }
        String dataFolder = files ? folder : folder.replaceFirst("^wal/", "data/");
        for (int look = 1; ; look++) {
            Optional<Manifest> manifest = manifest(dataFolder);
            List<FileReport> reports =
                    files ? files(folder, manifest) : new SegmentsInspection(folder).look(manifest);
            boolean whole = reports.stream().allMatch(FileReport::whole);
            if (whole || look == LOOKS_MAX || manifest.equals(manifest(dataFolder))) {
                found.addAll(reports);
                return true;
            }
        }
    }

    /** Empty if it is gone or cannot be read. */
    private Optional<Manifest> manifest(String dataFolder) throws IOException {
        try {
            return Optional.of(Manifest.read(root, dataFolder));
        } catch (DamagedException
                | TooNewException
                | NoSuchFileException
                | FileNotFoundException e) {
            return Optional.empty();
        } catch (IOException e) {
            Inspector.requireBadRead(e);
            return Optional.empty();
        }
    }

    private List<FileReport> files(String folder, Optional<Manifest> manifest) throws IOException {
        List<FileReport> reports = new ArrayList<>();
        List<String> names = root.list(folder);
        reports.add(manifest(folder, names, manifest));
        if (manifest.isPresent()) {
            for (Manifest.Entry entry : manifest.get().files()) {
                reports.add(named(folder, entry));
                for (String beside : SideFiles.of(entry.name())) {
                    if (names.contains(beside)) {
                        inspector
                                .inspectFile(Inspector.join(folder, beside))
                                .ifPresent(reports::add);
                    }
                }
            }
            reports.add(deletes(folder, DeleteLog.name(manifest.get().deletes())));
        } else {
            for (String name : names) {
                if (name.endsWith(".block") || name.startsWith(DeleteLog.NAME)) {
                    inspector.inspectFile(Inspector.join(folder, name)).ifPresent(reports::add);
                }
            }
        }
        inspector.inspectFile(Inspector.join(folder, "settled")).ifPresent(reports::add);
        return reports;
    }

    private FileReport manifest(String folder, List<String> names, Optional<Manifest> manifest)
            throws IOException {
        String path = Inspector.join(folder, Manifest.NAME);
        Findings findings = new Findings(path, FileKind.MANIFEST);
        if (!names.contains(Manifest.NAME)) {
            findings.damaged("it is gone: the next start takes all readable block files");
        } else {
            inspector.inspect(path, FileKind.MANIFEST, findings);
        }
        long unnamed =
                names.stream()
                        .filter(name -> name.endsWith(".block"))
                        .filter(name -> manifest.isPresent() && !names(manifest.get(), name))
                        .count();
        if (unnamed > 0) {
            findings.note(
                    unnamed
                            + " block files that it does not name: on their way, or left by a"
                            + " crash");
        }
        Optional<String> log = Inspector.counterpart(folder, "data/", "wal/");
        if (log.isPresent() && root.list(log.get()).stream().allMatch(name -> number(name) < 0)) {
            findings.damaged("the shard's log is gone: " + log.get() + " has no segment");
        }
        int aside = root.list(Inspector.join(folder, "quarantine")).size();
        if (aside > 0) {
            findings.note(aside + " damaged files were set aside in quarantine/ before");
        }
        return findings.report();
    }

    private static boolean names(Manifest manifest, String name) {
        return manifest.files().stream().anyMatch(entry -> entry.name().equals(name));
    }

    private FileReport named(String folder, Manifest.Entry entry) throws IOException {
        String path = Inspector.join(folder, entry.name());
        Findings findings = new Findings(path, FileKind.BLOCK_FILE);
        try {
            inspector.inspect(path, FileKind.BLOCK_FILE, findings);
            Manifest.Entry now = Salvage.entry(root, folder, entry.name());
            if (now.bytes() != entry.bytes() || now.crc32c() != entry.crc32c()) {
                findings.damaged(
                        "it has "
                                + now.bytes()
                                + " bytes with checksum "
                                + Integer.toHexString(now.crc32c())
                                + ", the manifest names "
                                + entry.bytes()
                                + " bytes with "
                                + Integer.toHexString(entry.crc32c()));
            }
        } catch (NoSuchFileException | FileNotFoundException e) {
            findings.damaged("the manifest names it, but it is gone");
        } catch (IOException e) {
            findings.unreadable(e);
        }
        return findings.report();
    }

    private FileReport deletes(String folder, String name) throws IOException {
        String path = Inspector.join(folder, name);
        Findings findings = new Findings(path, FileKind.DELETES);
        try {
            inspector.inspect(path, FileKind.DELETES, findings);
        } catch (NoSuchFileException | FileNotFoundException e) {
            findings.damaged("it is gone");
        }
        return findings.report();
    }

    private static long number(String name) {
        return name.matches("\\d{12}\\.log") ? Long.parseLong(name.substring(0, 12)) : -1;
    }

    /** The segments of a shard's log, which follow one another without a gap. */
    private final class SegmentsInspection {
        private final String folder;
        private final List<FileReport> reports = new ArrayList<>();
        private long expected;
        private long endBefore = -1;

        SegmentsInspection(String folder) {
            this.folder = folder;
        }

        List<FileReport> look(Optional<Manifest> manifest) throws IOException {
            long first = manifest.map(Manifest::firstSegment).orElse(0L);
            expected = first;
            for (String name : root.list(folder)) {
                if (number(name) >= 0) {
                    take(name, number(name) < first);
                }
            }
            return reports;
        }

        private void take(String name, boolean flushed) throws IOException {
            long number = number(name);
            String path = Inspector.join(folder, name);
            Findings findings = new Findings(path, FileKind.SHARD_LOG);
            if (flushed) {
                findings.note("its rows are in block files; the next start removes it");
            } else if (expected > 0 && number > expected) {
                findings.damaged("segments " + expected + " to " + (number - 1) + " are gone");
                endBefore = -1;
            }
            try {
                inspector
                        .inspectSegment(path, findings)
                        .ifPresent(scan -> {
                            if (endBefore >= 0 && endBefore < scan.previous()) {
                                findings.damaged(
                                        "the segment before it was cut short: "
                                                + endBefore
                                                + " bytes are good, "
                                                + scan.previous()
                                                + " had been written");
                            }
                            endBefore = scan.goodEnd();
                        });
            } catch (NoSuchFileException | FileNotFoundException e) {
                return; // a flush has written its rows into a block file
            }
            expected = Math.max(expected, number + 1);
            reports.add(findings.report());
        }
    }
}
