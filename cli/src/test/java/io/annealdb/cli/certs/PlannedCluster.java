package io.annealdb.cli.certs;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.dev.DevCertificates;
import io.annealdb.cli.dev.DevFolder;
import io.annealdb.cli.dev.DevPlan;
import io.annealdb.cli.dev.NodesInProcess;
import io.annealdb.cli.node.NodeStarter;
import io.annealdb.cli.terminal.Terminals;
import io.annealdb.wire.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A cluster in this process whose nodes a test starts.
 *
 * @param open the nodes without certificates
 * @param closed the same nodes, which take nobody else
 */
record PlannedCluster(
        CommandContext context, NodesInProcess nodes, FreePorts free, DevPlan open, DevPlan closed)
        implements Closeable {
    /** It speaks of whoever is refused, and of whoever asks for TLS where there is none. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    static PlannedCluster in(Path dir, int metas, int datas) throws IOException {
        GRPC.setLevel(Level.WARNING);
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream());
        Random random = new Random();
        CommandContext context =
                new CommandContext(
                        Terminals.plain(nowhere, nowhere),
                        new ByteArrayInputStream(new byte[0]),
                        Map.of(),
                        InstantSource.system(),
                        random);
        DevFolder folder = new DevFolder(dir);
        folder.create();
        FreePorts free = new FreePorts(random, Set.of());
        DevPlan.Wishes wishes =
                new DevPlan.Wishes(
                        OptionalInt.of(datas),
                        OptionalInt.of(metas),
                        Math.min(datas, 3),
                        OptionalInt.of(free.next(datas)),
                        OptionalInt.of(free.next(metas)),
                        Map.of());
        DevPlan open = DevPlan.of(folder, wishes, random);
        return new PlannedCluster(
                context,
                new NodesInProcess(new NodeStarter(context)),
                free,
                open,
                DevCertificates.secured(open, folder));
    }

    /** Where the certificates lie. */
    Path certificates() {
        return closed.certificates().orElseThrow();
    }

    @Override
    public void close() throws IOException {
        nodes.close();
    }
}
