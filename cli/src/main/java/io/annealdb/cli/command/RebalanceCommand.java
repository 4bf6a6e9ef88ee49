package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.repair.JobName;
import io.annealdb.cli.report.RebalanceReport;
import io.annealdb.cli.report.RebalanceTable;
import io.annealdb.cli.report.RepairReport;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.Rebalance;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "rebalance",
        description = {
            "Makes missing copies, and spreads shards evenly over zones and data nodes.",
            "A job changes one owner of a shard; --wait starts more until nothing is left."
        })
final class RebalanceCommand implements Callable<Integer> {
    private static final String BALANCED = "Nothing to move: all data nodes carry alike.";

    /** Each changes one owner of a shard, so that is more than any policy needs. */
    private static final int JOBS_MAX = 16;

    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;
    @Mixin private final MovingOptions moving = new MovingOptions();

    @Option(names = "--dry-run", description = "Show the moves, change nothing.")
    private boolean dryRun;

    @Option(
            names = "--remove-extra",
            description = "Also remove copies beyond the replication of their policy.")
    private boolean removeExtra;

    RebalanceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterConnection connection = meta.connect()) {
            ClusterImage image = connection.image();
            if (removeExtra && image.rules() < MetaRules.SAFE_MOVES) {
                throw CommandFailure.failed(
                        "--remove-extra needs all meta nodes to run this release; upgrade them.");
            }
            String nothing = nothingToMove(image);
            if (dryRun) {
                RebalanceReport report =
                        RebalanceReport.of(image, connection.meta().status(), removeExtra);
                output.print(
                        report, () -> RebalanceTable.print(report, nothing, context.terminal()));
                return ExitCode.DONE;
            }
            MovingJob job = new MovingJob(context, output);
            MetaReply reply = start(connection);
            return moving.waits() && reply.getRepairId() != 0
                    ? untilBalanced(connection, job, reply)
                    : job.tell(connection, reply, false, nothing);
        }
    }

    private MetaReply start(ClusterConnection connection) {
        Rebalance.Builder asked =
                Rebalance.newBuilder()
                        .setRemoveExtra(removeExtra)
                        .setRate(moving.bytesPerSecond())
                        .setSeed(context.random().nextLong());
        return connection.meta().execute(MetaCommand.newBuilder().setRebalance(asked));
    }

    /** Reports the last job. */
    private int untilBalanced(ClusterConnection connection, MovingJob job, MetaReply first) {
        RepairReport report = job.untilEnded(connection, first);
        for (int jobs = 1; jobs < JOBS_MAX && report.state().equals("done"); jobs++) {
            MetaReply next = start(connection);
            if (next.getRepairId() == 0) {
                break;
            }
            context.terminal()
                    .note(
                            "%s is done; %s moves what is left."
                                    .formatted(report.id(), JobName.of(next.getRepairId())));
            report = job.untilEnded(connection, next);
        }
        return job.tell(report);
    }

    private static String nothingToMove(ClusterImage image) {
        String jobs =
                image.repairs().stream()
                        .filter(job -> job.order().kind() == RepairKind.OPERATOR)
                        .filter(job -> !job.state().ended())
                        .map(RepairJob::name)
                        .collect(Collectors.joining(", "));
        return jobs.isEmpty()
                ? BALANCED
                : "Nothing to move but the shards of " + jobs + "; run this again after that.";
    }
}
