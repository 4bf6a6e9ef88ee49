package io.annealdb.meta.log;

import io.annealdb.wire.newcomers.Newcomers;
import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.PlainRefusal;
import io.annealdb.wire.tls.RefusalLog;
import io.annealdb.wire.tls.TlsMode;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Looks at the first bytes of a caller: whether they are TLS, and whether they may be not. As that
 * of the wire module, of the gRPC that Ratis brings.
 */
final class RaftNegotiator implements ProtocolNegotiator {
    private static final int RECORD_HEAD_BYTES = 5;

    /** So long a refused caller has to read why. */
    private static final long FAREWELL_MILLIS = 500;

    /** Until a caller has said how it talks; the handshake that follows has as long by itself. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Callers who have yet to show a certificate. */
    private static final int NEWCOMERS_MAX = 256;

    private final Newcomers<Channel> newcomers = new Newcomers<>(NEWCOMERS_MAX, Channel::close);
    private final Duration patience;
    private final ClusterTls tls;
    private final ProtocolNegotiator secure;
    private final ProtocolNegotiator plain;
    private final RefusalLog refusals;

    /**
     * @param patience with a caller that says nothing
     */
    RaftNegotiator(
            Duration patience,
            ClusterTls tls,
            ProtocolNegotiator secure,
            ProtocolNegotiator plain,
            RefusalLog refusals) {
        this.patience = patience;
        this.tls = tls;
        this.secure = secure;
        this.plain = plain;
        this.refusals = refusals;
    }

    @Override
    public AsciiString scheme() {
        return secure.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new FirstBytes(grpc);
    }

    @Override
    public void close() {
        secure.close();
        plain.close();
    }

    private final class FirstBytes extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler grpc;
        private boolean refused;

        FirstBytes(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        /** The pipeline is closed with it: nothing is to be undone. */
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            Channel channel = context.channel();
            newcomers.came(channel);
            channel.closeFuture().addListener(closed -> newcomers.left(channel));
            context.executor()
                    .schedule(
                            () -> {
                                if (!context.isRemoved()) {
                                    channel.close();
                                }
                            },
                            patience.toMillis(),
                            TimeUnit.MILLISECONDS);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (refused) {
                in.skipBytes(in.readableBytes());
                return;
            }
            if (in.readableBytes() < RECORD_HEAD_BYTES) {
                return;
            }
            if (SslHandler.isEncrypted(in, false)) {
                goOn(context, secure);
                Channel channel = context.channel();
                SocketAddress who = channel.remoteAddress();
                SslHandler handshake = context.pipeline().get(SslHandler.class);
                // HTTP/2 would wait for calls that are under way.
                ChannelHandlerContext beneath = context.pipeline().context(handshake);
                handshake
                        .handshakeFuture()
                        .addListener(done -> {
                            newcomers.left(context.channel());
                            if (done.isSuccess()) {
                                tls.opened(
                                        handshake.engine().getSession(),
                                        channel::isOpen,
                                        beneath::close);
                            } else {
                                refusals.refused(who, done.cause());
                            }
                        });
                context.pipeline().remove(this);
            } else if (tls.mode() == TlsMode.ONLY) {
                refuse(context);
                in.skipBytes(in.readableBytes());
            } else {
                newcomers.left(context.channel());
                goOn(context, plain);
                context.pipeline().remove(this);
            }
        }

        /** Whatever still comes is read: data that nobody reads would take the answer along. */
        private void refuse(ChannelHandlerContext context) {
            if (!refused) {
                refused = true;
                refusals.refused(context.channel().remoteAddress(), PlainRefusal.WORDS);
                context.writeAndFlush(Unpooled.wrappedBuffer(PlainRefusal.http2()));
                context.executor()
                        .schedule(() -> context.close(), FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
            }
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
