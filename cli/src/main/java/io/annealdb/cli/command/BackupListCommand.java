package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.backup.StoredBackups;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Units;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "list", description = "The backups of a folder or an object store.")
final class BackupListCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "FROM",
            converter = BackupPlace.Converter.class,
            description = BackupPlace.DESCRIPTION)
    private BackupPlace place;

    BackupListCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        StoredBackups stored = StoredBackups.in(place.store());
        stored.damaged().values().forEach(context.terminal()::note);
        int exitCode = stored.damaged().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        List<BackupManifest> all = stored.whole();
        if (all.isEmpty()) {
            context.terminal().print("no backups");
            return exitCode;
        }
        Table table =
                new Table()
                        .words("BACKUP")
                        .numbers("SHARDS")
                        .numbers("SIZE")
                        .numbers("MISSING")
                        .words("OF")
                        .words("CLUSTER");
        all.forEach(backup ->
                table.row(
                        backup.name(),
                        backup.shards().size(),
                        Units.bytes(backup.bytes()),
                        backup.missing().size(),
                        backup.part().isEmpty() ? "everything" : backup.part(),
                        backup.cluster()));
        table.print(context.terminal());
        return exitCode;
    }
}
