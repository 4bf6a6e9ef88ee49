package io.annealdb.cli.command;

import io.annealdb.cli.context.CommandContext;
import java.nio.file.Path;

/** Where commands keep what they need to go on after an interruption. */
final class StateFolder {
    private StateFolder() {}

    static Path of(CommandContext context) {
        String home = context.variable("HOME", ".");
        String states =
                context.variable("XDG_STATE_HOME", Path.of(home, ".local/state").toString());
        return Path.of(states, "anneal");
    }
}
