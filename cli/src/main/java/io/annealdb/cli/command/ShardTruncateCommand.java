package io.annealdb.cli.command;

import io.annealdb.cli.check.ShardScope;
import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.TruncatedReport;
import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.truncate.HotGroups;
import io.annealdb.cli.truncate.HotGroups.HotGroup;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.CutGroups;
import io.annealdb.proto.GroupCutProto;
import io.annealdb.proto.MetaCommand;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "truncate",
        description = {
            "Ends the shard groups that are written to, a minute from now: what is written then goes"
                    + " to new ones, which are placed over all data nodes.",
            "For after nodes were added. What is there stays where it is; anneal rebalance moves it."
        })
final class ShardTruncateCommand implements Callable<Integer> {
    @ParentCommand private ShardCommand shard;

    @Option(
            names = "--db",
            paramLabel = "D",
            description = "Only this database; else all but _internal.")
    private Optional<String> database = Optional.empty();

    @Override
    public Integer call() throws IOException {
        try (ClusterConnection connection = shard.connect()) {
            ClusterImage image = connection.image();
            database.ifPresent(name -> ShardScope.requireDatabase(image, name));
            InstantSource clock = shard.context().clock();
            ChangedShards changes = new ChangedShards(image, connection::image, clock);
            List<HotGroup> hot =
                    new HotGroups(connection.data(), changes, clock.instant()).of(database);
            CutGroups.Builder cuts = CutGroups.newBuilder();
            for (HotGroup each : hot) {
                each.cut()
                        .ifPresent(at ->
                                cuts.addCuts(
                                        GroupCutProto.newBuilder()
                                                .setGroupId(each.group().id())
                                                .setAt(at)));
            }
            if (cuts.getCutsCount() > 0) {
                connection.meta().execute(MetaCommand.newBuilder().setCutGroups(cuts));
            }
            TruncatedReport report = TruncatedReport.of(hot, connection.image());
            shard.output().print(report, () -> print(report));
        }
        return ExitCode.DONE;
    }

    private void print(TruncatedReport report) {
        if (report.groups().isEmpty()) {
            shard.context().terminal().print("No shard group is written to now.");
            return;
        }
        Table table =
                new Table()
                        .words("DATABASE")
                        .words("POLICY")
                        .numbers("GROUP")
                        .words("ENDS")
                        .numbers("NEXT")
                        .words("ON")
                        .words("");
        for (TruncatedReport.Group group : report.groups()) {
            table.row(
                    group.database(),
                    group.retentionPolicy(),
                    group.group(),
                    group.endsAt(),
                    group.next() == null ? "" : group.next(),
                    String.join(", ", group.owners()),
                    group.truncated()
                            ? ""
                            : "by itself: the minute, or the points that it holds, reach as far");
        }
        table.print(shard.context().terminal());
    }
}
