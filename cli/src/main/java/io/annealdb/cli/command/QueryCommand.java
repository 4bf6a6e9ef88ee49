package io.annealdb.cli.command;

import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.StreamedAnswer;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.report.ResultTable;
import io.annealdb.points.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "query",
        description = {
            "A query from the shell; with no text, a prompt.",
            "With -o json the answer is InfluxDB's own."
        })
final class QueryCommand implements Callable<Integer> {
    private static final String PROMPT = "> ";

    private final CommandContext context;

    @Mixin private MetaOption meta;
    @Mixin private OutputOption output;
    @Mixin private HttpOptions way;

    @Option(names = "--db", paramLabel = "D", description = "The database that the query is about.")
    private Optional<String> database = Optional.empty();

    @Option(
            names = "--local",
            description = "Answer from what that node itself stores (replica=local): needs --http.")
    private boolean local;

    @Parameters(arity = "0..1", paramLabel = "InfluxQL", description = "One or more statements.")
    private Optional<String> text = Optional.empty();

    QueryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        if (local && !way.isNamed()) {
            throw CommandFailure.wrongUsage("--local says nothing without --http: name the node.");
        }
        HttpNodes nodes = new HttpNodes(way.client(meta), way.nodes(meta));
        return text.isPresent() ? one(nodes, text.get()) : prompt(nodes);
    }

    private int one(HttpNodes nodes, String influxQl) throws IOException {
        String error;
        try (StreamedAnswer answer = ask(nodes, influxQl)) {
            error =
                    output.isJson()
                            ? answer.read((_, _) -> {}, context.terminal().out())
                            : answer.read(
                                    new ResultTable(context.terminal()),
                                    OutputStream.nullOutputStream());
        }
        if (!error.isEmpty()) {
            throw CommandFailure.failed(error);
        }
        return ExitCode.DONE;
    }

    /** Reads statements until the end, "exit" or "quit"; "use D" changes the database. */
    private int prompt(HttpNodes nodes) throws IOException {
        BufferedReader input = new BufferedReader(SavedText.reader(context.input()));
        while (true) {
            if (context.terminal().errIsTerminal()) {
                context.terminal().err().print(database.orElse("") + PROMPT);
                context.terminal().err().flush();
            }
            String line = input.readLine();
            if (line == null || line.strip().matches("(?i)exit|quit")) {
                return ExitCode.DONE;
            }
            String statement = line.strip();
            if (statement.toLowerCase(java.util.Locale.ROOT).startsWith("use ")) {
                database = Optional.of(statement.substring(4).strip().replaceAll("[\";]", ""));
            } else if (!statement.isEmpty()) {
                try {
                    one(nodes, statement);
                } catch (CommandFailure refused) {
                    context.terminal().note(refused.getMessage());
                }
            }
        }
    }

    private StreamedAnswer ask(HttpNodes nodes, String influxQl) throws IOException {
        Map<String, String> parameters = new LinkedHashMap<>();
        database.ifPresent(name -> parameters.put("db", name));
        if (local) {
            parameters.put("replica", "local");
        }
        return nodes.open(influxQl, parameters);
    }
}
