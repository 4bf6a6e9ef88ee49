package io.annealdb.cli.command;

import com.github.luben.zstd.ZstdOutputStream;
import io.annealdb.cli.check.ShardScope;
import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.transfer.Export;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "export",
        description = {
            "Writes what the cluster holds as line protocol, in the form of influx_inspect export.",
            "anneal import takes it, and so does influx -import, with -compressed if it is gzip."
        })
final class ExportCommand implements Callable<Integer> {
    private static final String INTERNAL = "_internal";
    private static final int BUFFER_BYTES = 1 << 16;

    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private TimeOptions times;

    /** How the lines are packed. */
    enum Packing {
        none,
        gzip,
        zstd
    }

    @Option(names = "--db", paramLabel = "D", description = "Only this database.")
    private Optional<String> database = Optional.empty();

    @Option(names = "--retention", paramLabel = "P", description = "Only this retention policy.")
    private Optional<String> policy = Optional.empty();

    @Option(
            names = "--measurement",
            paramLabel = "M",
            description = "Only this measurement; may be repeated.")
    private List<String> measurements = List.of();

    @Option(names = "--out", paramLabel = "FILE", description = "Where to; else standard output.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--compress",
            paramLabel = "none|gzip|zstd",
            description = "How to pack it (default: none).")
    private Packing packing = Packing.none;

    ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        try (ClusterConnection cluster = meta.connect()) {
            database.ifPresent(name -> ShardScope.requireDatabase(cluster.image(), name));
            return write(cluster);
        }
    }

    private int write(ClusterConnection cluster) throws IOException {
        try (OutputStream out = packed(opened())) {
            Export.Wanted wanted =
                    new Export.Wanted(
                            name -> database.map(name::equals).orElse(!name.equals(INTERNAL)),
                            name -> policy.map(name::equals).orElse(true),
                            measurements,
                            times.minTime(),
                            times.maxTime());
            ChangedShards shards =
                    new ChangedShards(cluster.image(), cluster::image, context.clock());
            List<String> missing =
                    new Export(shards, cluster.data(), wanted, out).run(context.terminal());
            missing.forEach(context.terminal()::note);
            return missing.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private OutputStream opened() throws IOException {
        return file.isPresent()
                ? Files.newOutputStream(file.get())
                : new BufferedOutputStream(context.terminal().out(), BUFFER_BYTES);
    }

    private OutputStream packed(OutputStream out) throws IOException {
        return switch (packing) {
            case none -> out;
            case gzip -> new GZIPOutputStream(out, BUFFER_BYTES);
            case zstd -> new ZstdOutputStream(out);
        };
    }
}
