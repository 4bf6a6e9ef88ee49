package io.annealdb.cli;

import com.google.common.base.Suppliers;
import io.annealdb.cli.command.RootCommand;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.context.HeapAdvice;
import io.annealdb.cli.node.SerialHeap;
import io.annealdb.cli.terminal.Terminal;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The {@code anneal} command: wires the world to {@link RootCommand} and exits with its code. */
public final class Anneal {
    private static final Set<String> NODE_COMMANDS = Set.of("data", "meta", "dev");

    private Anneal() {}

    public static void main(String[] arguments) {
        System.setOut(utf8(FileDescriptor.out));
        System.setErr(utf8(FileDescriptor.err));
        System.setProperty("java.util.logging.config.class", NoLog.class.getName());
        configureNetty();
        if (runsNodes(arguments)) {
            openJarsInBackground();
            configureJetty();
        }
        if (Boolean.getBoolean("anneal.serial-heap")) {
            SerialHeap.keepSmall();
        }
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

    /** A rehearsal without options is the one whose classes nodes get. */
    private static boolean runsNodes(String[] arguments) {
        return arguments.length > 0 && NODE_COMMANDS.contains(arguments[0])
                || arguments.length == 1 && arguments[0].equals("rehearse");
    }

    /** Nodes never get to the message: the JVM ends them when their heap is full. */
    private static int run(CommandContext context, String[] arguments) {
        try {
            return RootCommand.run(context, arguments);
        } catch (OutOfMemoryError e) {
            System.err.println("anneal: " + HeapAdvice.of(e));
            return ExitCode.FAILED;
        }
    }

    /**
     * The first search for a service opens each jar of the class path, a tenth of a node's start.
     * Classes come from the archive, so the command line is parsed meanwhile.
     */
    private static void openJarsInBackground() {
        Thread opener = new Thread(() -> ClassLoader.getSystemResource("no/such/file"), "jars");
        opener.setDaemon(true);
        opener.start();
    }

    /** There are three copies of it: gRPC's, Ratis's and that of gossip. */
    private static void configureNetty() {
        Properties settings = System.getProperties();
        // It would set up the flight recorder for events of its buffers: a tenth of a start.
        settings.putIfAbsent("io.grpc.netty.shaded.io.netty.jfr.enabled", "false");
        settings.putIfAbsent("io.netty.jfr.enabled", "false");
        // Each pool grows in chunks of 8 KiB << order. gRPC's largest buffer has 1 MiB;
        // messages of Raft and gossip are small.
        settings.putIfAbsent("io.grpc.netty.shaded.io.netty.allocator.maxOrder", "7");
        settings.putIfAbsent("org.apache.ratis.thirdparty.io.netty.allocator.maxOrder", "5");
        settings.putIfAbsent("io.netty.allocator.type", "pooled");
        settings.putIfAbsent("io.netty.allocator.maxOrder", "4");
    }

    private static void configureJetty() {
        Properties settings = System.getProperties();
        // It would start JMX to learn the size of a reference, by which it pads its queues.
        settings.putIfAbsent("org.eclipse.jetty.util.referencesPerCacheLine", "16");
        // It lists all locales. Nodes format nothing by one, so the JDK's English is enough.
        settings.putIfAbsent("java.locale.providers", "SPI");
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
