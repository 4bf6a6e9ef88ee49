package io.annealdb.meta;

import io.annealdb.image.repair.RepairConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a meta node must know to start.
 *
 * @param dir its folder, {@code <meta-dir>}
 * @param operatorBind {@code host:port} to listen on for operators and data nodes; {@code :port} on
 *     all addresses
 * @param raftBind {@code host:port} to listen on for the other meta nodes' logs
 * @param peers all meta nodes, this one included: 1, 3 or 5 found a cluster
 * @param defaultReplication of a policy that names none; 0: min(3, data nodes)
 * @param antiEntropy how background repair is set in a cluster that this node founds
 * @param dropGrace so long what is dropped can be brought back; zero: it goes at once
 * @param groupsAhead so long before its begin a shard group is made
 * @param sharedSecret signs the tokens of operators; empty: none is taken
 * @param addressed whether it names an address of this node for others, to bind or to advertise
 */
public record MetaNodeConfig(
        String name,
        Path dir,
        String operatorBind,
        String raftBind,
        List<MetaPeer> peers,
        int defaultReplication,
        RepairConfig antiEntropy,
        Duration dropGrace,
        Duration groupsAhead,
        String sharedSecret,
        boolean addressed) {
    /** As in InfluxDB. */
    private static final Duration GROUPS_AHEAD = Duration.ofMinutes(30);

    /** Of a policy with hourly groups that makes 720. */
    private static final Duration GROUPS_AHEAD_MAX = Duration.ofDays(30);

    public MetaNodeConfig {
        peers = List.copyOf(peers);
        Address.check(operatorBind);
        Address.check(raftBind);
        if (peers.stream().map(MetaPeer::name).distinct().count() != peers.size()) {
            throw new IllegalArgumentException("[meta] peers names one meta node twice.");
        }
        if (peers.stream().noneMatch(peer -> peer.name().equals(name))) {
            throw new IllegalArgumentException(
                    "[meta] peers does not name this node, " + name + ": add it.");
        }
        if (groupsAhead.isZero() || groupsAhead.compareTo(GROUPS_AHEAD_MAX) > 0) {
            throw new IllegalArgumentException(
                    "[shard-precreation] advance-period must be above 0 and at most 30 days (720h).");
        }
        if (defaultReplication < 0) {
            throw new IllegalArgumentException(
                    "[meta] default-replication must not be negative: " + defaultReplication);
        }
    }

    /** Without tokens. */
    public MetaNodeConfig(
            String name,
            Path dir,
            String operatorBind,
            String raftBind,
            List<MetaPeer> peers,
            int defaultReplication,
            RepairConfig antiEntropy,
            Duration dropGrace) {
        this(
                name,
                dir,
                operatorBind,
                raftBind,
                peers,
                defaultReplication,
                antiEntropy,
                dropGrace,
                GROUPS_AHEAD,
                "",
                true);
    }

    /** Not for logs. */
    @Override
    public String toString() {
        return "MetaNodeConfig[name=" + name + ", dir=" + dir + "]";
    }

    /** This node's own entry among the peers: the addresses under which others reach it. */
    public MetaPeer self() {
        return peers.stream().filter(peer -> peer.name().equals(name)).findFirst().orElseThrow();
    }
}
