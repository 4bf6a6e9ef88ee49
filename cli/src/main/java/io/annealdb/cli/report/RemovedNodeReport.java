package io.annealdb.cli.report;

import io.annealdb.cli.connect.NodeNames;
import io.annealdb.data.report.Json;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.RemovedNode;
import java.util.List;

/**
 * A data node that was removed.
 *
 * @param lostHints what was last known to wait there
 * @param underReplicated shards that have fewer owners now than their policy wants
 */
public record RemovedNodeReport(
        int id, String name, String at, List<LostHints> lostHints, int underReplicated) {
    /**
     * What waited for one node.
     *
     * @param node null: owners that meta had yet to name
     */
    public record LostHints(String node, long bytes, long points) {}

    public RemovedNodeReport {
        lostHints = List.copyOf(lostHints);
    }

    public static RemovedNodeReport of(RemovedNode node, ClusterImage image) {
        return new RemovedNodeReport(
                node.id().value(),
                node.name(),
                Json.timeOfMillis(node.at()),
                node.lostHints().stream()
                        .map(hints ->
                                new LostHints(
                                        hints.node()
                                                .map(id -> NodeNames.of(image, id))
                                                .orElse(null),
                                        hints.bytes(),
                                        hints.points()))
                        .toList(),
                image.underReplicated().size());
    }
}
