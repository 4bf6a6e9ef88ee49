package io.annealdb.storage.shard;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.Quarantine;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.Salvage;
import io.annealdb.storage.shard.state.SettlingState;
import io.annealdb.storage.shard.state.ShardFiles;
import io.annealdb.storage.shard.write.IncomingFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What lies in a shard's data folder, whatever its manifest says. */
final class FoundFiles {
    private final Directory directory;
    private final String dataFolder;

    FoundFiles(Directory directory, String dataFolder) {
        this.directory = directory;
        this.dataFolder = dataFolder;
    }

    /**
     * Names all block files there are: each stands for itself, and the higher stamp wins.
     *
     * @param firstSegment of the shard's log
     */
    Manifest salvaged(long firstSegment) throws IOException {
        List<Manifest.Entry> entries = new ArrayList<>();
        for (String name : directory.list(dataFolder)) {
            if (name.endsWith(ShardFiles.SUFFIX)) {
                entries.add(Salvage.entry(directory, dataFolder, name));
            }
        }
        return new Manifest(firstFreeFile(), firstSegment, 0, 0, entries);
    }

    private long firstFreeFile() throws IOException {
        long free = 1;
        for (String name : directory.list(dataFolder)) {
            free = Math.max(free, Salvage.number(name) + 1);
        }
        return free;
    }

    /** The names that a data folder with this manifest may hold. */
    static Set<String> expected(Manifest manifest) {
        Set<String> named = new HashSet<>();
        for (Manifest.Entry file : manifest.files()) {
            named.add(file.name());
            named.addAll(SideFiles.of(file.name()));
        }
        named.add(DeleteLog.name(manifest.deletes()));
        named.addAll(Set.of(Manifest.NAME, SettlingState.NAME, Quarantine.FOLDER));
        named.add(IncomingFile.FOLDER);
        return named;
    }

    /**
     * What the manifest does not name is not there: left by a crash it goes, unknown it is kept.
     *
     * @param damaged whether anything of the shard is lost: then a block file may have been on its
     *     way to quarantine, or be newer than a manifest that was put back
     */
    void sweep(Manifest manifest, boolean damaged) throws IOException {
        Set<String> named = expected(manifest);
        for (String name : directory.list(dataFolder)) {
            if (named.contains(name)) {
                continue;
            }
            try {
                boolean whole = !damaged && name.endsWith(ShardFiles.SUFFIX) && hasFooter(name);
                if (whole
                        || name.endsWith(".tmp")
                        || SideFiles.is(name)
                        || DeleteLog.generation(name) >= 0) {
                    directory.remove(dataFolder + "/" + name);
                } else {
                    Quarantine.take(directory, dataFolder, name);
                }
            } catch (TooNewException e) {
                // a later version knows what that is
            }
        }
    }

    /** Reads only its ends: a merge that was killed may have left millions of series. */
    private boolean hasFooter(String name) throws IOException {
        String path = dataFolder + "/" + name;
        try (Directory.ReadFile file = directory.open(path)) {
            BlockFile.summaryOf(directory, path, file.size());
            return true;
        } catch (DamagedException e) {
            return false;
        }
    }
}
