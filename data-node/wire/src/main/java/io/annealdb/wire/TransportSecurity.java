package io.annealdb.wire;

import io.annealdb.points.time.Scheduler;
import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.GrpcTls;
import io.annealdb.wire.tls.TlsMode;
import io.annealdb.wire.tls.TlsSettings;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The credentials of both ends of every connection between nodes.
 *
 * @param tls empty where all is said in clear
 */
public record TransportSecurity(
        ServerCredentials server, ChannelCredentials client, Optional<ClusterTls> tls) {
    public static TransportSecurity plaintext() {
        return new TransportSecurity(
                InsecureServerCredentials.create(),
                InsecureChannelCredentials.create(),
                Optional.empty());
    }

    /** Those of a caller alone. */
    static ChannelCredentials client(Optional<ClusterTls> tls) {
        try {
            return tls.isEmpty() ? InsecureChannelCredentials.create() : GrpcTls.client(tls.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For a node, which runs longer than its certificates are valid. */
    public TransportSecurity watched(Scheduler scheduler, InstantSource clock) {
        tls.ifPresent(secured -> secured.watch(scheduler, clock));
        return this;
    }

    /**
     * @param settings empty: plain text
     * @throws IOException if a file cannot be used; the message is for the operator
     */
    public static TransportSecurity of(Optional<TlsSettings> settings) throws IOException {
        if (settings.isEmpty() || settings.get().mode() == TlsMode.OFF) {
            return plaintext();
        }
        ClusterTls tls = ClusterTls.open(settings.get());
        return new TransportSecurity(GrpcTls.server(tls), GrpcTls.client(tls), Optional.of(tls));
    }
}
