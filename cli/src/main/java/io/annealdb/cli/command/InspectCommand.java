package io.annealdb.cli.command;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.InspectReport;
import io.annealdb.cli.report.InspectTable;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.engine.ShardList;
import io.annealdb.storage.inspect.Inspection;
import io.annealdb.storage.inspect.Inspector;
import io.annealdb.storage.shard.state.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "inspect",
        description =
                "What is in a shard, block file, log or index on disk, and is it whole: reads only,"
                        + " needs no cluster, and may look at a running node's folder.")
final class InspectCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "PATH",
            description = "A file, a shard's folder, an index, or a whole data folder.")
    private Path path;

    @Mixin private OutputOption output;

    InspectCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Path target = path.toAbsolutePath().normalize();
        if (!Files.exists(target)) {
            throw CommandFailure.wrongUsage("there is no file or folder " + target + ".");
        }
        Path root = dataFolderOf(target);
        Inspection found = inspect(root, target);
        if (found.files().isEmpty()) {
            throw CommandFailure.wrongUsage(
                    target
                            + " holds no file of a data node. Name a data folder, a shard's folder"
                            + " in data/ or wal/, a folder in series/, or one of their files.");
        }
        InspectReport report = InspectReport.of(root, target, found);
        output.print(report, () -> InspectTable.print(report, context.terminal()));
        return found.whole() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private static Inspection inspect(Path root, Path target) {
        try {
            return new Inspector(new FileDirectory(root))
                    .inspect(root.relativize(target).toString());
        } catch (IOException e) {
            throw unreadable(target, e);
        } catch (UncheckedIOException e) {
            throw unreadable(target, e.getCause());
        }
    }

    private static CommandFailure unreadable(Path target, IOException e) {
        return CommandFailure.failed(
                target + " cannot be read: " + e + ". Look as the user that runs the node.");
    }

    /** The data folder that a path lies in; without one, the parent of a file or of a shard. */
    private static Path dataFolderOf(Path target) {
        for (Path above = target; above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(ShardList.NAME))) {
                return above;
            }
        }
        boolean holdsMore =
                Files.isDirectory(target) && !Files.isRegularFile(target.resolve(Manifest.NAME));
        return holdsMore || target.getParent() == null ? target : target.getParent();
    }
}
