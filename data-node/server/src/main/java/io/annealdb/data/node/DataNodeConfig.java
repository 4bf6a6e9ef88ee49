package io.annealdb.data.node;

import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.config.ConfigException;
import io.annealdb.data.config.ConfigValues;
import io.annealdb.data.config.TlsKeys;
import io.annealdb.data.continuous.ContinuousSettings;
import io.annealdb.data.hint.HintSettings;
import io.annealdb.data.http.HttpLimits;
import io.annealdb.data.monitor.MonitorSettings;
import io.annealdb.data.query.QuerySettings;
import io.annealdb.data.subscriber.SubscriberSettings;
import io.annealdb.data.tls.ServerCertificate;
import io.annealdb.query.QueryLimits;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.scrub.ScrubOptions;
import io.annealdb.wire.ListenDefault;
import io.annealdb.wire.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that can be set about a data node; {@link DataNodeKeys} lists it.
 *
 * @param tls how it talks to the other nodes; empty: in clear
 * @param addressed whether it names an address of this node for others, to bind or to advertise
 */
public record DataNodeConfig(
        Node node,
        Data data,
        Http http,
        Cluster cluster,
        Queries queries,
        HintSettings hintedHandoff,
        ScrubOptions scrub,
        Repair repair,
        GossipConfig gossip,
        ContinuousSettings continuous,
        SubscriberSettings subscriber,
        MonitorSettings monitor,
        List<String> metaServers,
        Optional<TlsSettings> tls,
        boolean addressed) {
    private static final List<String> OWN_ADDRESSES =
            List.of(
                    "node.rpc-bind-address",
                    "node.rpc-advertise-address",
                    "node.http-advertise-address",
                    "http.bind-address",
                    "gossip.bind-address");

    /** Beside keys where 0 means "no limit", these would stop writes or spin with it. */
    private static final List<String> NEVER_ZERO =
            List.of(
                    "data.cache-max-memory-size",
                    "cluster.write-timeout",
                    "cluster.max-writes-pending",
                    "hinted-handoff.max-age",
                    "hinted-handoff.retry-interval",
                    "hinted-handoff.retry-max-interval");

    /**
     * @param name by which meta knows the node; the host's name if none is set
     * @param zone owners of a shard are spread over zones; may be empty
     * @param rpcAdvertise {@code host:port} at which peers reach this node; empty for "as bound"
     * @param shortCallPort 0: any free one
     * @param httpAdvertise the same of the HTTP API
     */
    public record Node(
            String name,
            String zone,
            InetSocketAddress rpcBind,
            String rpcAdvertise,
            int shortCallPort,
            String httpAdvertise) {
        Node withName(String other) {
            return new Node(other, zone, rpcBind, rpcAdvertise, shortCallPort, httpAdvertise);
        }

        Node at(InetSocketAddress bind) {
            return new Node(name, zone, bind, rpcAdvertise, shortCallPort, httpAdvertise);
        }
    }

    /**
     * @param cacheBytesMax heap for rows of all shards that are not in block files yet
     * @param logDelay how long a write waits for others to share its forcing of the log
     * @param limits what is refused, and what is slowed down
     */
    public record Data(
            Path dir,
            long cacheBytesMax,
            Duration logDelay,
            Duration coldAfter,
            StorageLimits limits) {}

    /**
     * @param bodyBytesMax of a request, after decompression; larger is 413; 0: what memory allows
     * @param accounts whom it lets in
     * @param certificate for HTTPS; empty for HTTP
     */
    public record Http(
            InetSocketAddress bind,
            long bodyBytesMax,
            HttpLimits limits,
            AccountSettings accounts,
            Optional<ServerCertificate> certificate) {
        Http at(InetSocketAddress other) {
            return new Http(other, bodyBytesMax, limits, accounts, certificate);
        }
    }

    /**
     * @param writesPendingMax writes that may wait for one peer; beyond it they are hinted at once
     * @param slowQueryAfter a query that runs longer is logged; zero for never
     * @param warmsUp whether an idle node asks itself queries after its start
     */
    public record Cluster(
            Duration writeTimeout,
            Duration queryTimeout,
            Duration clockAheadMax,
            int writesPendingMax,
            Duration slowQueryAfter,
            boolean warmsUp) {}

    /**
     * What one query may cost; 0 is unbounded.
     *
     * @param concurrentMax queries that run at once
     * @param pointsMax read by one SELECT
     * @param seriesMax read by one SELECT
     * @param bucketsMax of time in one series of its answer
     * @param bufferBytes as {@link QuerySettings} has it
     */
    public record Queries(
            int concurrentMax, int pointsMax, int seriesMax, int bucketsMax, long bufferBytes) {}

    /**
     * @param foregroundP99Budget repair is slowed while the p99 of writes lies above it; zero:
     *     never
     */
    public record Repair(Duration foregroundP99Budget) {}

    /** SWIM and rumours between data nodes. */
    public record GossipConfig(boolean enabled, InetSocketAddress bind) {}

    private static int atLeastOne(String key, ConfigValues values) {
        int count = values.count(key);
        if (count < 1) {
            throw new ConfigException(key + " must be at least 1.");
        }
        return count;
    }

    public DataNodeConfig {
        metaServers = List.copyOf(metaServers);
        if (metaServers.isEmpty()) {
            throw new ConfigException("meta.servers names no meta node.");
        }
    }

    DataNodeConfig with(Node other) {
        return with(other, http, gossip);
    }

    DataNodeConfig with(Node node, Http http, GossipConfig gossip) {
        return new DataNodeConfig(
                node,
                data,
                http,
                cluster,
                queries,
                hintedHandoff,
                scrub,
                repair,
                gossip,
                continuous,
                subscriber,
                monitor,
                metaServers,
                tls,
                addressed);
    }

    public static DataNodeConfig defaults() {
        return of(Map.of());
    }

    /**
     * @param given texts by {@code section.key}
     * @throws ConfigException if a key or a value is wrong
     */
    public static DataNodeConfig of(Map<String, String> given) {
        ConfigValues values =
                ConfigValues.of(DataNodeKeys.ALL, given).withDefaultsForZero(NEVER_ZERO);
        return new DataNodeConfig(
                new Node(
                        values.text("node.name"),
                        values.text("node.zone"),
                        values.address("node.rpc-bind-address"),
                        rpcAdvertise(values),
                        Math.toIntExact(values.count("node.short-call-port")),
                        values.text("node.http-advertise-address")),
                new Data(
                        Path.of(values.text("data.dir")),
                        values.heapBytes("data.cache-max-memory-size"),
                        values.duration("data.wal-fsync-delay"),
                        values.duration("data.compact-full-write-cold-duration"),
                        new StorageLimits(
                                values.count("data.max-series-per-database"),
                                values.count("data.max-values-per-tag"),
                                values.bytes("data.compact-throughput"),
                                values.bytes("data.min-free-disk-space"),
                                values.heapBytes("data.series-max-memory-size"))),
                new Http(
                        values.address("http.bind-address"),
                        values.bytes("http.max-body-size"),
                        new HttpLimits(
                                values.count("http.max-connection-limit"),
                                values.count("http.max-row-limit"),
                                values.count("http.max-concurrent-write-limit"),
                                values.count("http.max-enqueued-write-limit"),
                                values.duration("http.enqueued-write-timeout")),
                        new AccountSettings(
                                values.flag("http.auth-enabled"),
                                values.text("http.shared-secret"),
                                values.flag("http.ping-auth-enabled"),
                                values.flag("http.pprof-auth-enabled")),
                        certificate(values)),
                new Cluster(
                        values.duration("cluster.write-timeout"),
                        values.duration("cluster.query-timeout"),
                        values.duration("cluster.max-clock-ahead"),
                        values.count("cluster.max-writes-pending"),
                        values.duration("cluster.log-queries-after"),
                        values.flag("cluster.warm-up-queries")),
                new Queries(
                        values.count("cluster.max-concurrent-queries"),
                        values.count("cluster.max-select-point"),
                        values.count("cluster.max-select-series"),
                        values.count("cluster.max-select-buckets"),
                        values.bytes("cluster.query-buffer-size")),
                new HintSettings(
                        values.flag("hinted-handoff.enabled"),
                        values.bytes("hinted-handoff.max-size"),
                        values.duration("hinted-handoff.max-age"),
                        values.duration("hinted-handoff.retry-interval"),
                        values.duration("hinted-handoff.retry-max-interval"),
                        values.bytes("hinted-handoff.retry-rate-limit"),
                        atLeastOne("hinted-handoff.retry-concurrency", values),
                        values.bytes("hinted-handoff.batch-size")),
                scrub(values),
                new Repair(values.duration("anti-entropy.foreground-p99-budget")),
                new GossipConfig(
                        values.flag("gossip.enabled"), values.address("gossip.bind-address")),
                continuous(values),
                subscriber(values),
                monitor(values),
                metaServers(values),
                TlsKeys.of(values),
                ListenDefault.namesOthers(OWN_ADDRESSES.stream().map(values::given).toList()));
    }

    private static String rpcAdvertise(ConfigValues values) {
        String address = values.text("node.rpc-advertise-address");
        if (!address.isEmpty() && !hasPort(address)) {
            throw new ConfigException(
                    "node.rpc-advertise-address = \""
                            + address
                            + "\": expected host:port, such as db-1:8088.");
        }
        return address;
    }

    /** One with a port is enough to find the others. */
    private static List<String> metaServers(ConfigValues values) {
        List<String> servers = values.texts("meta.servers");
        if (!servers.isEmpty() && servers.stream().noneMatch(DataNodeConfig::hasPort)) {
            throw new ConfigException(
                    "meta.servers = "
                            + servers
                            + ": expected host:port for each, such as meta-1:8091.");
        }
        return servers;
    }

    private static boolean hasPort(String address) {
        return address.matches(".*:\\d+");
    }

    private static Optional<ServerCertificate> certificate(ConfigValues values) {
        if (!values.flag("http.https-enabled")) {
            return Optional.empty();
        }
        if (!values.isSet("http.https-certificate")) {
            throw new ConfigException("http.https-enabled needs http.https-certificate.");
        }
        String chain = values.text("http.https-certificate");
        String key =
                values.isSet("http.https-private-key")
                        ? values.text("http.https-private-key")
                        : chain;
        return Optional.of(new ServerCertificate(Path.of(chain), Path.of(key)));
    }

    private static SubscriberSettings subscriber(ConfigValues values) {
        try {
            return new SubscriberSettings(
                    values.flag("subscriber.enabled"),
                    values.duration("subscriber.http-timeout"),
                    values.flag("subscriber.insecure-skip-verify"),
                    values.text("subscriber.ca-certs"),
                    values.count("subscriber.write-concurrency"),
                    values.count("subscriber.write-buffer-size"));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("[subscriber]: " + e.getMessage() + ".");
        }
    }

    private static ContinuousSettings continuous(ConfigValues values) {
        try {
            return new ContinuousSettings(
                    values.flag("continuous_queries.enabled"),
                    values.duration("continuous_queries.run-interval"),
                    values.flag("continuous_queries.log-enabled"));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("[continuous_queries]: " + e.getMessage() + ".");
        }
    }

    private static MonitorSettings monitor(ConfigValues values) {
        try {
            return new MonitorSettings(
                    values.flag("monitor.store-enabled"),
                    values.duration("monitor.store-interval"));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("[monitor]: " + e.getMessage() + ".");
        }
    }

    /** What queries may cost on this node. */
    QuerySettings querySettings() {
        return new QuerySettings(
                new QueryLimits(queries.pointsMax(), queries.seriesMax(), queries.bucketsMax()),
                cluster.queryTimeout(),
                queries.concurrentMax(),
                cluster.slowQueryAfter(),
                queries.bufferBytes());
    }

    private static ScrubOptions scrub(ConfigValues values) {
        try {
            return new ScrubOptions(
                    values.flag("scrub.enabled"),
                    values.duration("scrub.interval"),
                    values.bytes("scrub.rate"));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("[scrub]: " + e.getMessage() + ".");
        }
    }
}
