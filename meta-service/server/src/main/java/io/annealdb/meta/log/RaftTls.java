package io.annealdb.meta.log;

import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.RefusalLog;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ClientAuth;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * What Ratis is told of TLS. It calls all members in the same way: over TLS in the modes "both" and
 * "only". While a cluster is switched, members that are still "off" call the others, and not the
 * other way round.
 */
final class RaftTls {
    private RaftTls() {}

    /** Of calls to others alone. */
    static Parameters client(ClusterTls tls) {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(tls.keys(), tls.trust(), true));
        return parameters;
    }

    /**
     * @param self the member's name
     */
    static Parameters server(String self, Optional<ClusterTls> tls) throws IOException {
        Parameters parameters = tls.map(RaftTls::client).orElseGet(Parameters::new);
        UnaryOperator<NettyServerBuilder> secured =
                tls.isEmpty() ? UnaryOperator.identity() : secured(tls.get());
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, types) -> secured.apply(builder).intercept(new RaftAddressee(self)));
        return parameters;
    }

    private static UnaryOperator<NettyServerBuilder> secured(ClusterTls tls) throws IOException {
        SslContext context =
                GrpcSslContexts.configure(SslContextBuilder.forServer(tls.keys()), SslProvider.JDK)
                        .trustManager(tls.trust())
                        .clientAuth(ClientAuth.REQUIRE)
                        .protocols(ClusterTls.PROTOCOL)
                        .sessionTimeout(ClusterTls.SESSION_SECONDS)
                        .build();
        RefusalLog refusals = new RefusalLog("Raft");
        return builder ->
                builder.protocolNegotiator(
                        new RaftNegotiator(
                                RaftNegotiator.PATIENCE,
                                tls,
                                InternalProtocolNegotiators.serverTls(context),
                                InternalProtocolNegotiators.serverPlaintext(),
                                refusals));
    }
}
