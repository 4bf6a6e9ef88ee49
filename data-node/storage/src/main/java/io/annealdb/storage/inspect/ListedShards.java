package io.annealdb.storage.inspect;

import io.annealdb.points.digest.GridGeometry;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.engine.ShardList;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.ShardFolders;
import io.annealdb.storage.shard.state.Manifest;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What a data folder's list of shards says must be there, and the grids of those shards. */
final class ListedShards {
    private final Directory root;

    /** By the folder of a shard; read again only for a folder that is not in it. */
    private final Map<String, Optional<GridGeometry>> grids = new HashMap<>();

    ListedShards(Directory root) {
        this.root = root;
    }

    /**
     * Shards that the list of a data folder names, and not as missing, and whose folder is gone.
     */
    List<FileReport> lostShards() throws IOException {
        List<FileReport> lost = new ArrayList<>();
        for (ShardList.Entry entry : listed().shards()) {
            String path = ShardFolders.dataFolder(entry.spec()) + "/" + Manifest.NAME;
            if (entry.hasFolders()
                    && entry.health() != ShardHealth.MISSING
                    && root.list(ShardFolders.dataFolder(entry.spec())).isEmpty()) {
                Findings findings = new Findings(path, FileKind.MANIFEST);
                findings.damaged(ShardList.NAME + " names the shard, but its folder is gone");
                lost.add(findings.report());
            }
        }
        return lost;
    }

    /** Segments of the journal that the list of shards counts on, and that are not there. */
    Optional<FileReport> lostJournal() throws IOException {
        long first = listed().journalFrom();
        OptionalLong gone =
                first == 0 ? OptionalLong.empty() : ShardLog.firstGone(root, Journal.FOLDER, first);
        if (gone.isEmpty() || listed().journalFrom() != first) { // a running node has moved on
            return Optional.empty();
        }
        Findings findings = new Findings(Journal.FOLDER, FileKind.JOURNAL);
        findings.damaged(
                "segment " + gone.getAsLong() + " is gone, with rows that may be in no other file");
        return Optional.of(findings.report());
    }

    private ShardList.Contents listed() throws IOException {
        try {
            return ShardList.read(root);
        } catch (DamagedException | TooNewException | NoSuchFileException e) {
            return ShardList.Contents.NONE; // said where the file itself is looked at
        } catch (IOException e) {
            Inspector.requireBadRead(e);
            return ShardList.Contents.NONE;
        }
    }

    Optional<GridGeometry> gridOf(String folder) throws IOException {
        if (!grids.containsKey(folder)) {
            grids.put(folder, Optional.empty());
            for (ShardList.Entry entry : listed().shards()) {
                grids.put(ShardFolders.dataFolder(entry.spec()), Optional.of(entry.spec().grid()));
            }
        }
        return grids.get(folder);
    }

    /** A shard that no list names. */
    void add(String folder, GridGeometry grid) {
        grids.put(folder, Optional.of(grid));
    }
}
