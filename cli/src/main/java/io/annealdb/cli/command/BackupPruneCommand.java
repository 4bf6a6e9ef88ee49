package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.backup.BackupStore;
import io.annealdb.cli.backup.KeepRule;
import io.annealdb.cli.backup.Pruning;
import io.annealdb.cli.backup.StoredBackups;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Units;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "prune",
        description = "Removes old backups and the files that no other needs; not while one runs.")
final class BackupPruneCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "FROM",
            converter = BackupPlace.Converter.class,
            description = BackupPlace.DESCRIPTION)
    private BackupPlace place;

    @Option(
            names = "--keep",
            required = true,
            paramLabel = "7d,4w,12m",
            description =
                    "The newest of each of so many days, weeks, months or years; the newest of all"
                            + " stays anyway.")
    private String keep;

    BackupPruneCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        KeepRule rule;
        try {
            rule = new KeepRule(keep);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.wrongUsage(e.getMessage() + ".");
        }
        BackupStore store = place.store();
        StoredBackups stored = StoredBackups.in(store);
        if (!stored.damaged().isEmpty()) {
            throw CommandFailure.failed(
                    String.join("; ", stored.damaged().values())
                            + ". Nothing is removed, since it is unknown which files are needed:"
                            + " put a whole copy back, or remove it and so give that backup up.");
        }
        List<BackupManifest> all = stored.whole();
        Set<BackupManifest> kept = stored.kept(rule);
        long bytes = Pruning.run(store, all, kept);
        context.terminal()
                .print(
                        Units.count(all.size() - kept.size(), "backup")
                                + " removed, "
                                + Units.count(kept.size())
                                + " kept, "
                                + Units.bytes(bytes)
                                + " free.");
        return ExitCode.DONE;
    }
}
