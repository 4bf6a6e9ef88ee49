package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.config.ConfigException;
import io.annealdb.data.continuous.ContinuousSettings;
import io.annealdb.data.hint.HintSettings;
import io.annealdb.data.http.HttpLimits;
import io.annealdb.data.monitor.MonitorSettings;
import io.annealdb.data.subscriber.SubscriberSettings;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.scrub.ScrubOptions;
import io.annealdb.wire.tls.KeyFiles;
import io.annealdb.wire.tls.TlsMode;
import io.annealdb.wire.tls.TlsSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataNodeConfigTest {
    @Test
    void theDefaultsAreThese() {
        assertThat(DataNodeConfig.defaults())
                .isEqualTo(
                        new DataNodeConfig(
                                new DataNodeConfig.Node(
                                        "", "", new InetSocketAddress(8088), "", 0, ""),
                                new DataNodeConfig.Data(
                                        Path.of("/var/lib/anneal"),
                                        Runtime.getRuntime().maxMemory() / 100 * 25,
                                        Duration.ZERO,
                                        Duration.ofHours(4),
                                        new StorageLimits(
                                                0,
                                                0,
                                                48L << 20,
                                                64L << 20,
                                                Runtime.getRuntime().maxMemory() / 100 * 20)),
                                new DataNodeConfig.Http(
                                        new InetSocketAddress(8086),
                                        25_000_000,
                                        HttpLimits.NONE,
                                        AccountSettings.OFF,
                                        Optional.empty()),
                                new DataNodeConfig.Cluster(
                                        Duration.ofSeconds(10),
                                        Duration.ZERO,
                                        Duration.ofSeconds(60),
                                        1024,
                                        Duration.ZERO,
                                        true),
                                new DataNodeConfig.Queries(0, 0, 0, 0, 0),
                                new HintSettings(
                                        true,
                                        10L << 30,
                                        Duration.ofHours(168),
                                        Duration.ofSeconds(1),
                                        Duration.ofSeconds(60),
                                        0,
                                        20,
                                        512_000),
                                new ScrubOptions(true, Duration.ofHours(168), 10L << 20),
                                new DataNodeConfig.Repair(Duration.ofMillis(500)),
                                new DataNodeConfig.GossipConfig(true, new InetSocketAddress(8087)),
                                new ContinuousSettings(true, Duration.ofSeconds(1), true),
                                new SubscriberSettings(
                                        true, Duration.ofSeconds(30), false, "", 40, 1000),
                                new MonitorSettings(true, Duration.ofSeconds(10)),
                                List.of("127.0.0.1:8091"),
                                Optional.empty(),
                                false));
    }

    @Test
    void aWrongKeyIsToldTheLikelyRightOne() {
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("hinted-handof.enabeld", "false")))
                .isInstanceOf(ConfigException.class)
                .hasMessage(
                        "unknown setting hinted-handof.enabeld. Did you mean"
                                + " hinted-handoff.enabled?");
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("data.max-body-size", "1")))
                .hasMessageContaining("http.max-body-size");
    }

    @Test
    void zeroIsTheDefaultWhereItWouldStopTheNode() {
        DataNodeConfig zeros =
                DataNodeConfig.of(
                        Map.of(
                                "data.cache-max-memory-size", "0",
                                "cluster.write-timeout", "0s",
                                "cluster.max-writes-pending", "0",
                                "hinted-handoff.max-age", "0",
                                "hinted-handoff.retry-interval", "0",
                                "hinted-handoff.retry-max-interval", "0"));
        assertThat(zeros).isEqualTo(DataNodeConfig.defaults());
    }

    @Test
    void anAddressWithoutAPortIsRefused() {
        for (String key : List.of("node.rpc-advertise-address", "meta.servers")) {
            assertThatThrownBy(() -> DataNodeConfig.of(Map.of(key, "host-1")))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContainingAll(key, "host-1", "expected host:port");
        }
    }

    @Test
    void aWrongValueIsToldWhatWasExpected() {
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("cluster.write-timeout", "10")))
                .isInstanceOf(ConfigException.class)
                .hasMessage(
                        "cluster.write-timeout = \"10\": expected a duration such as 10s, 1m30s or"
                                + " 168h.");
    }

    @Test
    void anIntervalThatWouldScrubWithoutEndIsRefused() {
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("scrub.interval", "0s")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("[scrub]");
    }

    @Test
    void tlsNeedsItsFiles() {
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("tls.mode", "only")))
                .isInstanceOf(ConfigException.class)
                .hasMessage("tls.mode = only needs tls.certificate; anneal certs makes the files.");
        assertThatThrownBy(() -> DataNodeConfig.of(Map.of("tls.mode", "on")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("expected off, both or only");
    }

    @Test
    void aKeyMayLieWithItsCertificate() {
        Map<String, String> given =
                Map.of("tls.mode", "both", "tls.certificate", "n.pem", "tls.authority", "a.pem");
        assertThat(DataNodeConfig.of(given).tls())
                .contains(
                        new TlsSettings(
                                TlsMode.BOTH,
                                new KeyFiles(Path.of("n.pem"), Path.of("n.pem")),
                                Path.of("a.pem"),
                                Optional.empty()));
    }

    @Test
    void everyKeyRendersALineThatReadsBack() {
        DataNodeKeys.ALL.forEach(
                key -> assertThat(key.tomlLine(key.defaultText())).startsWith(key.name() + " = "));
    }
}
