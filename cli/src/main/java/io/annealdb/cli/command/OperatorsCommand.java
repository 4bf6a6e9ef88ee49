package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.OperatorsReport;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.SetOperatorLogin;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "operators",
        description = {
            "Shows, and changes, whether commands are taken from users alone.",
            "Then an admin may do everything, and any other user look at the cluster."
        })
final class OperatorsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;

    @Option(
            names = "--require-login",
            arity = "1",
            paramLabel = "true|false",
            description = "Changes it; takes an admin, named with --user or by a token.")
    private Optional<Boolean> required = Optional.empty();

    OperatorsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (required.isPresent() && meta.authorization().isEmpty()) {
            throw CommandFailure.wrongUsage(
                    "name the admin who will get in: --user NAME, with the password in"
                            + " ANNEAL_PASSWORD.");
        }
        try (ClusterConnection connection = meta.connect()) {
            required.ifPresent(value ->
                    connection
                            .meta()
                            .execute(
                                    MetaCommand.newBuilder()
                                            .setSetOperatorLogin(
                                                    SetOperatorLogin.newBuilder()
                                                            .setRequired(value))));
            OperatorsReport report = new OperatorsReport(connection.image().operatorLogin());
            output.print(report, () -> report.print(context.terminal()));
            return ExitCode.DONE;
        }
    }
}
