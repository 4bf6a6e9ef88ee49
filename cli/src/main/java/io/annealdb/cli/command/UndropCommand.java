package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.DroppedReport;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RepairKindProto;
import io.annealdb.proto.StartRepair;
import io.annealdb.proto.Undrop;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "undrop",
        description = {
            "Brings back what was dropped, as it was: `anneal dropped` lists what can be.",
            "Where its name or its time has been taken since, --as gives it another name."
        })
final class UndropCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;

    @Parameters(
            paramLabel = "ID",
            description =
                    "As anneal dropped shows it, such as d-12; or the name of a database: the last"
                            + " one of that name.")
    private String what;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description =
                    "Another name: of the database, of the policy, or, for shards, of a new policy"
                            + " that keeps them for ever.")
    private Optional<String> as = Optional.empty();

    UndropCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        try (ClusterConnection connection = meta.connect()) {
            DroppedReport.Dropped dropped = find(DroppedReport.of(connection.view()));
            if (!dropped.shards().isEmpty() && dropped.gone().equals(dropped.shards())) {
                throw CommandFailure.failed(
                        "No data node that answers has a copy of "
                                + dropped.id()
                                + " any more: they give up what was dropped when their disks need"
                                + " room. Start the data nodes that are down, and try again.");
            }
            connection
                    .meta()
                    .execute(
                            MetaCommand.newBuilder()
                                    .setUndrop(
                                            Undrop.newBuilder()
                                                    .setId(number(dropped))
                                                    .setAs(as.orElse(""))));
            output.print(dropped, () -> print(dropped));
            if (!dropped.shards().isEmpty()) {
                compare(connection, dropped);
            }
            return ExitCode.DONE;
        }
    }

    /** What an owner had missed when it was dropped waits for it in no queue any more. */
    private void compare(ClusterConnection connection, DroppedReport.Dropped dropped) {
        StartRepair.Builder asked =
                StartRepair.newBuilder()
                        .setKind(RepairKindProto.BACKGROUND)
                        .setReason(dropped.id() + " was brought back")
                        .addAllShardIds(dropped.shards())
                        .setRate(connection.image().repairConfig().rate())
                        .setSeed(context.random().nextLong());
        try {
            connection.meta().execute(MetaCommand.newBuilder().setStartRepair(asked));
        } catch (CommandFailure refused) {
            context.terminal()
                    .note(
                            "Its owners are not compared yet ("
                                    + refused.getMessage()
                                    + "): run anneal repair start.");
        }
    }

    private DroppedReport.Dropped find(DroppedReport report) {
        return report.dropped().stream()
                .filter(each -> each.id().equals(what))
                .findFirst()
                .or(() ->
                        report.dropped().stream()
                                .filter(each -> each.kind().equals("database"))
                                .filter(each -> each.database().equals(what))
                                .findFirst())
                .orElseThrow(() ->
                        CommandFailure.failed(
                                "Nothing that can be brought back is called "
                                        + what
                                        + ". anneal dropped lists what can be."));
    }

    private static long number(DroppedReport.Dropped dropped) {
        return Long.parseLong(dropped.id().substring("d-".length()));
    }

    private void print(DroppedReport.Dropped dropped) {
        context.terminal()
                .print(dropped.id() + " is back" + as.map(n -> " as " + n).orElse("") + ".");
        if (!dropped.gone().isEmpty()) {
            context.terminal()
                    .print(
                            ("No data node that answers has a copy of %d of its %d shards: anneal"
                                            + " status shows them as missing.")
                                    .formatted(dropped.gone().size(), dropped.shards().size()));
        }
    }
}
