package io.annealdb.storage.inspect;

import io.annealdb.storage.log.LogFormat;
import java.util.Arrays;
import java.util.Optional;

/** The files of a data node's folder, each with its magic; docs/format. */
enum FileKind {
    BLOCK_FILE("ANBF", "block file", Frame.BLOCKS),
    SHARD_LOG("ANWL", "log segment", Frame.RECORDS),
    JOURNAL("ANJL", "journal segment", Frame.RECORDS),
    DELETES("ANDL", "deletes", Frame.RECORDS),
    SERIES_LOG("ANSL", "series log", Frame.RECORDS),
    SHARD_LIST("ANSH", "list of shards", Frame.RECORDS),
    HINTS("ANHH", "hints", Frame.RECORDS),
    DEBTS("ANDB", "debts", Frame.RECORDS),
    MANIFEST("ANMF", "manifest", Frame.WHOLE),
    SETTLED("ANST", "what has settled", Frame.WHOLE),
    FOLDER_ID("ANID", "id of the folder", Frame.WHOLE),
    SERIES_FILE("ANSF", "series file", Frame.SERIES),
    BLOCK_INDEX("ANBI", "index of a block file", Frame.RECORDS),
    BLOCK_OFFSETS("ANBO", "offsets of a block file", Frame.RECORDS),
    BLOCK_STAMPS("ANBS", "stamps of a block file", Frame.RECORDS),
    SUBCELLS("ANBC", "sums beside a block file", Frame.RECORDS),
    DIGEST("ANBD", "sums of a shard", Frame.WHOLE),
    SERIES_FILES("ANSN", "list of series files", Frame.WHOLE),
    SERIES_MAP("", "series map", Frame.FOREIGN),
    SERIES_MAP_MARK("ANSM", "mark of a series map", Frame.WHOLE),
    HINT_POSITION("ANHP", "position in hints", Frame.WHOLE),
    HINT_SUM("ANHS", "summary of hints", Frame.WHOLE),
    NODE_RECORD("ANNR", "record of the node", Frame.WHOLE),
    CLOCK_BOUND("ANCB", "bound of the clock", Frame.WHOLE),
    CLUSTER_IMAGE("ANCI", "image of the cluster", Frame.WHOLE),
    IMAGE_LOG("ANIL", "image of the cluster and its changes", Frame.RECORDS),
    SCRUB_PROGRESS("ANSC", "progress of the scrub", Frame.WHOLE);

    /** How the bytes are guarded. */
    enum Frame {
        /** Blocks and sections, each with a checksum. */
        BLOCKS,
        /** Chunks of keys and names, each with a checksum. */
        SERIES,
        /** Records, each with a checksum. */
        RECORDS,
        /** One checksum for all. */
        WHOLE,
        /** A library's own. */
        FOREIGN
    }

    final String magic;
    final String words;
    final Frame frame;

    FileKind(String magic, String words, Frame frame) {
        this.magic = magic;
        this.words = words;
        this.frame = frame;
    }

    /** A format that takes any version: for files whose payload is not read here. */
    LogFormat anyVersion() {
        return new LogFormat(magic, 255);
    }

    /**
     * By the name, so that a file whose magic is gone is known for what it should be; else by the
     * magic, so that a copy under any name is. Empty if it is none of ours.
     */
    static Optional<FileKind> of(String name, String magic) {
        if (name.endsWith(".block")) {
            return Optional.of(BLOCK_FILE);
        }
        if (name.matches("\\d{12}\\.log")) {
            return Optional.of(SHARD_LOG);
        }
        if (name.endsWith(".index")) {
            return Optional.of(BLOCK_INDEX);
        }
        if (name.endsWith(".offsets")) {
            return Optional.of(BLOCK_OFFSETS);
        }
        if (name.endsWith(".stamps")) {
            return Optional.of(BLOCK_STAMPS);
        }
        if (name.endsWith(".subcells")) {
            return Optional.of(SUBCELLS);
        }
        if (name.endsWith(".digest")) {
            return Optional.of(DIGEST);
        }
        if (name.endsWith(".journal")) {
            return Optional.of(JOURNAL);
        }
        if (name.matches("series-\\d+\\.map")) {
            return Optional.of(SERIES_MAP);
        }
        if (name.endsWith(".series")) {
            return Optional.of(SERIES_FILE);
        }
        if (name.matches("series(\\.\\d+)?\\.log")) {
            return Optional.of(SERIES_LOG);
        }
        if (name.endsWith(".hints")) {
            return Optional.of(HINTS);
        }
        if (name.matches("deletes(\\.\\d+)?")) {
            return Optional.of(DELETES);
        }
        return switch (name) {
            case "manifest" -> Optional.of(MANIFEST);
            case "settled" -> Optional.of(SETTLED);
            case "series.files" -> Optional.of(SERIES_FILES);
            case "shards.log" -> Optional.of(SHARD_LIST);
            case "debts.log" -> Optional.of(DEBTS);
            case "node.id" -> Optional.of(FOLDER_ID);
            case "series-map.clean" -> Optional.of(SERIES_MAP_MARK);
            case "node.record" -> Optional.of(NODE_RECORD);
            case "clock.bound" -> Optional.of(CLOCK_BOUND);
            case "cluster.image" -> Optional.of(CLUSTER_IMAGE);
            case "image.log" -> Optional.of(IMAGE_LOG);
            case "scrub.progress" -> Optional.of(SCRUB_PROGRESS);
            default -> Arrays.stream(values()).filter(kind -> kind.magic.equals(magic)).findFirst();
        };
    }
}
