package io.annealdb.cli.transfer;

import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.cli.connect.OwedCopies;
import io.annealdb.cli.connect.OwnersInTurn;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.cli.terminal.Units;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.Owner;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.proto.ExportLinesRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes what a cluster holds as line protocol, in the form of {@code influx_inspect export}:
 * {@code influx -import} takes it, and so does any InfluxDB.
 */
public final class Export {
    private static final long SECOND = 1_000_000_000;

    /**
     * What is wanted.
     *
     * @param measurements none: all
     * @param minTime ns, included
     * @param maxTime ns, included
     */
    public record Wanted(
            Predicate<String> databases,
            Predicate<String> policies,
            List<String> measurements,
            long minTime,
            long maxTime) {}

    private final ClusterImage image;
    private final ChangedShards changes;
    private final DataNodes data;
    private final Wanted wanted;
    private final OutputStream out;
    private final List<String> others = new ArrayList<>(); // statements that need the databases
    private final List<String> missing = new ArrayList<>();
    private final HintRetries retries = new HintRetries();
    private long bytes;
    private OwedCopies owed; // once points are written

    public Export(ChangedShards changes, DataNodes data, Wanted wanted, OutputStream out) {
        this.image = changes.image();
        this.changes = changes;
        this.data = data;
        this.wanted = wanted;
        this.out = out;
    }

    /** Shards that no owner could give, each with the reason; empty if all is there. */
    public List<String> run(Terminal terminal) throws IOException {
        List<DatabaseInfo> databases =
                image.databases().stream()
                        .filter(database -> wanted.databases.test(database.name()))
                        .toList();
        line("# INFLUXDB EXPORT: " + instant(wanted.minTime) + " - " + instant(wanted.maxTime));
        line("# DDL");
        for (DatabaseInfo database : databases) {
            statements(database);
        }
        for (String statement : others) {
            line(statement);
        }
        line("# DML");
        owed = OwedCopies.of(data.pendingWrites(image.dataNodes()).values());
        for (DatabaseInfo database : databases) {
            for (RetentionPolicyInfo policy : database.policies()) {
                if (wanted.policies.test(policy.name())) {
                    line("# CONTEXT-DATABASE:" + database.name());
                    line("# CONTEXT-RETENTION-POLICY:" + policy.name());
                    write(policy);
                }
            }
        }
        out.flush();
        terminal.note(Units.bytes(bytes) + " of line protocol written.");
        return missing;
    }

    private static Instant instant(long nanos) {
        return Instant.ofEpochSecond(Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND));
    }

    private void line(String text) throws IOException {
        put((text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private void put(byte[] some) throws IOException {
        out.write(some);
        bytes += some.length;
    }

    /** A line for the database with its default policy, and one for each other policy. */
    private void statements(DatabaseInfo database) throws IOException {
        String name = Quoted.name(database.name());
        for (RetentionPolicyInfo policy : database.policies()) {
            String lengths =
                    " DURATION "
                            + (policy.duration() == 0 ? "INF" : policy.duration() + "ns")
                            + " REPLICATION "
                            + policy.replication()
                            + " SHARD DURATION "
                            + policy.groupDuration()
                            + "ns";
            String of = Quoted.name(policy.name());
            if (policy.name().equals(database.defaultPolicy())) {
                line("CREATE DATABASE " + name + " WITH" + lengths + " NAME " + of);
            } else if (wanted.policies.test(policy.name())) {
                others.add("CREATE RETENTION POLICY " + of + " ON " + name + lengths);
            }
        }
    }

    private void write(RetentionPolicyInfo policy) throws IOException {
        List<ShardGroupInfo> groups = new ArrayList<>(policy.groups());
        groups.sort(Comparator.comparingLong(group -> group.range().start()));
        Map<ShardInfo, String> refused = new LinkedHashMap<>();
        for (ShardGroupInfo group : groups) {
            if (group.range().start() <= wanted.maxTime && wanted.minTime < group.range().end()) {
                for (ShardInfo shard : group.shards()) {
                    write(shard).ifPresent(why -> refused.put(shard, why));
                }
            }
        }
        boolean anyMoved = true;
        while (anyMoved && !refused.isEmpty() && changes.update()) {
            anyMoved = writeMoved(refused);
        }
        refused.forEach(this::noteMissing);
    }

    /**
     * Asks the current owners of those that have moved; whether there were any.
     *
     * @param refused shards with the owners that were asked, and the last one's reason
     */
    private boolean writeMoved(Map<ShardInfo, String> refused) throws IOException {
        boolean any = false;
        for (ShardInfo asked : List.copyOf(refused.keySet())) {
            Optional<ShardInfo> moved = changes.moved(asked);
            if (moved.isPresent()) {
                any = true;
                refused.remove(asked);
                write(moved.get()).ifPresent(why -> refused.put(moved.get(), why));
            }
        }
        return any;
    }

    private void noteMissing(ShardInfo shard, String refusal) {
        changes.whyMissing(image.shard(shard.id()).orElseThrow(), refusal)
                .ifPresent(why -> missing.add("shard " + shard.id() + " is left out: " + why));
    }

    /**
     * An owner that fails half-way has left whole lines; the next begins anew, which is as once.
     *
     * @return why no owner has given it; empty if one has
     */
    private Optional<String> write(ShardInfo shard) throws IOException {
        ExportLinesRequest request =
                ExportLinesRequest.newBuilder()
                        .setShardId(shard.id().value())
                        .addAllMeasurements(wanted.measurements)
                        .setMinTime(wanted.minTime)
                        .setMaxTime(wanted.maxTime)
                        .build();
        List<Owner> owners = new ArrayList<>(shard.owners());
        owners.sort(Comparator.comparing(owner -> owed.contains(shard.id(), owner.node())));
        return OwnersInTurn.read(
                changes.image(),
                owners,
                retries,
                node -> {
                    Iterator<byte[]> runs = data.exportLines(node, request);
                    while (runs.hasNext()) {
                        put(runs.next());
                    }
                    if (owed.contains(shard.id(), node.id())) {
                        missing.add(OwedCopies.warning(shard.id(), node.name()));
                    }
                });
    }
}
