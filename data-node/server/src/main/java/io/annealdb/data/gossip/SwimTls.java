package io.annealdb.data.gossip;

import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.PlainRefusal;
import io.annealdb.wire.tls.RefusalLog;
import io.annealdb.wire.tls.TlsMode;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OptionalSslHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** TLS beneath SWIM's messages: the first handler of a connection. */
final class SwimTls {
    private final ClusterTls tls;
    private final SslContext server;
    private final SslContext client;
    private final RefusalLog refusals = new RefusalLog("gossip");

    private SwimTls(ClusterTls tls, SslContext server, SslContext client) {
        this.tls = tls;
        this.server = server;
        this.client = client;
    }

    static Optional<SwimTls> of(Optional<ClusterTls> tls) throws IOException {
        if (tls.isEmpty()) {
            return Optional.empty();
        }
        SslContextBuilder server =
                SslContextBuilder.forServer(tls.get().keys()).clientAuth(ClientAuth.REQUIRE);
        SslContextBuilder client = SslContextBuilder.forClient().keyManager(tls.get().keys());
        SslContext calling = built(client, tls.get());
        tls.get().renewSessions(calling.sessionContext());
        return Optional.of(new SwimTls(tls.get(), built(server, tls.get()), calling));
    }

    private static SslContext built(SslContextBuilder builder, ClusterTls tls) throws IOException {
        return builder.sslProvider(SslProvider.JDK)
                .trustManager(tls.trust())
                .protocols(ClusterTls.PROTOCOL)
                .sessionTimeout(ClusterTls.SESSION_SECONDS)
                .build();
    }

    /** Whether to speak TLS to a node; may ask it, and so block. */
    boolean speaksTo(String host, int port) {
        return tls.speaksTo(new InetSocketAddress(host, port));
    }

    void call(Channel channel, String host, int port) {
        SSLEngine engine = client.newEngine(channel.alloc(), host, port);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine);
        handler.handshakeFuture()
                .addListener(done -> {
                    if (done.isSuccess()) {
                        opened(handler, channel);
                    } else {
                        refusals.failed(channel.remoteAddress(), done.cause());
                    }
                });
        channel.pipeline().addFirst(handler);
    }

    private void opened(SslHandler handler, Channel channel) {
        tls.opened(handler.engine().getSession(), channel::isOpen, channel::close);
    }

    void answer(Channel channel) {
        channel.pipeline().addFirst(new FirstBytes());
    }

    private final class FirstBytes extends OptionalSslHandler {
        FirstBytes() {
            super(server);
        }

        @Override
        protected SslHandler newSslHandler(ChannelHandlerContext context, SslContext ssl) {
            SslHandler handler = super.newSslHandler(context, ssl);
            handler.handshakeFuture()
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            opened(handler, context.channel());
                        } else {
                            refusals.refused(context.channel().remoteAddress(), done.cause());
                        }
                    });
            return handler;
        }

        @Override
        protected ChannelHandler newNonSslHandler(ChannelHandlerContext context) {
            if (tls.mode() == TlsMode.ONLY) {
                refusals.refused(context.channel().remoteAddress(), PlainRefusal.WORDS);
                context.close();
                return new Discarding();
            }
            return null;
        }
    }

    /** What a refused connection has sent is read already, and would be passed on as messages. */
    private static final class Discarding extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ReferenceCountUtil.release(bytes);
        }
    }
}
