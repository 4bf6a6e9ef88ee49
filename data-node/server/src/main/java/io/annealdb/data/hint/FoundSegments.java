package io.annealdb.data.hint;

import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.log.RecordFile.SyncObserver;
import io.annealdb.storage.log.RecordScan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is in a queue's folder when it is opened. A torn tail of the newest segment, which nobody
 * was told is safe, is cut; what is wrong with an older one, or a sealed one, is damage.
 */
final class FoundSegments {
    private final Directory directory;
    private final String folder;
    private final List<HintSegment> all = new ArrayList<>();
    private final List<HintSegment> damaged = new ArrayList<>();

    private FoundSegments(Directory directory, String folder) {
        this.directory = directory;
        this.folder = folder;
    }

    static FoundSegments in(Directory directory, String folder) throws IOException {
        FoundSegments found = new FoundSegments(directory, folder);
        found.look();
        found.removeOrphans();
        return found;
    }

    /** In their order, the damaged ones too. */
    List<HintSegment> all() {
        return all;
    }

    /** Those that are to be set aside. */
    List<HintSegment> damaged() {
        return damaged;
    }

    private void look() throws IOException {
        List<HintSegment> found =
                directory.list(folder).stream()
                        .map(HintSegment::numberOf)
                        .filter(number -> number >= 0)
                        .sorted()
                        .map(number -> new HintSegment(directory, folder, number))
                        .toList();
        HintSegment before = null;
        for (HintSegment segment : found) {
            boolean last = segment == found.getLast();
            if ((last || !segment.recall()) && !examine(segment, last)) {
                break;
            }
            boolean beforeCutShort =
                    before != null
                            && segment.fileBytes >= RecordFile.HEADER_BYTES
                            && before.number == segment.number - 1
                            && segment.previous != before.fileBytes;
            if (beforeCutShort && !damaged.contains(before)) {
                damaged.add(before);
            }
            all.add(segment);
            before = segment;
        }
    }

    /** Reads a segment, and knows it then; false if it is the newest and there is nothing in it. */
    private boolean examine(HintSegment segment, boolean last) throws IOException {
        RecordScan scan = segment.read(HintSegment.Reader.NONE);
        if (last && segment.sealedBytes() > scan.goodEnd()) {
            segment.previous = scan.previous();
            segment.fileBytes = scan.size();
            damaged.add(segment);
            return true;
        }
        if (last && !scan.isWhole() && !scan.damaged()) {
            cutTail(segment, scan.goodEnd());
            if (scan.goodEnd() == 0) {
                return false;
            }
        }
        segment.previous = scan.previous();
        segment.fileBytes = last ? scan.goodEnd() : scan.size();
        if (scan.damaged() || scan.torn() && !last) {
            damaged.add(segment);
        } else {
            segment.fsyncAndNote();
        }
        return true;
    }

    private void cutTail(HintSegment segment, long goodEnd) throws IOException {
        if (goodEnd == 0) {
            directory.remove(segment.path());
            directory.forceFolder(folder);
        } else {
            RecordFile.resume(directory, segment.path(), goodEnd, SyncObserver.PLAIN).close();
        }
    }

    /** A summary must not speak of a later segment of the same number. */
    private void removeOrphans() throws IOException {
        Set<Long> held = all.stream().map(segment -> segment.number).collect(Collectors.toSet());
        for (String name : directory.list(folder)) {
            long number = HintSegment.numberOfSum(name);
            if (number >= 0 && !held.contains(number)) {
                directory.remove(folder + "/" + name);
            }
        }
    }
}
