package io.annealdb.cli.config;

import io.annealdb.cli.connect.HostPort;
import io.annealdb.data.config.ConfigException;
import io.annealdb.data.config.ConfigKey;
import io.annealdb.data.config.ConfigValues;
import io.annealdb.data.config.TlsKeys;
import io.annealdb.data.config.ValueKind;
import io.annealdb.meta.MetaNodeConfig;
import io.annealdb.meta.MetaPeer;
import io.annealdb.wire.HostName;
import io.annealdb.wire.ListenDefault;
import io.annealdb.wire.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Everything that can be set about a meta node. */
public final class MetaSettings {
    private static final int OPERATOR_PORT = 8091;
    private static final int RAFT_PORT = 8089;

    private static final List<String> OWN_ADDRESSES =
            List.of("meta.bind-address", "meta.raft-bind-address", "meta.http-bind-address");

    private static final List<ConfigKey> OWN_KEYS =
            List.of(
                    new ConfigKey(
                            "meta",
                            "name",
                            ValueKind.TEXT,
                            "",
                            "The name of this meta node among its peers. Default: the host's"
                                    + " name."),
                    new ConfigKey(
                            "meta",
                            "dir",
                            ValueKind.TEXT,
                            "/var/lib/anneal-meta",
                            "The Raft log and the snapshots of the cluster image."),
                    new ConfigKey(
                            "meta",
                            "bind-address",
                            ValueKind.LISTEN,
                            ":" + OPERATOR_PORT,
                            "Where operators and data nodes call this node. This, raft-bind-address,"
                                    + " http-bind-address and peers open the node: without any of them it listens on"
                                    + " 127.0.0.1 alone."),
                    new ConfigKey(
                            "meta",
                            "raft-bind-address",
                            ValueKind.LISTEN,
                            ":" + RAFT_PORT,
                            "Where the other meta nodes reach its Raft log."),
                    new ConfigKey(
                            "meta",
                            "http-bind-address",
                            ValueKind.ADDRESS,
                            "",
                            "Where /metrics is served to Prometheus, and /ping and /health to"
                                    + " whoever watches the node, such as \":8092\"; without it"
                                    + " nowhere. It opens the node: see bind-address."),
                    new ConfigKey(
                            "meta",
                            "peers",
                            ValueKind.TEXTS,
                            "",
                            "All meta nodes, this one included: 1, 3 or 5, the same list on each,"
                                    + " as NAME@HOST, or NAME@HOST:RAFT-PORT:OPERATOR-PORT where the"
                                    + " ports are not 8089 and 8091. Default: this one alone. Later"
                                    + " `anneal meta add` and `anneal meta remove` change who they"
                                    + " are."),
                    new ConfigKey(
                            "meta",
                            "default-replication",
                            ValueKind.COUNT,
                            "0",
                            "Replicas that the autogen policy of a new database wants; 0 is three,"
                                    + " or the number of data nodes if that is smaller."),
                    new ConfigKey(
                            "meta",
                            "drop-grace",
                            ValueKind.DURATION,
                            "24h",
                            "So long what was dropped, by a statement or for its age, is kept"
                                    + " aside: `anneal dropped` lists it, `anneal undrop` brings it"
                                    + " back. Data nodes give it up early when their disks need room."
                                    + " 0s: what is dropped is gone at once."),
                    new ConfigKey(
                            "meta",
                            "shared-secret",
                            ValueKind.TEXT,
                            "",
                            "With it operators may log in by a token (`anneal token`): the same"
                                    + " as [http] shared-secret of the data nodes."),
                    new ConfigKey(
                            "shard-precreation",
                            "advance-period",
                            ValueKind.DURATION,
                            "30m",
                            "So long before its begin a shard group is made: for so long a policy that"
                                    + " is in use takes writes while no meta node answers. A data node that"
                                    + " joins gets no shards of the groups that are made already."));

    public static final List<ConfigKey> KEYS =
            Stream.of(OWN_KEYS, AntiEntropyKeys.KEYS, TlsKeys.ALL).flatMap(List::stream).toList();

    private MetaSettings() {}

    /**
     * The configuration of a meta node.
     *
     * @throws ConfigException if a key or a value is wrong
     */
    public static MetaNodeConfig of(Map<String, String> given) {
        ConfigValues values = ConfigValues.of(KEYS, given);
        String name = values.isSet("meta.name") ? values.text("meta.name") : HostName.own();
        String operator = values.text("meta.bind-address");
        String raft = values.text("meta.raft-bind-address");
        List<MetaPeer> peers =
                values.texts("meta.peers").isEmpty()
                        ? List.of(new MetaPeer(name, reachable(raft), reachable(operator)))
                        : values.texts("meta.peers").stream().map(MetaSettings::peer).toList();
        return new MetaNodeConfig(
                name,
                Path.of(values.text("meta.dir")),
                operator,
                raft,
                peers,
                values.count("meta.default-replication"),
                AntiEntropyKeys.of(values),
                values.duration("meta.drop-grace"),
                values.duration("shard-precreation.advance-period"),
                values.text("meta.shared-secret"),
                ListenDefault.namesOthers(
                        Stream.concat(
                                        OWN_ADDRESSES.stream().map(values::given),
                                        peers.stream().map(MetaPeer::raftAddress))
                                .toList()));
    }

    /** Where {@code /metrics} and {@code /health} are served, if anywhere. */
    public static Optional<String> httpAddress(Map<String, String> given) {
        ConfigValues values = ConfigValues.of(KEYS, given);
        return values.isSet("meta.http-bind-address")
                ? Optional.of(values.text("meta.http-bind-address"))
                : Optional.empty();
    }

    /** How the node talks to others; empty: in clear. */
    public static Optional<TlsSettings> tls(Map<String, String> given) {
        return TlsKeys.of(ConfigValues.of(KEYS, given));
    }

    /** How a peer is written; {@link #of} reads it again. */
    public static String peerText(MetaPeer peer) {
        HostPort raft = HostPort.parse(peer.raftAddress());
        return peer.name() + "@" + raft + ":" + HostPort.parse(peer.operatorAddress()).port();
    }

    private static MetaPeer peer(String text) {
        int at = text.indexOf('@');
        String address = text.substring(at + 1);
        int hostEnd = address.startsWith("[") ? address.indexOf(']') + 1 : address.indexOf(':');
        String host = hostEnd < 0 ? address : address.substring(0, hostEnd);
        String[] ports =
                host.length() == address.length()
                        ? new String[] {"" + RAFT_PORT, "" + OPERATOR_PORT}
                        : address.substring(host.length() + 1).split(":");
        try {
            if (at > 0 && ports.length == 2) {
                return new MetaPeer(
                        text.substring(0, at),
                        new HostPort(host, Integer.parseInt(ports[0])).toString(),
                        new HostPort(host, Integer.parseInt(ports[1])).toString());
            }
        } catch (IllegalArgumentException wrong) {
            // Said below.
        }
        throw new ConfigException(
                "meta.peers: \""
                        + text
                        + "\" is no peer; write it as NAME@HOST or"
                        + " NAME@HOST:RAFT-PORT:OPERATOR-PORT.");
    }

    private static String reachable(String bind) {
        return bind.startsWith(":") ? "127.0.0.1" + bind : bind.replace("0.0.0.0:", "127.0.0.1:");
    }
}
