package io.annealdb.cli.command;

import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.cli.connect.Login;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/**
 * How a command reaches the cluster, and as whom: {@code --meta}, else {@code ANNEAL_META}, else
 * the port on this machine; with the certificate of {@code --tls}, else {@code ANNEAL_TLS}; {@code
 * --user}, else {@code ANNEAL_USER}, else the token {@code ANNEAL_TOKEN}, else nobody in
 * particular.
 */
final class MetaOption extends OptionGroup {
    private static final String VARIABLE = "ANNEAL_META";
    private static final String TLS_VARIABLE = "ANNEAL_TLS";
    private static final String DEFAULT = "127.0.0.1:8091";

    private final CommandContext context;

    private final OptionSpec meta =
            AddressConverter.option("--meta")
                    .scopeType(ScopeType.INHERIT)
                    .description(
                            "The meta nodes; any living one will do. Else ANNEAL_META, else "
                                    + DEFAULT
                                    + ".")
                    .build();

    private final OptionSpec tls =
            OptionSpec.builder("--tls")
                    .type(Path.class)
                    .scopeType(ScopeType.INHERIT)
                    .paramLabel("FOLDER")
                    .description(
                            "Speak TLS to the nodes, as the operator whose certificate"
                                    + " anneal certs has put there. Else ANNEAL_TLS, else in"
                                    + " clear.")
                    .build();

    private final OptionSpec user =
            OptionSpec.builder("--user")
                    .type(String.class)
                    .scopeType(ScopeType.INHERIT)
                    .paramLabel("U")
                    .description(
                            "Who asks, where the cluster wants to know; else"
                                    + " ANNEAL_USER. The password is ANNEAL_PASSWORD, or asked"
                                    + " for. A token in ANNEAL_TOKEN does as well.")
                    .build();

    /** Once it is known: a password is asked for once. */
    private String authorization;

    MetaOption(CommandContext context) {
        this.context = context;
    }

    @Override
    void addTo(CommandSpec command) {
        command.addOption(meta).addOption(tls).addOption(user);
    }

    boolean isGiven() {
        return meta.getValue() != null;
    }

    /** Into the cluster through these meta nodes. */
    ClusterConnection connect() {
        return ClusterConnection.throughMeta(context, caller(), addresses());
    }

    Caller caller() {
        return new Caller(tls(), authorization());
    }

    /** Where the operator's certificate lies; empty: the nodes are called in clear. */
    Optional<Path> tls() {
        return Optional.<Path>ofNullable(tls.getValue())
                .or(() ->
                        Optional.ofNullable(context.environment().get(TLS_VARIABLE))
                                .filter(folder -> !folder.isBlank())
                                .map(Path::of));
    }

    /** Whether it is said who asks, so that {@code ANNEAL_PASSWORD} is theirs. */
    boolean namesUser() {
        return !userName().isEmpty();
    }

    private String userName() {
        String given = user.getValue();
        return given != null ? given : Login.user(context.environment());
    }

    /** Who asks, as HTTP's header {@code Authorization} has it; empty: nobody in particular. */
    String authorization() {
        if (authorization == null) {
            authorization =
                    namesUser()
                            ? InfluxHttp.basic(
                                    userName(), new PasswordPrompt(context).passwordOf(userName()))
                            : Login.byToken(context.environment());
        }
        return authorization;
    }

    List<HostPort> addresses() {
        if (isGiven()) {
            return meta.getValue();
        }
        String variable = context.environment().getOrDefault(VARIABLE, "");
        try {
            return Stream.of((variable.isBlank() ? DEFAULT : variable).split(","))
                    .map(HostPort::parse)
                    .toList();
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.wrongUsage(VARIABLE + ": " + wrong.getMessage());
        }
    }
}
