package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.image.history.History.Verdict;
import io.annealdb.image.history.HistoryPoint;
import io.annealdb.points.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What data nodes have said of the metadata that they know, and so whether a meta node may decide
 * by its own image. A folder that was put back from an old copy looks whole to whoever starts on
 * it; data nodes know better. Any thread may use it.
 *
 * <pre>
 *   WAITING ── more than half of the data nodes have reported, or 10 s have passed ──▶ TRUSTED
 *      └──── one knows more, or another history ──▶ PAST ◀────────────────────────────────┘
 *                                                    └── recovered ──▶ TRUSTED
 * </pre>
 */
public final class Witnesses {
    /** Data nodes that say nothing for so long after the start count as dead. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
     * A data node may have had an image from a meta node that is a moment ahead of this one: only
     * what it has said so often in a row counts against this one.
     */
    private static final int REPORTS = 3;

    /** What a meta node may do. */
    public enum State {
        /** It has just started: an old copy may have been put back. */
        WAITING,
        TRUSTED,
        /** Data nodes know what this one does not. */
        PAST
    }

    /**
     * @param why for the operator; {@code ""} if trusted
     */
    public record Standing(State state, String why) {}

    /**
     * @param ahead how often in a row the node has spoken of more than the image had
     */
    private record Report(HistoryPoint point, int ahead) {}

    private final long startMillis;
    private final Map<NodeId, Report> reports = new TreeMap<>(); // under this object's lock
    private boolean trusted;

    public Witnesses(long nowMillis) {
        startMillis = nowMillis;
    }

    /** A data node says which image it has. */
    public synchronized void reported(NodeId node, HistoryPoint point, ClusterImage image) {
        boolean misses = verdict(image, point) == Verdict.MISSES;
        int before = Optional.ofNullable(reports.get(node)).map(Report::ahead).orElse(0);
        reports.put(node, new Report(point, misses ? before + 1 : 0));
    }

    private static Verdict verdict(ClusterImage image, HistoryPoint point) {
        return image.history().on(point, image.version());
    }

    /** The operator has looked at what data nodes know: none need be waited for. */
    synchronized void trust() {
        trusted = true;
    }

    /** Whether whoever leads with this image may decide. */
    public synchronized Standing standing(ClusterImage image, long nowMillis) {
        Standing standing = peek(image, nowMillis);
        trusted |= standing.state() == State.TRUSTED;
        return standing;
    }

    /** The same, but it ends no wait: the image may be that of a log that is not replayed yet. */
    public synchronized Standing peek(ClusterImage image, long nowMillis) {
        int agreeing = 0;
        for (Map.Entry<NodeId, Report> each : reports.entrySet()) {
            Report report = each.getValue();
            Verdict verdict = verdict(image, report.point());
            if (verdict == Verdict.CONTRADICTS
                    || verdict == Verdict.MISSES && report.ahead() >= REPORTS) {
                return new Standing(State.PAST, past(image, each.getKey(), report.point()));
            }
            if (verdict != Verdict.MISSES && image.dataNode(each.getKey()).isPresent()) {
                agreeing++;
            }
        }
        int registered = image.dataNodes().size();
        boolean confirmed =
                registered == 0
                        || agreeing > registered / 2
                        || nowMillis - startMillis >= PATIENCE.toMillis();
        return trusted || confirmed
                ? new Standing(State.TRUSTED, "")
                : new Standing(State.WAITING, waiting(agreeing, registered));
    }

    private static String waiting(int agreeing, int registered) {
        return "The meta service has just started, and waits for data nodes to say that it is up to"
                + " date: %d of %d have. Try again in %d seconds."
                        .formatted(agreeing, registered, PATIENCE.toSeconds());
    }

    private static String past(ClusterImage image, NodeId node, HistoryPoint point) {
        return "The meta service is older than what data nodes know: it has version %d of the cluster's metadata, %s knows %s of a later history. An old copy of a meta folder was put back, or lost entries. It changes nothing until it is recovered: anneal meta recover"
                .formatted(
                        image.version(),
                        image.dataNode(node).map(DataNodeInfo::name).orElse("data node " + node),
                        point);
    }
}
