package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.connect.NewestImage;
import io.annealdb.cli.connect.NewestImage.Held;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.RecoveredReport;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.data.image.ImageCache;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.image.decide.RecoveryDecisions;
import io.annealdb.proto.MetaCommand;
import io.annealdb.storage.disk.FileDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "recover",
        description = {
            "Rebuilds the metadata from the newest that data nodes hold: databases, users, shards,"
                    + " jobs.",
            "For meta nodes that were started on empty folders, or on old copies. They must run,"
                    + " and so must the data nodes."
        })
final class MetaRecoverCommand implements Callable<Integer> {
    private final CommandContext context;

    @ParentCommand private MetaNodeCommand metaNode;

    @Option(
            names = "--data",
            paramLabel = "HOST:PORT",
            split = ",",
            converter = AddressConverter.class,
            description =
                    "A data node to begin with (its gRPC port, 8088 by default), if the meta nodes"
                            + " know none any more. It leads to the others.")
    private List<HostPort> data = List.of();

    @Option(
            names = "--image",
            paramLabel = "FILE",
            description =
                    "Take this image, and ask no data node: the file "
                            + ImageCache.FILE
                            + " of a data folder.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--accept-loss",
            description = "Also if a data node does not answer: what it alone knows is given up.")
    private boolean acceptLoss;

    MetaRecoverCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterConnection connection = metaNode.connect()) {
            ClusterImage now = connection.image();
            NewestImage search = connection.newestImage();
            Optional<Held> newest =
                    file.isPresent() ? Optional.of(read(file.get())) : newest(search, now);
            if (newest.isPresent()) {
                ClusterImage held = newest.get().image();
                requirePasswords(held);
                if (file.isPresent() || !search.silent().isEmpty()) {
                    held = RecoveryDecisions.withoutCertificates(held);
                }
                connection
                        .meta()
                        .execute(
                                MetaCommand.newBuilder()
                                        .setRecoverCluster(
                                                RecoveryDecisions.command(
                                                        held, context.random().nextLong() | 1)));
            }
            RecoveredReport report =
                    RecoveredReport.of(
                            connection.image(), newest.map(Held::by).orElse(null), search.silent());
            metaNode.output().print(report, () -> print(report));
            return ExitCode.DONE;
        }
    }

    /** Who is no admin is not told them, and would take them from everybody. */
    private static void requirePasswords(ClusterImage image) {
        if (image.users().stream().anyMatch(u -> u.password().equals(PasswordHash.HIDDEN))) {
            throw CommandFailure.failed(
                    "the data nodes tell the passwords of users to admins alone. Log in as one.");
        }
    }

    private Optional<Held> newest(NewestImage search, ClusterImage now) {
        search.ask(data, now);
        if (data.isEmpty() && now.dataNodes().isEmpty()) {
            throw CommandFailure.failed(
                    "the meta nodes know no data node. Name one with --data HOST:PORT (its gRPC"
                            + " port, 8088 by default), or a file with --image.");
        }
        if (!search.silent().isEmpty() && !acceptLoss) {
            throw CommandFailure.failed(
                    "no answer from "
                            + String.join(", ", search.silent())
                            + ", which may know more than the others. Start it, or give up what it"
                            + " alone knows with --accept-loss.");
        }
        List<Held> newest = search.beyond(now);
        if (newest.size() > 1) {
            throw CommandFailure.failed(
                    "data nodes know different histories: "
                            + newest.stream().map(Held::by).collect(Collectors.joining(", "))
                            + ". Choose one, and name the file "
                            + ImageCache.FILE
                            + " of its data folder with --image.");
        }
        return newest.stream().findFirst();
    }

    private static Held read(Path file) {
        try {
            Path full = file.toAbsolutePath();
            return new Held(
                    file.toString(),
                    ImageCache.read(
                            new FileDirectory(full.getParent()), full.getFileName().toString()));
        } catch (IOException e) {
            throw CommandFailure.failed(
                    file + " cannot be read: " + e.getMessage() + ". Take that of another node.");
        }
    }

    private void print(RecoveredReport report) {
        Terminal terminal = context.terminal();
        if (report.from() == null) {
            terminal.print("Nothing to recover: the meta nodes know all that data nodes know.");
            return;
        }
        terminal.print(
                "Cluster %s is recovered from %s: %d data nodes, databases %s."
                        .formatted(
                                report.clusterId(),
                                report.from(),
                                report.dataNodes(),
                                String.join(", ", report.databases())));
        if (!report.silent().isEmpty()) {
            terminal.print(
                    "Not asked: "
                            + String.join(", ", report.silent())
                            + ". Shards that only they know are set aside when they return.");
        }
    }
}
