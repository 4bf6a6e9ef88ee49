package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.NodeNames;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.RemovedNodeReport;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RemoveDataNode;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.RepairKind;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "remove",
        description = {
            "Removes a dead data node that never returns. Refused while it lives.",
            "Its shards stay with their other owners; status counts them as under-replicated."
        })
final class NodeRemoveCommand implements Callable<Integer> {
    @ParentCommand private NodeCommand node;

    @Parameters(paramLabel = "NAME", description = "The data node.")
    private String name;

    @Option(
            names = "--accept-loss",
            description = "Also if it owns shards or hints wait there: what it alone held is lost.")
    private boolean acceptLoss;

    @Override
    public Integer call() {
        try (ClusterConnection connection = node.connect()) {
            ClusterImage before = connection.image();
            DataNodeInfo known = NodeNames.find(before, name);
            connection
                    .meta()
                    .execute(
                            MetaCommand.newBuilder()
                                    .setRemoveDataNode(
                                            RemoveDataNode.newBuilder()
                                                    .setNodeId(known.id().value())
                                                    .setAcceptLoss(acceptLoss)
                                                    .setSeed(node.context().random().nextLong())));
            ClusterImage after = connection.image();
            RemovedNodeReport report =
                    RemovedNodeReport.of(after.removedNode(known.id()).orElseThrow(), after);
            node.output().print(report, () -> print(report));
            noteCancelledJobs(before, after);
            return ExitCode.DONE;
        }
    }

    private void noteCancelledJobs(ClusterImage before, ClusterImage after) {
        for (RepairJob job : after.repairs()) {
            boolean ran = before.repair(job.id()).filter(old -> !old.state().ended()).isPresent();
            if (ran
                    && job.state() == JobState.CANCELLED
                    && job.order().kind() == RepairKind.OPERATOR) {
                node.context()
                        .terminal()
                        .note(
                                "%s (%s) is cancelled, since it named this node; start it again."
                                        .formatted(job.name(), job.order().reason()));
            }
        }
    }

    private void print(RemovedNodeReport report) {
        Terminal terminal = node.context().terminal();
        terminal.print(report.name() + " is removed.");
        for (RemovedNodeReport.LostHints hints : report.lostHints()) {
            terminal.print(
                    "Lost with it: hints for %s, %d points."
                            .formatted(
                                    hints.node() == null ? "nodes yet to be named" : hints.node(),
                                    hints.points()));
        }
        if (report.underReplicated() > 0) {
            terminal.print(
                    report.underReplicated()
                            + " shards have fewer owners than their policy wants. anneal rebalance"
                            + " gives them others.");
        }
    }
}
