package io.annealdb.cli.command;

import io.annealdb.cli.config.ConfigFile;
import io.annealdb.cli.config.MetaSettings;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.node.NameCache;
import io.annealdb.cli.node.NodeStarter;
import io.annealdb.cli.report.MetaNodesReport;
import io.annealdb.cli.report.MetaNodesReport.Member;
import io.annealdb.meta.MetaNodeConfig;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.wire.tls.TlsSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "meta",
        description = {
            "Runs a meta node until SIGTERM, with --config.",
            "With a command: changes the meta nodes of a cluster."
        },
        subcommands = {MetaAddCommand.class, MetaRemoveCommand.class, MetaRecoverCommand.class})
final class MetaNodeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private NodeRun run;
    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;

    MetaNodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        NameCache.shorten();
        ConfigFile file = run.config(MetaSettings.KEYS);
        MetaNodeConfig config = file.as(MetaSettings::of);
        Optional<TlsSettings> tls = file.as(MetaSettings::tls);
        Optional<String> http = file.as(MetaSettings::httpAddress);
        run.untilStopped(
                context,
                config.name(),
                ended -> new NodeStarter(context).startMeta(config, tls, http, ended));
        return ExitCode.DONE;
    }

    ClusterConnection connect() {
        return meta.connect();
    }

    OutputOption output() {
        return output;
    }

    /**
     * Has the meta nodes change who they are.
     *
     * @param done what has then happened to the node, in words
     */
    int change(ChangeMembersRequest asked, String done) {
        try (ClusterConnection connection = connect()) {
            MetaNodesReport report = MetaNodesReport.of(connection.meta().change(asked));
            output.print(
                    report,
                    () ->
                            context.terminal()
                                    .print(
                                            "%s %s. The meta nodes: %s."
                                                    .formatted(
                                                            report.name(),
                                                            done,
                                                            report.metaNodes().stream()
                                                                    .map(Member::name)
                                                                    .collect(
                                                                            Collectors.joining(
                                                                                    ", ")))));
            return ExitCode.DONE;
        }
    }
}
