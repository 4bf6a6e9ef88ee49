package io.annealdb.cli.command;

import io.annealdb.cli.config.ConfigFile;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.TokenReport;
import io.annealdb.data.node.DataNodeConfig;
import io.annealdb.data.node.DataNodeKeys;
import io.annealdb.meta.client.account.UserToken;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = {
            "Signs a JSON web token with which a program may act as a user, without their"
                    + " password.",
            "The secret is that of the data nodes, [http] shared-secret: from ANNEAL_SHARED_SECRET"
                    + " or a node's configuration. No node is asked."
        })
final class TokenCommand implements Callable<Integer> {
    private static final String VARIABLE = "ANNEAL_SHARED_SECRET";

    private final CommandContext context;

    @Mixin private OutputOption output;

    @Parameters(paramLabel = "USER", description = "Whom it names.")
    private String user;

    @Option(
            names = "--valid",
            paramLabel = "24h",
            converter = DurationConverter.class,
            description = "For how long (default: a day).")
    private Duration valid = Duration.ofDays(1);

    @Option(
            names = "--config",
            paramLabel = "F",
            description = "The configuration file of a data node, which has the secret.")
    private Optional<Path> config = Optional.empty();

    TokenCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Instant expires = context.clock().instant().plus(valid);
        TokenReport report =
                TokenReport.of(new UserToken(secret()).sign(user, expires), user, expires);
        output.print(report, () -> context.terminal().print(report.token()));
        return ExitCode.DONE;
    }

    private String secret() {
        String secret =
                config.map(file ->
                                ConfigFile.read(file, DataNodeKeys.ALL)
                                        .as(DataNodeConfig::of)
                                        .http()
                                        .accounts()
                                        .sharedSecret())
                        .orElseGet(() -> context.environment().getOrDefault(VARIABLE, ""));
        if (secret.isEmpty()) {
            throw CommandFailure.wrongUsage(
                    config.map(file -> file + " has no [http] shared-secret.")
                            .orElse(
                                    "set "
                                            + VARIABLE
                                            + " to the [http] shared-secret of the data nodes, or"
                                            + " name their configuration with --config."));
        }
        return secret;
    }
}
