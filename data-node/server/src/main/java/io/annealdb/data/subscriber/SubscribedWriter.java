package io.annealdb.data.subscriber;

import com.codahale.metrics.MetricRegistry;
import com.google.common.base.Suppliers;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.tls.Trust;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.SubscriptionInfo;
import io.annealdb.points.Rows;
import java.io.Closeable;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes points, and hands those that were stored to the subscriptions of their policy. Only the
 * node that a client writes through does so: each write is forwarded once.
 */
public final class SubscribedWriter implements PointsWriter, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SubscribedWriter.class);

    /** How long a stop waits for copies to be sent. */
    private static final Duration FINISH = Duration.ofSeconds(2);

    private final PointsWriter points;
    private final ClusterView cluster;
    private final SubscriberSettings settings;
    private final Destinations destinations;
    private final ForwardingCounters counters;
    private final ForwardingRoom room = ForwardingRoom.of(Runtime.getRuntime().maxMemory());
    private final Map<SubscriptionInfo, Forwarding> forwardings = new ConcurrentHashMap<>();

    /**
     * @throws IOException if the certificates of the settings cannot be read
     */
    public SubscribedWriter(
            PointsWriter points,
            ClusterView cluster,
            SubscriberSettings settings,
            MetricRegistry metrics)
            throws IOException {
        this.points = points;
        this.cluster = cluster;
        this.settings = settings;
        this.counters = ForwardingCounters.in(metrics);
        Supplier<SSLContext> trust = trust(settings);
        // Made for the first subscription: a client has a thread, and reads the JDK's certificates.
        Supplier<HttpClient> client =
                Suppliers.memoize(() ->
                        HttpClient.newBuilder()
                                .version(HttpClient.Version.HTTP_1_1)
                                .connectTimeout(settings.httpTimeout())
                                .sslContext(trust.get())
                                .build());
        this.destinations = new Destinations(client, settings.httpTimeout());
    }

    /** A file of certificates is read at once, so that an error in it stops the start. */
    private static Supplier<SSLContext> trust(SubscriberSettings settings) throws IOException {
        if (settings.insecureSkipVerify()) {
            return Trust::anybody;
        }
        if (settings.caCerts().isEmpty()) {
            return Trust::usual;
        }
        return Suppliers.ofInstance(Trust.authorities(Path.of(settings.caCerts())));
    }

    @Override
    public WriteOutcome write(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        String policy = named(database, retentionPolicy);
        return forwardIfWritten(
                points.write(database, policy, rows, level), database, policy, rows);
    }

    @Override
    public Optional<CompletableFuture<WriteOutcome>> tryWrite(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        String policy = named(database, retentionPolicy);
        return points.tryWrite(database, policy, rows, level)
                .map(write ->
                        write.thenApply(
                                outcome -> forwardIfWritten(outcome, database, policy, rows)));
    }

    private WriteOutcome forwardIfWritten(
            WriteOutcome outcome, String database, String policy, Rows rows) {
        if (settings.enabled() && outcome instanceof WriteOutcome.Written) {
            forward(database, policy, rows);
        }
        return outcome;
    }

    /** The default may be another policy by the time that the owners have answered. */
    private String named(String database, String policyOrNone) {
        ClusterImage image = cluster.image();
        return image.subscriptions().isEmpty()
                ? policyOrNone
                : image.database(database)
                        .flatMap(known -> known.policy(policyOrNone))
                        .map(RetentionPolicyInfo::name)
                        .orElse(policyOrNone);
    }

    private void forward(String database, String policyOrNone, Rows rows) {
        ClusterImage image = cluster.image();
        if (image.subscriptions().isEmpty()) {
            return;
        }
        String policy =
                policyOrNone == null || policyOrNone.isEmpty()
                        ? image.database(database).map(DatabaseInfo::defaultPolicy).orElse("")
                        : policyOrNone;
        for (SubscriptionInfo each : image.subscriptions()) {
            if (each.isOf(database, policy)) {
                forwardings.computeIfAbsent(each, this::open).offer(rows);
            }
        }
    }

    private Forwarding open(SubscriptionInfo subscription) {
        return new Forwarding(
                subscription,
                subscription.destinations().stream()
                        .map(url -> destinations.of(subscription, url))
                        .toList(),
                settings,
                counters,
                room);
    }

    /** Ends what serves subscriptions that are no more. */
    public void follow(ClusterImage image) {
        forwardings
                .entrySet()
                .removeIf(entry -> {
                    boolean gone = !image.subscriptions().contains(entry.getKey());
                    if (gone) {
                        entry.getValue().close();
                    }
                    return gone;
                });
    }

    @Override
    public void close() {
        try {
            CompletableFuture.allOf(
                            forwardings.values().stream()
                                    .map(Forwarding::finish)
                                    .toArray(CompletableFuture[]::new))
                    .get(FINISH.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn("The node stops with copies that subscribers have not taken: they are lost.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            forwardings.values().forEach(Forwarding::close);
        }
    }
}
