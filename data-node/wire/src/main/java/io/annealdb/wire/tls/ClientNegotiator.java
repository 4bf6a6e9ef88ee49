package io.annealdb.wire.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Finds out whether a node takes TLS before each connection to it; calls wait for that long. */
final class ClientNegotiator implements ProtocolNegotiator {
    private final ClusterTls tls;
    private final ProtocolNegotiator secure;
    private final ProtocolNegotiator plain;

    ClientNegotiator(ClusterTls tls, ProtocolNegotiator secure, ProtocolNegotiator plain) {
        this.tls = tls;
        this.secure = secure;
        this.plain = plain;
    }

    @Override
    public AsciiString scheme() {
        return secure.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new BeforeConnection(grpc);
    }

    @Override
    public void close() {
        secure.close();
        plain.close();
    }

    private final class BeforeConnection extends ChannelDuplexHandler {
        private final GrpcHttp2ConnectionHandler grpc;

        BeforeConnection(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void connect(
                ChannelHandlerContext context,
                SocketAddress remote,
                SocketAddress local,
                ChannelPromise promise) {
            Thread asking =
                    new Thread(
                            () -> {
                                boolean secured =
                                        !(remote instanceof InetSocketAddress address)
                                                || tls.speaksTo(address);
                                context.executor()
                                        .execute(() -> {
                                            goOn(context, secured ? secure : plain);
                                            context.connect(remote, local, promise);
                                            context.pipeline().remove(this);
                                        });
                            },
                            "tls-question");
            asking.setDaemon(true);
            asking.start();
        }

        /** The negotiation that gRPC has begun with this handler, it continues with the next. */
        private void goOn(ChannelHandlerContext context, ProtocolNegotiator with) {
            context.pipeline().addAfter(context.name(), null, with.newHandler(grpc));
            context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event)
                throws Exception {
            if (event != InternalProtocolNegotiationEvent.getDefault()) {
                super.userEventTriggered(context, event);
            }
        }
    }
}
