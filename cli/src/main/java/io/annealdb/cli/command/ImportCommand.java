package io.annealdb.cli.command;

import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.transfer.HistoryImport;
import io.annealdb.cli.transfer.ImportPlan;
import io.annealdb.cli.transfer.ImportReport;
import io.annealdb.cli.transfer.LinesImport;
import io.annealdb.cli.transfer.RemoteInflux;
import io.annealdb.data.tls.Trust;
import io.annealdb.transfer.influx.InfluxFolder;
import io.annealdb.transfer.influx.PortableBackup;
import io.annealdb.transfer.lines.History;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description = {
            "Brings the history of an InfluxDB 1.x into the cluster.",
            "Interrupted, the same command goes on where it was; twice is as once. Exit code 1 if"
                    + " anything could not be read, or is not here at the end."
        })
final class ImportCommand implements Callable<Integer> {
    private static final String INPUT = "-";

    private final CommandContext context;

    @Mixin private ImportOptions options;

    @Parameters(
            paramLabel = "SOURCE",
            description = {
                "The folder of a stopped InfluxDB, such as /var/lib/influxdb;",
                "a folder of influxd backup -portable;",
                "the address of one that runs, as http://user:password@host:8086 (users stay"
                        + " behind);",
                "a file of influx_inspect export, or any line protocol with times in ns: plain,"
                        + " gzip or zstd; - reads standard input."
            })
    private String source;

    ImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        return options.run(name(), Optional.empty(), this::run);
    }

    /** Of a file that is written anew, another. */
    private String name() throws IOException {
        if (source.equals(INPUT) || isAddress()) {
            return source;
        }
        Path path = Path.of(source).toAbsolutePath().normalize();
        return Files.isRegularFile(path)
                ? path + " " + Files.getLastModifiedTime(path)
                : path.toString();
    }

    private ImportReport run(ImportPlan plan) throws IOException {
        if (source.equals(INPUT)) {
            return lines(plan, context.input(), "standard input", 0);
        }
        if (isAddress()) {
            return new HistoryImport(plan, running(URI.create(source))).run();
        }
        Path path = Path.of(source);
        if (Files.isDirectory(path)) {
            Path scratch = plan.state().resolveSibling(plan.state().getFileName() + ".unpacked");
            Optional<PortableBackup> backup = PortableBackup.at(path, scratch);
            History found = backup.isPresent() ? backup.get() : folder(path);
            return new HistoryImport(plan, found).run();
        }
        if (!Files.exists(path)) {
            throw CommandFailure.failed(path + " is not there.");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return lines(plan, in, path.toString(), Files.size(path));
        }
    }

    private static ImportReport lines(ImportPlan plan, InputStream in, String name, long bytes)
            throws IOException {
        if (plan.replication() > 0) {
            throw CommandFailure.wrongUsage(
                    "--replication says nothing for line protocol: create the database first.");
        }
        return new LinesImport(plan, in, name, bytes).run();
    }

    private InfluxFolder folder(Path path) {
        InfluxFolder folder = InfluxFolder.at(path).orElseThrow(() -> noFolder(path));
        if (!folder.hasLog()) {
            context.terminal()
                    .note(
                            "There is no wal folder beside data: the newest points are missing if it"
                                    + " lies elsewhere. Link it there, and run this again.");
        }
        return folder;
    }

    private boolean isAddress() {
        return source.startsWith("http://") || source.startsWith("https://");
    }

    private static RemoteInflux running(URI address) {
        if (address.getHost() == null) {
            throw CommandFailure.wrongUsage(
                    "the address has no valid host name. If there is a _ in it, use the IP address.");
        }
        Optional<String> user =
                Optional.ofNullable(address.getUserInfo())
                        .map(pair ->
                                InfluxHttp.basic(
                                        pair.split(":", 2)[0],
                                        pair.substring(pair.indexOf(':') + 1)));
        boolean secure = address.getScheme().equals("https");
        return new RemoteInflux(
                new InfluxHttp(user, secure ? Optional.of(Trust.usual()) : Optional.empty()),
                address.getHost() + ":" + (address.getPort() < 0 ? 8086 : address.getPort()));
    }

    private static CommandFailure noFolder(Path path) {
        return CommandFailure.failed(
                path
                        + " is no folder of InfluxDB: it has neither a data folder nor the manifest"
                        + " of a portable backup.");
    }
}
