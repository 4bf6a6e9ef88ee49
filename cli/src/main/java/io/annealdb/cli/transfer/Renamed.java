package io.annealdb.cli.transfer;

import io.annealdb.points.Rows;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.proto.influx.InfluxDatabase;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * One database of a history, under another name. Its continuous queries and subscriptions stay
 * behind: they name the database that they were made for.
 */
public record Renamed(History history, String from, String to) implements History {
    @Override
    public Optional<InfluxMetaData> meta() throws IOException {
        return history.meta()
                .map(meta ->
                        InfluxMetaData.newBuilder()
                                .addAllDatabases(
                                        meta.getDatabasesList().stream()
                                                .filter(of -> of.getName().equals(from))
                                                .map(this::renamed)
                                                .toList())
                                .build());
    }

    private InfluxDatabase renamed(InfluxDatabase database) {
        InfluxDatabase.Builder out = database.toBuilder().setName(to).clearContinuousQueries();
        out.getRetentionPoliciesBuilderList().forEach(policy -> policy.clearSubscriptions());
        return out.build();
    }

    @Override
    public List<StoredShard> shards() throws IOException {
        return history.shards().stream()
                .filter(shard -> shard.database().equals(from))
                .<StoredShard>map(shard -> new RenamedShard(shard, to))
                .toList();
    }

    private record RenamedShard(StoredShard shard, String database) implements StoredShard {
        @Override
        public String policy() {
            return shard.policy();
        }

        @Override
        public long number() {
            return shard.number();
        }

        @Override
        public long bytes() {
            return shard.bytes();
        }

        @Override
        public void read(PointSink sink, Tally tally, ReadObserver observer, int batchBytes)
                throws IOException {
            Tally renamed =
                    (name, time) ->
                            tally.day(
                                    new Tally.Name(database, name.policy(), name.measurement()),
                                    time);
            shard.read(new Relabeled(sink, database), renamed, observer, batchBytes);
        }
    }

    private record Relabeled(PointSink sink, String name) implements PointSink {
        @Override
        public void take(String database, String policy, LineBuffer lines) throws IOException {
            sink.take(name, policy, lines);
        }

        @Override
        public void take(String database, String policy, Rows rows) throws IOException {
            sink.take(name, policy, rows);
        }
    }
}
