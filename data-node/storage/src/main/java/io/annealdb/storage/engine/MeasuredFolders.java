package io.annealdb.storage.engine;

import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.FolderBytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The sizes of folders that are set aside, each measured once: every status and image asks for
 * those of thousands. Any thread may use it.
 */
final class MeasuredFolders {
    private final Directory root;
    private final Map<String, Long> bytes = new HashMap<>();

    MeasuredFolders(Directory root) {
        this.root = root;
    }

    synchronized long bytes(String folder) throws IOException {
        if (!bytes.containsKey(folder)) {
            bytes.put(folder, FolderBytes.under(root, folder));
        }
        return bytes.get(folder);
    }

    /** To be called after the folder has changed, or gone. */
    synchronized void forget(String folder) {
        bytes.remove(folder);
    }
}
