package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.FullStatus;
import io.annealdb.cli.report.StatusTable;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command that is run most, also by scripts: declared in code, see {@link OptionGroup}. */
final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;
    private final ViewOptions cluster;
    private final OutputOption output;
    private final WatchOption watch;
    private final OptionSpec failOption =
            OptionSpec.builder("--fail")
                    .type(boolean.class)
                    .initialValue(false)
                    .description("End with exit code 3 if anything is wrong; else it is 0.")
                    .build();

    private StatusCommand(CommandContext context) {
        this.context = context;
        this.cluster = new ViewOptions(context);
        this.output = new OutputOption(context);
        this.watch = new WatchOption(context);
    }

    static CommandSpec spec(CommandContext context) {
        StatusCommand status = new StatusCommand(context);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(status).name("status");
        spec.usageMessage()
                .description(
                        "Meta leader and peers, data nodes, shards by health, running repairs.");
        status.cluster.addTo(spec);
        status.output.addTo(spec);
        status.watch.addTo(spec);
        return spec.addOption(status.failOption);
    }

    private boolean failsOnProblems() {
        return failOption.getValue();
    }

    @Override
    public Integer call() {
        if (failsOnProblems() && watch.isGiven()) {
            throw CommandFailure.wrongUsage("give --fail or --watch, not both.");
        }
        try (ClusterConnection connection = cluster.connect()) {
            return watch.print(output, () -> look(connection));
        }
    }

    private WatchOption.Look look(ClusterConnection connection) {
        FullStatus status = FullStatus.of(connection.viewAtRest(), context.clock().instant());
        boolean failed = failsOnProblems() && !status.problems().isEmpty();
        return new WatchOption.Look(
                status,
                terminal -> StatusTable.print(status, terminal),
                failed ? ExitCode.DIFFERENCES : ExitCode.DONE,
                false);
    }
}
