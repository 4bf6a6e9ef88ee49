package io.annealdb.meta;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.history.Recovery;
import io.annealdb.meta.log.SnapshotFile;
import io.annealdb.proto.PeerReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which founding a log comes from. The same peers found the same Raft group each time, and Raft
 * would take two such logs for one: so the ids of their clusters are compared before it starts.
 *
 * @param former the cluster that the log began as, before this one was recovered into it; else
 *     {@code ""}
 */
record LogOrigin(String cluster, String former) {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");

    /** The mark of an earlier release may not name the former cluster that its image has. */
    static LogOrigin of(FolderMark mark, ClusterImage image) {
        return new LogOrigin(
                mark.cluster(),
                image.history().recoveries().stream()
                        .map(Recovery::replacedCluster)
                        .filter(replaced -> !replaced.isEmpty())
                        .reduce(mark.formerCluster(), (earlier, later) -> later));
    }

    /** Also where one of the two has not applied a recovery yet. */
    boolean isThatOf(LogOrigin other) {
        return equals(other) || cluster.equals(other.former) || former.equals(other.cluster);
    }

    /**
     * @param raft the folder of this node's log
     * @throws IOException if a peer of its group has a log of another founding
     */
    static void refuseOthers(FolderMark mark, Path raft, Collection<PeerReply> peers)
            throws IOException {
        if (mark.cluster().isEmpty() || of(mark, ClusterImage.EMPTY).other(mark, peers).isEmpty()) {
            return;
        }
        LogOrigin own = of(mark, newestSnapshot(raft));
        Optional<PeerReply> other = own.other(mark, peers);
        if (other.isPresent()) {
            throw new IOException(
                    "The meta node %s has a log of %s, but %s one of %s: the cluster was founded twice, and the two must not meet. Stop the meta nodes that the data nodes do not work with, and start them on empty folders. If data nodes work with none, do so with all, and run: anneal meta recover"
                            .formatted(mark.name(), own, other.get().getName(), of(other.get())));
        }
    }

    private Optional<PeerReply> other(FolderMark mark, Collection<PeerReply> peers) {
        return peers.stream()
                .filter(peer -> peer.getGroup().equals(mark.group().toString()))
                .filter(peer -> peer.hasFormerCluster() && !peer.getClusterId().isEmpty())
                .filter(peer -> !isThatOf(of(peer)))
                .findFirst();
    }

    private static LogOrigin of(PeerReply peer) {
        return new LogOrigin(peer.getClusterId(), peer.getFormerCluster());
    }

    private static ClusterImage newestSnapshot(Path raft) throws IOException {
        Optional<Path> newest;
        try (Stream<Path> all = Files.exists(raft) ? Files.walk(raft) : Stream.empty()) {
            newest =
                    all.filter(file -> snapshotIndex(file) >= 0)
                            .max(Comparator.comparingLong(LogOrigin::snapshotIndex));
        }
        return newest.isEmpty() ? ClusterImage.EMPTY : SnapshotFile.read(newest.get()).image();
    }

    /** Of the last entry in it; -1 for another file. */
    private static long snapshotIndex(Path file) {
        Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
        return name.matches() ? Long.parseLong(name.group(1)) : -1;
    }

    @Override
    public String toString() {
        return "cluster "
                + cluster
                + (former.isEmpty() ? "" : " (recovered into a log that began as " + former + ")");
    }
}
