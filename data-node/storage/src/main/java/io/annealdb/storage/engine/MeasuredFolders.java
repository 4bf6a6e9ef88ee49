package io.annealdb.storage.engine;

import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.FolderBytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sizes of folders that are set aside, each measured once: every status and image asks for
 * those of thousands. Any thread may use it.
 */
final class MeasuredFolders {
    private static final Logger LOG = LoggerFactory.getLogger(MeasuredFolders.class);

    private final Directory root;
    private final Map<String, Long> bytes = new HashMap<>();

    MeasuredFolders(Directory root) {
        this.root = root;
    }

    /** 0 if it cannot be read: that must not hide the others. */
    synchronized long bytes(String folder) {
        try {
            if (!bytes.containsKey(folder)) {
                bytes.put(folder, FolderBytes.under(root, folder));
            }
            return bytes.get(folder);
        } catch (IOException e) {
            LOG.debug("{} cannot be measured: {}", folder, e.toString());
            return 0;
        }
    }

    /** To be called after the folder has changed, or gone. */
    synchronized void forget(String folder) {
        bytes.remove(folder);
    }
}
