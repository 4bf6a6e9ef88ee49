package io.annealdb.data.gossip;

import io.annealdb.wire.newcomers.Newcomers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.resolver.NoopAddressResolverGroup;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;
import io.scalecube.cluster.transport.api.TransportConfig;
import io.scalecube.cluster.transport.api.TransportFactory;
import io.scalecube.transport.netty.Receiver;
import io.scalecube.transport.netty.Sender;
import io.scalecube.transport.netty.TransportImpl;
import io.scalecube.transport.netty.TransportImpl.ReceiverContext;
import io.scalecube.transport.netty.TransportImpl.SenderContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpServer;

/**
 * The library's transport, bound to one address: its own TCP factory listens on all of the
 * machine's, whatever the operator has set.
 */
record SwimTransport(InetSocketAddress bind, Optional<SwimTls> tls) implements TransportFactory {
    private static final int LENGTH_BYTES = 4;

    @Override
    public Transport createTransport(TransportConfig config) {
        return new TransportImpl(
                config.messageCodec(),
                new BoundReceiver(bind, tls, config),
                new FramedSender(tls, config),
                config.addressMapper());
    }

    private static void frame(ChannelPipeline pipeline, TransportConfig config) {
        pipeline.addFirst(
                new LengthFieldPrepender(LENGTH_BYTES),
                new LengthFieldBasedFrameDecoder(
                        config.maxFrameLength(), 0, LENGTH_BYTES, 0, LENGTH_BYTES));
    }

    private record BoundReceiver(
            InetSocketAddress at, Optional<SwimTls> tls, TransportConfig config)
            implements Receiver {
        @Override
        public Mono<DisposableServer> bind() {
            return Mono.deferContextual(around -> listen(around.get(ReceiverContext.class)));
        }

        private Mono<DisposableServer> listen(ReceiverContext context) {
            Newcomers<Channel> newcomers = FirstFrame.newcomers();
            return TcpServer.create()
                    .runOn(context.loopResources())
                    .bindAddress(() -> at)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(ChannelOption.SO_KEEPALIVE, true)
                    .doOnChannelInit((observer, channel, remote) -> {
                        channel.pipeline().addFirst(new FirstFrame(newcomers, FirstFrame.PATIENCE));
                        frame(channel.pipeline(), config);
                        tls.ifPresent(own -> own.answer(channel));
                    })
                    .handle((in, out) -> in.receive().retain().doOnNext(context::onMessage).then())
                    .bind()
                    .cast(DisposableServer.class);
        }
    }

    private record FramedSender(Optional<SwimTls> tls, TransportConfig config) implements Sender {
        /** Where a member is, and whether it takes TLS. */
        private record Target(InetSocketAddress address, boolean secured) {}

        @Override
        public Mono<Connection> connect(String address) {
            return Mono.deferContextual(around ->
                    Mono.fromCallable(() -> target(address))
                            .subscribeOn(Schedulers.boundedElastic())
                            .flatMap(target ->
                                    open(address, target, around.get(SenderContext.class)))
                            .cast(Connection.class));
        }

        /**
         * By the JDK, as for all other calls. Netty would keep an IP address as long as DNS allows:
         * Docker's says ten minutes, though a container has another one after each start.
         */
        private Target target(String address) throws UnknownHostException {
            String host = Transport.parseHost(address);
            int port = Transport.parsePort(address);
            return new Target(
                    new InetSocketAddress(InetAddress.getByName(host), port),
                    tls.isPresent() && tls.get().speaksTo(host, port));
        }

        private Mono<? extends Connection> open(
                String address, Target target, SenderContext context) {
            return TcpClient.newConnection()
                    .runOn(context.loopResources())
                    .resolver(NoopAddressResolverGroup.INSTANCE)
                    .remoteAddress(target::address)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.SO_KEEPALIVE, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, config.connectTimeout())
                    .doOnChannelInit((observer, channel, remote) -> {
                        frame(channel.pipeline(), config);
                        if (target.secured()) {
                            tls.get()
                                    .call(
                                            channel,
                                            Transport.parseHost(address),
                                            Transport.parsePort(address));
                        }
                    })
                    .connect();
        }

        @Override
        public Mono<Void> send(Message message) {
            return Mono.deferContextual(around ->
                    around.get(Connection.class)
                            .outbound()
                            .sendObject(
                                    Mono.just(message)
                                            .map(around.get(SenderContext.class).messageEncoder()),
                                    flush -> true)
                            .then());
        }
    }
}
