package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupHistory;
import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.backup.RestoreScope;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.terminal.Units;
import io.annealdb.cli.transfer.HistoryImport;
import io.annealdb.cli.transfer.Renamed;
import io.annealdb.image.ClusterImage;
import io.annealdb.transfer.lines.History;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "restore",
        description = {
            "Brings a backup into a running cluster, the same or another, whole or in part.",
            "What is there already stays; points of the same series and time are overwritten."
                    + " Interrupted, the same command goes on where it was."
        })
final class RestoreCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private BackupOptions backup;
    @Mixin private ImportOptions options;
    @Mixin private TimeOptions times;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "The name that the database gets; needs --db.")
    private Optional<String> name = Optional.empty();

    RestoreCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (name.isPresent() && options.database().isEmpty()) {
            throw CommandFailure.wrongUsage("--as says nothing without --db.");
        }
        RestoreScope wanted =
                new RestoreScope(
                        options.database(), options.policy(), times.minTime(), times.maxTime());
        BackupManifest chosen = backup.chosen(wanted);
        require(wanted, chosen);
        List<String> missing = wanted.missingIn(chosen);
        context.terminal()
                .note(
                        "backup %s: %s, %s"
                                .formatted(
                                        chosen.name(),
                                        Units.count(chosen.shards().size(), "shard"),
                                        chosen.part().isEmpty() ? "of everything" : chosen.part()));
        String source =
                String.join(
                        " ",
                        backup.place().source(),
                        chosen.name(),
                        Long.toString(times.minTime()),
                        Long.toString(times.maxTime()));
        return options.run(
                source,
                name,
                plan -> {
                    Path scratch =
                            plan.state().resolveSibling(plan.state().getFileName() + ".shards");
                    try (BackupHistory history =
                            new BackupHistory(
                                    backup.store(),
                                    chosen,
                                    scratch,
                                    times.minTime(),
                                    times.maxTime(),
                                    plan.bytesPerSecond() > 0)) {
                        History named =
                                name.isPresent()
                                        ? new Renamed(history, options.database().get(), name.get())
                                        : history;
                        return new HistoryImport(plan, named).run().withLeftOut(missing);
                    }
                });
    }

    private static void require(RestoreScope wanted, BackupManifest chosen) throws IOException {
        ClusterImage image = chosen.clusterImage();
        Optional<String> unknown = wanted.database().filter(name -> image.database(name).isEmpty());
        if (unknown.isPresent()) {
            throw CommandFailure.failed(
                    "backup %s has no database \"%s\". anneal backup show names its shards."
                            .formatted(chosen.name(), unknown.get()));
        }
        if (wanted.isBeside(chosen)) {
            throw CommandFailure.failed(
                    "backup %s was made with %s, and has no shard of what is asked for. anneal backup list names others."
                            .formatted(chosen.name(), chosen.part()));
        }
    }
}
