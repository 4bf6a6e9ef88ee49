package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.RebalanceReport;
import io.annealdb.cli.report.RebalanceTable;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.Rebalance;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "rebalance",
        description = {
            "Makes missing copies, and spreads shards evenly over zones and data nodes.",
            "It is one repair job. --dry-run shows what would move, and changes nothing."
        })
final class RebalanceCommand implements Callable<Integer> {
    private static final String BALANCED = "Nothing to move: all data nodes carry alike.";

    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;
    @Mixin private final MovingOptions moving = new MovingOptions();

    @Option(names = "--dry-run", description = "Show the moves, change nothing.")
    private boolean dryRun;

    RebalanceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterConnection connection = meta.connect()) {
            if (dryRun) {
                RebalanceReport report =
                        RebalanceReport.of(connection.image(), connection.meta().status());
                output.print(
                        report, () -> RebalanceTable.print(report, BALANCED, context.terminal()));
                return ExitCode.DONE;
            }
            Rebalance.Builder asked =
                    Rebalance.newBuilder()
                            .setRate(moving.bytesPerSecond())
                            .setSeed(context.random().nextLong());
            MetaReply reply =
                    connection.meta().execute(MetaCommand.newBuilder().setRebalance(asked));
            return new MovingJob(context, output).tell(connection, reply, moving.waits(), BALANCED);
        }
    }
}
