package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Units;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "show", description = "The shards of a backup.")
final class BackupShowCommand implements Callable<Integer> {
    private static final long SECOND = 1_000_000_000;

    private final CommandContext context;

    @Mixin private BackupOptions options;

    BackupShowCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        BackupManifest backup = options.chosen();
        Table table =
                new Table()
                        .numbers("SHARD")
                        .words("DATABASE")
                        .words("POLICY")
                        .words("START")
                        .words("END")
                        .numbers("SIZE");
        backup.shards()
                .forEach(shard ->
                        table.row(
                                shard.id(),
                                shard.database(),
                                shard.policy(),
                                Instant.ofEpochSecond(Math.floorDiv(shard.start(), SECOND)),
                                Instant.ofEpochSecond(Math.floorDiv(shard.end(), SECOND)),
                                Units.bytes(shard.bytes())));
        table.print(context.terminal());
        backup.missing().forEach(context.terminal()::print);
        return backup.missing().isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
