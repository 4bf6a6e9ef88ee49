package io.annealdb.data.node;

import io.annealdb.data.config.ConfigKey;
import io.annealdb.data.config.TlsKeys;
import io.annealdb.data.config.ValueKind;
import java.util.List;
import java.util.stream.Stream;

/** Every key of a data node's configuration file, in the order in which they are printed. */
public final class DataNodeKeys {
    private DataNodeKeys() {}

    private static final List<ConfigKey> OWN =
            List.of(
                    key(
                            "node",
                            "name",
                            ValueKind.TEXT,
                            "",
                            "How meta knows this node. Default: the host's name."),
                    key(
                            "node",
                            "zone",
                            ValueKind.TEXT,
                            "",
                            "Owners of a shard are spread over zones."),
                    key(
                            "node",
                            "rpc-bind-address",
                            ValueKind.LISTEN,
                            ":8088",
                            "Where peers and meta nodes call this node. This, the other"
                                    + " bind-address and advertise-address keys open the node:"
                                    + " without any of them it listens on 127.0.0.1 alone."),
                    key(
                            "node",
                            "rpc-advertise-address",
                            ValueKind.TEXT,
                            "",
                            "host:port under which others reach that address, such as"
                                    + " \"db-1:8088\": a node of several machines needs it. Default:"
                                    + " the bound host, or this host's name."),
                    key(
                            "node",
                            "short-call-port",
                            ValueKind.COUNT,
                            "0",
                            "Port of the rpc address for short questions of other data nodes. 0:"
                                    + " any free one. Where they cannot reach it, they ask at the"
                                    + " rpc port."),
                    key(
                            "node",
                            "http-advertise-address",
                            ValueKind.TEXT,
                            "",
                            "host:port under which others reach the HTTP API."),
                    key(
                            "data",
                            "dir",
                            ValueKind.TEXT,
                            "/var/lib/anneal",
                            "Shards, logs, hints and the node's identity."),
                    key(
                            "data",
                            "cache-max-memory-size",
                            ValueKind.HEAP_BYTES,
                            "25%",
                            "Heap for rows that are not in block files yet, and their series, a"
                                    + " size or a share; flushes begin at half of it at the latest. 0: the default."),
                    key(
                            "data",
                            "wal-fsync-delay",
                            ValueKind.DURATION,
                            "0s",
                            "How long a write waits for others, so that they share one forcing of"
                                    + " the log."),
                    key(
                            "data",
                            "series-max-memory-size",
                            ValueKind.HEAP_BYTES,
                            "20%",
                            "Heap for the series of all databases, a size or a share; with more,"
                                    + " rows of new series are refused. 0 is any size."),
                    key(
                            "data",
                            "max-series-per-database",
                            ValueKind.COUNT,
                            "0",
                            "Series of a database on this node; rows of more are refused. 0 is any"
                                    + " number."),
                    key(
                            "data",
                            "max-values-per-tag",
                            ValueKind.COUNT,
                            "0",
                            "Values of a tag of a measurement; rows with more are refused. 0 is any"
                                    + " number."),
                    key(
                            "data",
                            "compact-throughput",
                            ValueKind.BYTES,
                            "48m",
                            "Bytes a second that compactions write; 0 is unlimited."),
                    key(
                            "data",
                            "compact-full-write-cold-duration",
                            ValueKind.DURATION,
                            "4h",
                            "A shard without writes for so long becomes one file; 0s is never."),
                    key(
                            "data",
                            "min-free-disk-space",
                            ValueKind.BYTES,
                            "64m",
                            "With less left on the disk of dir the node is read-only; at most half"
                                    + " of the disk; 0 is never."),
                    key("http", "bind-address", ValueKind.LISTEN, ":8086", "The InfluxDB API."),
                    key(
                            "http",
                            "max-body-size",
                            ValueKind.BYTES,
                            "25000000",
                            "Bytes of a request, decompressed. 0 is what memory allows."),
                    key(
                            "http",
                            "max-connection-limit",
                            ValueKind.COUNT,
                            "0",
                            "Connections open at once; more are not accepted. 0 is half of the files"
                                    + " that the process may have open, or fewer in a small heap."),
                    key(
                            "http",
                            "max-row-limit",
                            ValueKind.COUNT,
                            "0",
                            "Rows of an answer that is not chunked; it ends there. 0 is any"
                                    + " number."),
                    key(
                            "http",
                            "max-concurrent-write-limit",
                            ValueKind.COUNT,
                            "0",
                            "Writes served at once; more wait. 0 is any number."),
                    key(
                            "http",
                            "max-enqueued-write-limit",
                            ValueKind.COUNT,
                            "0",
                            "Writes that may wait; more are refused with 503. 0 is any number."),
                    key(
                            "http",
                            "enqueued-write-timeout",
                            ValueKind.DURATION,
                            "30s",
                            "How long a write waits before it is refused with 503. 0 is for ever."),
                    key(
                            "http",
                            "auth-enabled",
                            ValueKind.FLAG,
                            "false",
                            "Writes and queries want a user. The same on all data nodes."),
                    key(
                            "http",
                            "shared-secret",
                            ValueKind.TEXT,
                            "",
                            "Signs the JSON web tokens that users may send; without it none is"
                                    + " taken."),
                    key(
                            "http",
                            "https-enabled",
                            ValueKind.FLAG,
                            "false",
                            "Serve HTTPS instead of HTTP."),
                    key(
                            "http",
                            "https-certificate",
                            ValueKind.TEXT,
                            "",
                            "A PEM file: the certificate, and those between it and its authority."),
                    key(
                            "http",
                            "https-private-key",
                            ValueKind.TEXT,
                            "",
                            "A PEM file (PKCS #8). Default: the key is in https-certificate."),
                    key(
                            "http",
                            "ping-auth-enabled",
                            ValueKind.FLAG,
                            "false",
                            "With auth-enabled: /ping, /status and /metrics want a user too."),
                    key(
                            "http",
                            "pprof-auth-enabled",
                            ValueKind.FLAG,
                            "false",
                            "With auth-enabled: /debug/vars wants an admin."),
                    key(
                            "cluster",
                            "write-timeout",
                            ValueKind.DURATION,
                            "10s",
                            "How long a write waits for its owners. 0: the default."),
                    key(
                            "cluster",
                            "query-timeout",
                            ValueKind.DURATION,
                            "0s",
                            "How long a query may run; 0s is for ever."),
                    key(
                            "cluster",
                            "log-queries-after",
                            ValueKind.DURATION,
                            "0s",
                            "A query that runs longer is logged; 0s is never."),
                    key(
                            "cluster",
                            "warm-up-queries",
                            ValueKind.FLAG,
                            "true",
                            "After its start an idle node asks itself some queries, a second or two"
                                    + " of CPU, so that the first of its users are fast."),
                    key(
                            "cluster",
                            "max-clock-ahead",
                            ValueKind.DURATION,
                            "60s",
                            "A clock that is further off those of most nodes is not believed."),
                    key(
                            "cluster",
                            "max-writes-pending",
                            ValueKind.COUNT,
                            "1024",
                            "Writes that may wait for one peer; more are hinted at once. 0: the default."),
                    key(
                            "cluster",
                            "max-concurrent-queries",
                            ValueKind.COUNT,
                            "0",
                            "Queries that run at once; 0 is any number."),
                    key(
                            "cluster",
                            "max-select-point",
                            ValueKind.COUNT,
                            "0",
                            "Rows that one SELECT may read, of those that meet its condition; 0 is any number."),
                    key(
                            "cluster",
                            "max-select-series",
                            ValueKind.COUNT,
                            "0",
                            "Series that one SELECT may read; 0 is any number."),
                    key(
                            "cluster",
                            "max-select-buckets",
                            ValueKind.COUNT,
                            "0",
                            "Buckets of GROUP BY time() in one series of an answer; 0 is what can"
                                    + " be answered at all."),
                    key(
                            "cluster",
                            "query-buffer-size",
                            ValueKind.BYTES,
                            "0",
                            "Rows, names and groups that one query holds before it goes on in parts"
                                    + " or on disk; 0 is the most, a sixteenth of the heap."),
                    key(
                            "hinted-handoff",
                            "enabled",
                            ValueKind.FLAG,
                            "true",
                            "Keep writes for peers that are away. When off, what they miss is noted"
                                    + " as a debt, unless the shard's owners are changing."),
                    key(
                            "hinted-handoff",
                            "max-size",
                            ValueKind.BYTES,
                            "10g",
                            "Bytes of the queue of one peer; what does not fit becomes a debt."),
                    key(
                            "hinted-handoff",
                            "max-age",
                            ValueKind.DURATION,
                            "168h",
                            "Hints older than this become debts. 0: the default."),
                    key(
                            "hinted-handoff",
                            "retry-interval",
                            ValueKind.DURATION,
                            "1s",
                            "First pause before a peer is tried again; it doubles. 0: the default."),
                    key(
                            "hinted-handoff",
                            "retry-max-interval",
                            ValueKind.DURATION,
                            "60s",
                            "Longest pause before a peer is tried again. 0: the default."),
                    key(
                            "hinted-handoff",
                            "retry-rate-limit",
                            ValueKind.BYTES,
                            "0",
                            "Bytes a second to one peer; 0 is unlimited."),
                    key(
                            "hinted-handoff",
                            "retry-concurrency",
                            ValueKind.COUNT,
                            "20",
                            "Peers whose queues are delivered at once."),
                    key(
                            "hinted-handoff",
                            "batch-size",
                            ValueKind.BYTES,
                            "512000",
                            "Bytes of one delivery."),
                    key(
                            "scrub",
                            "enabled",
                            ValueKind.FLAG,
                            "true",
                            "Read what is on disk again, slowly, to find what has rotted there."),
                    key(
                            "scrub",
                            "interval",
                            ValueKind.DURATION,
                            "168h",
                            "From the begin of one pass over all shards to the begin of the next."),
                    key(
                            "scrub",
                            "rate",
                            ValueKind.BYTES,
                            "10m",
                            "Bytes a second that a pass reads; 0 is unlimited."),
                    key(
                            "anti-entropy",
                            "foreground-p99-budget",
                            ValueKind.DURATION,
                            "500ms",
                            "Repair is slowed here, down to a sixteenth, while the p99 of writes"
                                    + " lies above it; 0 is never."),
                    key(
                            "gossip",
                            "enabled",
                            ValueKind.FLAG,
                            "true",
                            "Tell other data nodes of images, load and roots, and who lives."),
                    key(
                            "gossip",
                            "bind-address",
                            ValueKind.LISTEN,
                            ":8087",
                            "Where SWIM listens. Its host for others is that of"
                                    + " rpc-advertise-address."),
                    key(
                            "subscriber",
                            "enabled",
                            ValueKind.FLAG,
                            "true",
                            "Send copies of the writes that come through this node to"
                                    + " subscriptions."),
                    key(
                            "subscriber",
                            "http-timeout",
                            ValueKind.DURATION,
                            "30s",
                            "Of one write to a destination."),
                    key(
                            "subscriber",
                            "insecure-skip-verify",
                            ValueKind.FLAG,
                            "false",
                            "Take any certificate of https destinations."),
                    key(
                            "subscriber",
                            "ca-certs",
                            ValueKind.TEXT,
                            "",
                            "A PEM file of the authorities of https destinations. Default: the"
                                    + " JDK's."),
                    key(
                            "subscriber",
                            "write-concurrency",
                            ValueKind.COUNT,
                            "40",
                            "Writes of one subscription that are sent at the same time."),
                    key(
                            "subscriber",
                            "write-buffer-size",
                            ValueKind.COUNT,
                            "1000",
                            "Writes of one subscription that may wait; more are dropped and"
                                    + " counted."),
                    key(
                            "continuous_queries",
                            "enabled",
                            ValueKind.FLAG,
                            "true",
                            "Run continuous queries here. Each run falls to one of the nodes where"
                                    + " this is true."),
                    key(
                            "continuous_queries",
                            "run-interval",
                            ValueKind.DURATION,
                            "1s",
                            "How often to look whether one is due."),
                    key(
                            "continuous_queries",
                            "log-enabled",
                            ValueKind.FLAG,
                            "true",
                            "Log each run."),
                    key(
                            "monitor",
                            "store-enabled",
                            ValueKind.FLAG,
                            "true",
                            "Write this node's statistics into the database _internal, where"
                                    + " dashboards look."),
                    key("monitor", "store-interval", ValueKind.DURATION, "10s", "How often."),
                    key("meta", "servers", ValueKind.TEXTS, "127.0.0.1:8091", "The meta nodes."));

    public static final List<ConfigKey> ALL =
            Stream.concat(OWN.stream(), TlsKeys.ALL.stream()).toList();

    private static ConfigKey key(
            String section, String name, ValueKind kind, String defaultText, String comment) {
        return new ConfigKey(section, name, kind, defaultText, comment);
    }
}
