package io.annealdb.cli.command;

import io.annealdb.cli.backup.Backup;
import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.check.ShardScope;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.terminal.Units;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.NoteBackup;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = {
            "Copies the cluster into a folder or an object store while it runs: metadata, users,"
                    + " and those files of shards that are not there yet.",
            "Exit code 1 if a shard is not in it."
        },
        subcommands = {
            BackupListCommand.class,
            BackupShowCommand.class,
            BackupVerifyCommand.class,
            BackupPruneCommand.class
        })
final class BackupCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private RateOption rate;
    @Mixin private TimeOptions times;

    @Parameters(
            arity = "0..1",
            paramLabel = "TO",
            converter = BackupPlace.Converter.class,
            description = BackupPlace.DESCRIPTION)
    private Optional<BackupPlace> place = Optional.empty();

    @Option(names = "--db", paramLabel = "D", description = "Only this database.")
    private Optional<String> database = Optional.empty();

    @Option(names = "--retention", paramLabel = "P", description = "Only this retention policy.")
    private Optional<String> policy = Optional.empty();

    @Option(names = "--shard", paramLabel = "ID", description = "Only this shard.")
    private Optional<Long> shard = Optional.empty();

    BackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        BackupPlace to =
                place.orElseThrow(() ->
                        CommandFailure.wrongUsage(
                                "name a folder or s3://BUCKET/PREFIX, or one of list,"
                                        + " show, verify, prune."));
        Instant begun = context.clock().instant();
        try (ClusterConnection cluster = meta.connect()) {
            ClusterImage image = cluster.image();
            List<ShardPlace> wanted =
                    new ShardScope(database, shard)
                            .in(image).stream().filter(this::isWanted).toList();
            Backup backup;
            BackupManifest made;
            try {
                backup =
                        new Backup(
                                image,
                                cluster::image,
                                cluster.data(),
                                to.store(),
                                rate.bytesPerSecond(),
                                context.clock(),
                                context.terminal());
                made = backup.run(begun, wanted, part());
            } catch (IOException | RuntimeException e) {
                note(cluster, NoteBackup.newBuilder().setFailed(true));
                throw e;
            }
            made.missing().forEach(context.terminal()::note);
            context.terminal()
                    .print(
                            "backup %s: %s, %s, of which %s are new in %s"
                                    .formatted(
                                            made.name(),
                                            Units.count(made.shards().size(), "shard"),
                                            Units.bytes(made.bytes()),
                                            Units.bytes(backup.copied()),
                                            to));
            if (!made.missing().isEmpty()) {
                note(cluster, NoteBackup.newBuilder().setFailed(true));
                return ExitCode.FAILED;
            }
            if (made.part().isEmpty()) {
                note(
                        cluster,
                        NoteBackup.newBuilder().setAt(Instant.parse(made.begun()).toEpochMilli()));
            }
            return ExitCode.DONE;
        }
    }

    /** What alone was asked for; empty: everything. */
    private String part() {
        Stream<String> scope =
                Stream.of(
                                database.map(name -> "--db " + name),
                                policy.map(name -> "--retention " + name),
                                shard.map(id -> "--shard " + id))
                        .flatMap(Optional::stream);
        return Stream.concat(scope, times.asOptions()).collect(Collectors.joining(" "));
    }

    /** So that status, metrics and alerts know of it. The backup is what it is without. */
    private void note(ClusterConnection cluster, NoteBackup.Builder how) {
        try {
            cluster.meta().execute(MetaCommand.newBuilder().setNoteBackup(how));
        } catch (CommandFailure refused) {
            context.terminal().note("the cluster does not know of it: " + refused.getMessage());
        }
    }

    private boolean isWanted(ShardPlace place) {
        return policy.map(place.policy().name()::equals).orElse(true)
                && place.group().range().start() <= times.maxTime()
                && times.minTime() < place.group().range().end();
    }
}
