package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.transfer.ImportPlan;
import io.annealdb.cli.transfer.ImportReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What all commands share that bring points into a cluster. */
final class ImportOptions {
    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private HttpOptions way;
    @Mixin private OutputOption output;
    @Mixin private RateOption rate;

    @Option(
            names = "--db",
            paramLabel = "D",
            description = "Only this database; that of lines which name none.")
    private Optional<String> database = Optional.empty();

    @Option(
            names = "--retention",
            paramLabel = "P",
            description = "Only this retention policy; that of lines which name none.")
    private Optional<String> policy = Optional.empty();

    @Option(
            names = "--replication",
            paramLabel = "N",
            description = "Copies that new policies want; else as many as the cluster's own.")
    private int replication;

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "Batches on their way at once (default: 4).")
    private int connections = 4;

    @Option(
            names = "--dry-run",
            description = "Read all, write nothing: say what there is and what cannot come.")
    private boolean dryRun;

    @Option(names = "--no-points", description = "Only make the databases and policies.")
    private boolean noPoints;

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "Remembers how far it has come; else a file in ~/.local/state/anneal.")
    private Optional<Path> state = Optional.empty();

    ImportOptions(CommandContext context) {
        this.context = context;
    }

    /** Brings what the plan says. */
    interface Run {
        ImportReport of(ImportPlan plan) throws IOException;
    }

    Optional<String> database() {
        return database;
    }

    Optional<String> policy() {
        return policy;
    }

    /**
     * Runs it, and prints what has come of it.
     *
     * @param source names it: the same command goes on where one before it was interrupted
     * @param target the name that the database gets, if it is another
     */
    int run(String source, Optional<String> target, Run run) throws IOException {
        if (connections < 1 || replication < 0) {
            throw CommandFailure.wrongUsage("--connections and --replication are at least 1.");
        }
        try (ClusterConnection cluster = meta.connect()) {
            InfluxHttp http = way.client(meta);
            ImportPlan plan =
                    new ImportPlan(
                            context.terminal(),
                            cluster.meta(),
                            http,
                            new HttpNodes(http, way.nodes(cluster.image())),
                            target.or(() -> database),
                            policy,
                            replication,
                            connections,
                            rate.bytesPerSecond(),
                            dryRun,
                            !noPoints,
                            state.orElseGet(
                                    () -> stateOf(source + target + cluster.image().clusterId())));
            ImportReport report = run.of(plan);
            output.print(report, () -> print(report));
            return report.isWhole() ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private void print(ImportReport report) {
        report.printFindings(context.terminal());
        context.terminal()
                .print(noPoints && !dryRun ? "No points were written." : report.summary());
    }

    private Path stateOf(String what) {
        String name = Integer.toHexString((what + database + policy).hashCode());
        return StateFolder.of(context).resolve("import-" + name + ".json");
    }
}
