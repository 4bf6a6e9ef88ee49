package io.annealdb.cli.command;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.data.report.Json;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/** {@code -o}: tables for people, or exactly one JSON document for programs. */
final class OutputOption extends OptionGroup {
    /** The two forms. */
    enum Format {
        table,
        json
    }

    private final CommandContext context;

    private final OptionSpec format =
            OptionSpec.builder("-o", "--output")
                    .type(Format.class)
                    .scopeType(ScopeType.INHERIT)
                    .paramLabel("table|json")
                    .description("How to print the answer (default: table).")
                    .build();

    OutputOption(CommandContext context) {
        this.context = context;
    }

    @Override
    void addTo(CommandSpec command) {
        command.addOption(format);
    }

    boolean isJson() {
        return format.getValue() == Format.json;
    }

    /** Prints a report as asked for. */
    void print(Object report, Runnable table) {
        if (isJson()) {
            context.terminal().print(Json.text(report));
        } else {
            table.run();
        }
    }
}
