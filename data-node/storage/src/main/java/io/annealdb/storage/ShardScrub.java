package io.annealdb.storage;

import java.io.IOException;
import java.util.Optional;

/** Reads again what a shard has on disk, to find what has rotted there since it was written. */
public interface ShardScrub {
    /** What a look at the logs has come to. */
    record Logs(long bytes, int damaged) {
        public Logs and(Logs others) {
            return new Logs(bytes + others.bytes, damaged + others.damaged);
        }
    }

    /**
     * The first block file behind a name, in the order of names; {@code ""} stands before all.
     * Files that are written later have higher names.
     */
    Optional<FileScrub> fileAfter(String name);

    /** The highest name of a block file; {@code ""} if there is none. */
    String lastFile();

    /**
     * Looks at what memory knows as well: log, deletes, manifest. What is damaged there is written
     * anew, and nothing is lost.
     */
    Logs logs() throws IOException;

    /**
     * Looks for the names of the shard's files, which is cheap: an open file outlives its removal.
     * What memory knows is written anew; without a block file the shard is damaged or missing.
     */
    void checkPresence() throws IOException;
}
