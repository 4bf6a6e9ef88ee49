package io.annealdb.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;

/** Found by Logback when it starts: a command logs nothing, and reads no file to learn so. */
public final class SilentLogging extends ContextAwareBase implements Configurator {
    private static final List<String> TALKATIVE =
            List.of(
                    "org.apache.ratis",
                    "org.eclipse.jetty",
                    "io.grpc",
                    "io.netty",
                    "reactor",
                    "net.openhft");

    /**
     * Each speaks of a peer that is away many times a second, or with a stack trace of a call that
     * its caller gave up. That it has gone, and that it is back, we say ourselves, once.
     */
    private static final List<String> ABOUT_PEERS =
            List.of(
                    "io.grpc.internal.ManagedChannelImpl",
                    "io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler",
                    "io.scalecube",
                    "org.apache.ratis.grpc.GrpcUtil",
                    "org.apache.ratis.grpc.server.GrpcLogAppender",
                    "org.apache.ratis.grpc.server.GrpcServerProtocolService",
                    "org.apache.ratis.server.RaftServer$Division",
                    "org.apache.ratis.thirdparty.io.grpc.internal.ManagedChannelImpl",
                    "org.apache.ratis.thirdparty.io.grpc.netty.NettyServerHandler");

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** What others have built speaks only if it is worth an operator's while. */
    static void quietLibraries(LoggerContext context) {
        TALKATIVE.forEach(name -> context.getLogger(name).setLevel(Level.WARN));
        ABOUT_PEERS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
    }
}
