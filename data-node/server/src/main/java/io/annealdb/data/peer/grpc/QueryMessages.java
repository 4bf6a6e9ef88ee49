package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.QueryInfo;
import io.annealdb.proto.RunningQueriesReply;
import io.annealdb.proto.RunningQueryProto;
import java.time.Duration;
import java.util.List;

/** Running queries as messages. */
final class QueryMessages {
    private QueryMessages() {}

    static RunningQueriesReply encode(List<QueryInfo> queries) {
        RunningQueriesReply.Builder out = RunningQueriesReply.newBuilder();
        for (QueryInfo query : queries) {
            out.addQueries(
                    RunningQueryProto.newBuilder()
                            .setId(query.id())
                            .setText(query.text())
                            .setDatabase(query.database())
                            .setDuration(query.duration().toNanos())
                            .setKilled(query.killed()));
        }
        return out.build();
    }

    static List<QueryInfo> decode(RunningQueriesReply reply) {
        return reply.getQueriesList().stream()
                .map(query ->
                        new QueryInfo(
                                query.getId(),
                                query.getText(),
                                query.getDatabase(),
                                Duration.ofNanos(query.getDuration()),
                                query.getKilled()))
                .toList();
    }
}
