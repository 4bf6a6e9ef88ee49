package io.annealdb.storage.inspect;

/** What an operator does about a damaged file. */
final class Advice {
    private Advice() {}

    static String on(FileKind kind, String path) {
        return switch (kind) {
            case BLOCK_FILE, JOURNAL, SHARD_LOG, DELETES, MANIFEST, SETTLED ->
                    "Leave the file where it is. The node sets it aside when it reads it, and"
                            + " `anneal repair start --shard "
                            + shard(path)
                            + " --wait` brings what is lost from the other owners; without one,"
                            + " restore a backup.";
            case BLOCK_INDEX,
                    BLOCK_OFFSETS,
                    BLOCK_STAMPS,
                    SUBCELLS,
                    DIGEST,
                    SERIES_LOG,
                    SERIES_FILE,
                    SERIES_FILES,
                    SERIES_MAP,
                    SERIES_MAP_MARK ->
                    "Nothing is lost: the node writes it anew from block files and logs when it"
                            + " starts.";
            case SHARD_LIST, FOLDER_ID ->
                    "Start the node: the folder takes a new id, its shards count as missing, and"
                            + " repair fills them from the other owners.";
            case HINTS, HINT_SUM, HINT_POSITION, DEBTS ->
                    "The node keeps what can still be read, and notes a debt for the rest; run"
                            + " `anneal check` once it is up.";
            case NODE_RECORD, CLOCK_BOUND ->
                    "The node does not start with it. Put the file back from a backup, or give the"
                            + " node an empty folder: repair fills it.";
            case CLUSTER_IMAGE, IMAGE_LOG, SCRUB_PROGRESS ->
                    "Nothing is lost: the node gets it anew from meta, or begins anew.";
        };
    }

    /** Folders of a shard end in its number. */
    private static String shard(String path) {
        String[] names = path.split("/");
        String folder = names.length < 2 ? "" : names[names.length - 2];
        return folder.matches("\\d+") ? folder : "ID";
    }
}
