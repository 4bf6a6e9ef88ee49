package io.annealdb.storage.engine;

import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Where shards lie that this node holds and does not own: {@code orphans/<shard>.<number>/data} and
 * {@code …/wal}. Nothing in there is ever read but its size.
 */
final class OrphanFolders {
    private static final String FOLDER = "orphans";

    private final Directory root;
    private final MeasuredFolders measured;

    OrphanFolders(Directory root) {
        this.root = root;
        this.measured = new MeasuredFolders(root);
    }

    /** Moves the two folders of a shard here; those that are not there are not missed. */
    void take(ShardId shard, String dataFolder, String logFolder) throws IOException {
        if (!root.exists(dataFolder) && !root.exists(logFolder)) {
            return;
        }
        int number = 1;
        while (root.exists(folder(shard, number))) {
            number++;
        }
        root.makeFolder(folder(shard, number));
        move(dataFolder, folder(shard, number), "data");
        move(logFolder, folder(shard, number), "wal");
        measured.forget(folder(shard, number));
    }

    private static String folder(ShardId shard, int number) {
        return FOLDER + "/" + shard + "." + number;
    }

    private void move(String from, String to, String name) throws IOException {
        if (root.exists(from)) {
            root.rename(from, to + "/" + name);
            root.forceFolder(to);
            root.forceFolder(from.substring(0, from.lastIndexOf('/')));
        }
    }

    Set<ShardId> ids() throws IOException {
        return folders().keySet();
    }

    /** The bytes that each shard takes here. */
    Map<ShardId, Long> bytes() throws IOException {
        Map<ShardId, Long> all = new TreeMap<>();
        folders().forEach((id, its) -> all.put(id, Each.sum(its, measured::bytes)));
        return all;
    }

    private Map<ShardId, List<String>> folders() throws IOException {
        Map<ShardId, List<String>> all = new TreeMap<>();
        for (String name : root.list(FOLDER)) {
            long id = shardOf(name);
            if (id > 0) {
                all.computeIfAbsent(new ShardId(id), first -> new ArrayList<>())
                        .add(FOLDER + "/" + name);
            }
        }
        return all;
    }

    private static long shardOf(String name) {
        int dot = name.indexOf('.');
        try {
            return dot < 0 ? 0 : Long.parseLong(name.substring(0, dot));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    void drop(ShardId shard) throws IOException {
        for (String name : root.list(FOLDER)) {
            if (shardOf(name) == shard.value()) {
                root.remove(FOLDER + "/" + name);
                measured.forget(FOLDER + "/" + name);
            }
        }
    }
}
