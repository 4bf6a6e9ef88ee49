package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupCheck;
import io.annealdb.cli.backup.StoredBackups;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "verify",
        description = {
            "Reads every file of all backups, or of one, and adds up its values again.",
            "Exit code 1 if a file is gone or damaged."
        })
final class BackupVerifyCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private BackupOptions options;

    BackupVerifyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        StoredBackups backups =
                options.isNamed()
                        ? new StoredBackups(List.of(options.chosen()), new TreeMap<>(), Set.of())
                        : StoredBackups.in(options.store());
        List<String> wrong = new ArrayList<>(backups.damaged().values());
        wrong.addAll(
                new BackupCheck(options.store(), Files.createTempDirectory("anneal-verify"))
                        .run(backups.whole()));
        wrong.forEach(context.terminal()::print);
        context.terminal()
                .print(
                        Units.count(backups.whole().size() + backups.damaged().size(), "backup")
                                + (wrong.isEmpty()
                                        ? ": every file is whole."
                                        : ": " + Units.count(wrong.size()) + " damaged."));
        return wrong.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
