package io.annealdb.cli.completion;

import io.annealdb.cli.completion.CompletedCommand.CompletedOption;
import io.annealdb.cli.completion.CompletedCommand.Values;
import java.util.ArrayList;
import java.util.List;

/** For zsh: a function a command, which describes its arguments to {@code _arguments}. */
public final class ZshScript {
    private ZshScript() {}

    /** To be named {@code _anneal} in a folder of {@code fpath}, or to be sourced. */
    public static String of(CompletedCommand anneal) {
        StringBuilder script = new StringBuilder("#compdef anneal\n");
        addFunctions(script, anneal);
        // Found in fpath, the file is the function that it is named after; sourced, it is not.
        return script.append(
                        """

                        if [[ ${funcstack[1]} == _anneal ]]; then
                            _anneal "$@"
                        else
                            compdef _anneal anneal
                        fi
                        """)
                .toString();
    }

    private static void addFunctions(StringBuilder script, CompletedCommand command) {
        List<String> lines = new ArrayList<>();
        for (CompletedOption option : command.options()) {
            for (String name : option.names()) {
                lines.add(option(option, name));
            }
        }
        if (!command.commands().isEmpty()) {
            lines.add(quoted("1:command:((" + choices(command) + "))"));
            lines.add("'*:: :->arguments'");
        } else {
            command.arguments().forEach(argument -> lines.add(quoted("*" + values(argument))));
        }
        script.append("\n").append(command.functionName()).append("() {\n");
        if (command.commands().isEmpty()) {
            script.append("    _arguments ").append(joined(lines)).append("\n}\n");
            return;
        }
        script.append("    local context state state_descr line\n    typeset -A opt_args\n")
                .append("    _arguments -C ")
                .append(joined(lines))
                .append(" && return\n")
                .append("    [[ $state == arguments ]] && (( $+functions[")
                .append(command.functionName())
                .append("_$words[1]] )) && ")
                .append(command.functionName())
                .append("_$words[1]\n}\n");
        command.commands().forEach(below -> addFunctions(script, below));
    }

    private static String option(CompletedOption option, String name) {
        // Either spelling excludes the other.
        String others =
                option.names().size() < 2 ? "" : "(" + String.join(" ", option.names()) + ")";
        String equals = option.values().isEmpty() ? "" : name.startsWith("--") ? "=" : "+";
        StringBuilder text =
                new StringBuilder(others)
                        .append(name)
                        .append(equals)
                        .append("[")
                        .append(escaped(option.description()))
                        .append("]");
        option.values().forEach(value -> text.append(values(value)));
        return quoted(text.toString());
    }

    private static String values(Values values) {
        String action =
                values.isFile()
                        ? "_files"
                        : values.choices().isEmpty()
                                ? " "
                                : "(" + String.join(" ", values.choices()) + ")";
        return ":" + escaped(values.label()) + ":" + action;
    }

    private static String choices(CompletedCommand command) {
        return String.join(
                " ",
                command.commands().stream()
                        .map(below ->
                                below.name()
                                        + "\\:\""
                                        + escaped(below.description()).replace("\"", "\\\"")
                                        + "\"")
                        .toList());
    }

    private static String joined(List<String> lines) {
        return String.join(" \\\n        ", lines);
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace(":", "\\:")
                .replace("[", "\\[")
                .replace("]", "\\]");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
