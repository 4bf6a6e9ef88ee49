package io.annealdb.storage.inspect;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.engine.ShardList;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.shard.state.Manifest;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Looks at what lies at a path: a file, a shard, a database's index, or a whole data folder. It
 * reads only. What a running node removes between the look at a folder and the look into a file is
 * left out.
 */
public final class Inspector {
    /** Partly written, or set aside by the node: no part of what it answers from. */
    private static final Set<String> LEFT_OUT = Set.of("quarantine", "orphans", "incoming");

    /** All formats begin with a magic of 4 bytes and a version. */
    private static final int HEAD_BYTES = 5;

    /** Folders of a data folder in which names are those of databases and policies. */
    private static final Pattern OF_USERS_NAMES = Pattern.compile("(data|wal)(/[^/]+)?|series");

    private final Directory root;
    private final BlockFileInspection blocks;
    private final LogInspection logs;
    private final ListedShards listed;
    private final SmallFileInspection small;

    /**
     * @param root the data folder, or any folder above what is to be looked at; with a data folder
     *     the shards that its list names are known, and so the sums of their files can be checked
     */
    public Inspector(Directory root) {
        this.root = root;
        this.listed = new ListedShards(root);
        this.blocks = new BlockFileInspection(root);
        this.logs = new LogInspection(root);
        this.small = new SmallFileInspection(root);
    }

    /**
     * @param path below the root; empty for all of it
     */
    public Inspection inspect(String path) throws IOException {
        List<FileReport> found = new ArrayList<>();
        if (root.list(path).isEmpty()) {
            inspectFile(path).ifPresent(found::add);
            return new Inspection(found);
        }
        walk(path, found);
        if (root.exists(join(path, Manifest.NAME))) {
            counterpart(path, "data/", "wal/").ifPresent(log -> walk(log, found));
        }
        return new Inspection(found);
    }

    /** One block file of a shard that no list names, as of a backup. */
    public Inspection inspect(String path, GridGeometry grid) throws IOException {
        listed.add(folderOf(path), grid);
        return inspect(path);
    }

    /** The other folder of a shard, if this is one. */
    static Optional<String> counterpart(String path, String from, String to) {
        return path.startsWith(from) && path.split("/").length == 4
                ? Optional.of(to + path.substring(from.length()))
                : Optional.empty();
    }

    private void walk(String folder, List<FileReport> found) {
        try {
            List<String> names = root.list(folder);
            boolean ofUsers =
                    OF_USERS_NAMES.matcher(folder).matches() && root.exists(ShardList.NAME);
            if (!ofUsers && new ShardFolderInspection(this, root).inspect(folder, names, found)) {
                return;
            }
            for (String name : names) {
                String path = join(folder, name);
                if (!ofUsers && (LEFT_OUT.contains(name) || name.endsWith(".tmp"))) {
                    continue;
                }
                if (root.list(path).isEmpty()) {
                    inspectFile(path).ifPresent(found::add);
                } else {
                    walk(path, found);
                }
            }
            if (folder.isEmpty() && names.contains(ShardList.NAME)) {
                found.addAll(listed.lostShards());
                listed.lostJournal().ifPresent(found::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A bad sector is damage of one file; that one is gone, or may not be opened, is thrown on. */
    static void requireBadRead(IOException failure) throws IOException {
        if (failure instanceof FileSystemException || failure instanceof FileNotFoundException) {
            throw failure;
        }
    }

    /** Empty if it is none of ours, or gone. */
    Optional<FileReport> inspectFile(String path) throws IOException {
        try {
            Optional<FileKind> kind = kind(path);
            if (kind.isEmpty()) {
                return Optional.empty();
            }
            Findings findings = new Findings(path, kind.get());
            inspect(path, kind.get(), findings);
            return Optional.of(findings.report());
        } catch (NoSuchFileException | FileNotFoundException e) {
            return Optional.empty();
        }
    }

    /** As a part of a larger look, which tells more of the same file. */
    void inspect(String path, FileKind kind, Findings findings) throws IOException {
        try {
            readHead(path, kind, findings);
            switch (kind.frame) {
                case BLOCKS -> blocks.inspect(path, listed.gridOf(folderOf(path)), findings);
                case SERIES -> new SeriesFileInspection(root).inspect(path, findings);
                case RECORDS -> logs.inspect(path, kind, findings);
                case WHOLE -> small.inspect(path, kind, findings);
                case FOREIGN ->
                        findings.note(
                                "numbers of series that were asked for; each start makes it anew");
            }
        } catch (TooNewException e) {
            findings.tooNew(e);
        } catch (UncheckedIOException e) {
            findings.damaged("it cannot be read: " + e.getCause().getMessage());
        } catch (IOException e) {
            findings.unreadable(e);
        }
    }

    /** A segment of a shard's log; empty if a later version wrote it, or it cannot be read. */
    Optional<RecordScan> inspectSegment(String path, Findings findings) throws IOException {
        try {
            readHead(path, FileKind.SHARD_LOG, findings);
            return Optional.of(logs.inspect(path, FileKind.SHARD_LOG, findings));
        } catch (TooNewException e) {
            findings.tooNew(e);
        } catch (IOException e) {
            findings.unreadable(e);
        }
        return Optional.empty();
    }

    private void readHead(String path, FileKind kind, Findings findings) throws IOException {
        try (Directory.ReadFile file = root.open(path)) {
            findings.bytes(file.size());
            findings.version(version(file, kind));
        }
    }

    private static int version(Directory.ReadFile file, FileKind kind) throws IOException {
        if (file.size() < HEAD_BYTES) {
            return 0;
        }
        byte[] head = new byte[HEAD_BYTES];
        file.read(0, ByteBuffer.wrap(head));
        boolean ours = new String(head, 0, 4, StandardCharsets.ISO_8859_1).equals(kind.magic);
        return ours ? head[4] & 0xFF : 0;
    }

    private Optional<FileKind> kind(String path) throws IOException {
        byte[] magic = new byte[4];
        try (Directory.ReadFile file = root.open(path)) {
            if (file.size() >= 4) {
                file.read(0, ByteBuffer.wrap(magic));
            }
        } catch (IOException e) {
            requireBadRead(e); // it is known by its name then
        }
        return FileKind.of(
                path.substring(path.lastIndexOf('/') + 1),
                new String(magic, StandardCharsets.ISO_8859_1));
    }

    static String folderOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash < 0 ? "" : path.substring(0, slash);
    }

    static String join(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }
}
