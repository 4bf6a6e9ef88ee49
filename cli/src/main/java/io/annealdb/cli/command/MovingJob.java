package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.repair.JobName;
import io.annealdb.cli.repair.RepairWatch;
import io.annealdb.cli.report.RepairReport;
import io.annealdb.cli.report.RepairTable;
import io.annealdb.cli.report.StartedReport;
import io.annealdb.cli.report.StartedTable;
import io.annealdb.proto.MetaReply;

/** Tells of a job that gives shards other owners: that it has begun, or how it ended. */
record MovingJob(CommandContext context, OutputOption output) {
    /**
     * @param nothing what to say if meta had nothing to move
     */
    int tell(ClusterConnection connection, MetaReply reply, boolean waits, String nothing) {
        if (reply.getRepairId() == 0) {
            output.print(new StartedReport(null), () -> context.terminal().print(nothing));
            return ExitCode.DONE;
        }
        if (!waits) {
            StartedReport started = new StartedReport(JobName.of(reply.getRepairId()));
            output.print(started, () -> StartedTable.print(started, context.terminal()));
            return ExitCode.DONE;
        }
        return tell(untilEnded(connection, reply));
    }

    RepairReport untilEnded(ClusterConnection connection, MetaReply reply) {
        return new RepairWatch(
                        connection.meta(), connection.image(), context.clock(), context.terminal())
                .untilEnded(reply.getRepairId());
    }

    int tell(RepairReport report) {
        output.print(report, () -> RepairTable.print(report, context.terminal()));
        return report.state().equals("done") ? ExitCode.DONE : ExitCode.FAILED;
    }
}
