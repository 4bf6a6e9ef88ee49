package io.annealdb.storage.engine;

import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.ShardFolders;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Folders of shards that {@link ShardList} does not name. The making of a shard that was cut short,
 * by a crash or a full disk, leaves one: it goes, since a shard is in the list before anything in
 * it is acknowledged. One that holds rows was brought here by hand, or has outlived a lost list: it
 * stays, and is found when the node is told that it owns the shard.
 */
final class UnlistedFolders {
    private static final Logger LOG = LoggerFactory.getLogger(UnlistedFolders.class);
    private static final String DATA = "data";
    private static final String LOG_FOLDER = "wal";

    /** What has another name was not made here, as in a folder that is set by mistake. */
    private static final Pattern SHARD_NUMBER = Pattern.compile("\\d+");

    private final Directory root;

    UnlistedFolders(Directory root) {
        this.root = root;
    }

    /** Removes those without rows, of all shards but these. */
    void sweep(Iterable<ShardList.Entry> listed) throws IOException {
        Set<String> left = new TreeSet<>();
        for (String kind : new String[] {DATA, LOG_FOLDER}) {
            for (String database : root.list(kind)) {
                for (String policy : root.list(kind + "/" + database)) {
                    String folder = database + "/" + policy;
                    for (String id : root.list(kind + "/" + folder)) {
                        if (SHARD_NUMBER.matcher(id).matches()) {
                            left.add(folder + "/" + id);
                        }
                    }
                }
            }
        }
        for (ShardList.Entry entry : listed) {
            left.remove(path(entry.spec()));
        }
        for (String path : left) {
            if (holdsRows(path)) {
                LOG.warn(
                        "data/{} holds rows, but is not in the list of shards held. It is left as"
                                + " it is, and opened if this node is to own that shard; else nothing removes it.",
                        path);
            } else {
                remove(path);
                LOG.info("Removed data/{}: the making of that shard was cut short.", path);
            }
        }
    }

    /** Removes what a making has left that failed just now, unless it holds rows. */
    void sweep(ShardSpec spec) throws IOException {
        if (!holdsRows(path(spec))) {
            remove(path(spec));
        }
    }

    private static String path(ShardSpec spec) {
        return ShardFolders.dataFolder(spec).substring(DATA.length() + 1);
    }

    private void remove(String path) throws IOException {
        root.remove(DATA + "/" + path);
        root.remove(LOG_FOLDER + "/" + path);
    }

    /** Whether there is more than what every shard begins with. */
    private boolean holdsRows(String path) throws IOException {
        return root.list(DATA + "/" + path).stream().anyMatch(ShardFolders::mayHoldRows)
                || ShardLog.anyRecord(root, LOG_FOLDER + "/" + path);
    }
}
