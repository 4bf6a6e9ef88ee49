package io.annealdb.image;

import io.annealdb.points.NodeId;
import io.annealdb.proto.ContinuousQueryProto;
import java.util.Optional;

/** Continuous queries as messages. */
final class ContinuousQueryCodec {
    private ContinuousQueryCodec() {}

    static ContinuousQueryProto encode(ContinuousQueryInfo query) {
        ContinuousQueryProto.Builder out =
                ContinuousQueryProto.newBuilder()
                        .setId(query.id())
                        .setDatabaseId(query.databaseId())
                        .setName(query.name())
                        .setText(query.text())
                        .setCreated(query.created())
                        .setRanTo(query.ranTo());
        query.run()
                .ifPresent(run ->
                        out.setRunner(run.node().value())
                                .setRunnerIncarnation(run.incarnation())
                                .setRunsTo(run.to()));
        return out.build();
    }

    static ContinuousQueryInfo decode(ContinuousQueryProto query) {
        return new ContinuousQueryInfo(
                query.getId(),
                query.getDatabaseId(),
                query.getName(),
                query.getText(),
                query.getCreated(),
                query.getRanTo(),
                query.getRunner() == 0
                        ? Optional.empty()
                        : Optional.of(
                                new ContinuousQueryInfo.Run(
                                        new NodeId(query.getRunner()),
                                        query.getRunnerIncarnation(),
                                        query.getRunsTo())));
    }
}
