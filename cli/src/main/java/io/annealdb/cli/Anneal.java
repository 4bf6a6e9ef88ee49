package io.annealdb.cli;

import com.google.common.base.Suppliers;
import io.annealdb.cli.command.RootCommand;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Terminal;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The {@code anneal} command: wires the world to {@link RootCommand} and exits with its code. */
public final class Anneal {
    private Anneal() {}

    public static void main(String[] arguments) {
        System.setOut(utf8(FileDescriptor.out));
        System.setErr(utf8(FileDescriptor.err));
        System.setProperty("java.util.logging.config.class", NoLog.class.getName());
        configureNetty();
        CommandContext context =
                new CommandContext(
                        Terminal.ofProcess(System.getenv()),
                        System.in,
                        System.getenv(),
                        InstantSource.system(),
                        secureRandom());
        int exitCode = run(context, arguments);
        System.out.flush();
        System.exit(exitCode);
    }

    /** Nodes never get to the message: the JVM ends them when their heap is full. */
    private static int run(CommandContext context, String[] arguments) {
        try {
            return RootCommand.run(context, arguments);
        } catch (OutOfMemoryError e) {
            System.err.printf(
                    "anneal: the command has run out of memory with a heap of %d MiB (%s). Set ANNEAL_COMMAND_HEAP to more, such as 2g, and run it again.%n",
                    Runtime.getRuntime().maxMemory() >> 20, e.getMessage());
            return ExitCode.FAILED;
        }
    }

    /** There are three copies of it: gRPC's, Ratis's and that of gossip. */
    private static void configureNetty() {
        Properties settings = System.getProperties();
        // It would set up the flight recorder for events of its buffers: a tenth of a start.
        settings.putIfAbsent("io.grpc.netty.shaded.io.netty.jfr.enabled", "false");
        // Each pool grows in chunks of 8 KiB << order. gRPC's largest buffer has 1 MiB;
        // messages of Raft and gossip are small.
        settings.putIfAbsent("io.grpc.netty.shaded.io.netty.allocator.maxOrder", "7");
        settings.putIfAbsent("org.apache.ratis.thirdparty.io.netty.allocator.maxOrder", "5");
        settings.putIfAbsent("io.netty.allocator.maxOrder", "4");
    }

    /** Set up when it is first needed: most commands need none. */
    private static RandomGenerator secureRandom() {
        Supplier<SecureRandom> random = Suppliers.memoize(SecureRandom::new);
        return () -> random.get().nextLong();
    }

    /** Tables and bars need more than ASCII, whatever the locale says. */
    private static PrintStream utf8(FileDescriptor stream) {
        return new PrintStream(new FileOutputStream(stream), true, StandardCharsets.UTF_8);
    }
}
