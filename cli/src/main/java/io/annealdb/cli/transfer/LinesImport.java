package io.annealdb.cli.transfer;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.Shape;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.points.line.Precision;
import io.annealdb.query.ast.DatabaseStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.grammar.ParseException;
import io.annealdb.transfer.lines.LineFile;
import io.annealdb.transfer.lines.LineSink;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Brings line protocol as it stands in a file, or comes over a pipe. */
public final class LinesImport {
    private static final int BATCH_BYTES = 1 << 20;

    private static final int BAD_LINES_MAX = 10;

    private final ImportPlan plan;
    private final InputStream in;
    private final String name;
    private final ImportProgress progress;
    private Set<String> bad = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    /**
     * @param name of the file, for people
     * @param bytes of the file; 0 if nobody knows
     */
    public LinesImport(ImportPlan plan, InputStream in, String name, long bytes) {
        this.plan = plan;
        this.in = in;
        this.name = name;
        this.progress = new ImportProgress(plan.terminal(), bytes);
    }

    public ImportReport run() throws IOException {
        if (plan.dryRun()) {
            try (TallyFile tally = TallyFile.temporary(plan.state())) {
                read(
                        _ -> {},
                        (database, policy, lines) ->
                                count(database, policy, lines.toBytes(), tally));
                return Reports.ofDryRun(tally, bad, List.copyOf(notes));
            }
        }
        Statements statements = new Statements(plan.nodes());
        if (!plan.withPoints()) {
            read(
                    influxQl -> runIfWanted(influxQl, statements),
                    (_, _, _) -> progress.sent(name, 0));
            return Reports.ofMetadata(List.copyOf(notes));
        }
        try (ImportState state = ImportState.open(plan.state())) {
            return bring(statements, state);
        }
    }

    private ImportReport bring(Statements statements, ImportState state) throws IOException {
        bad = state.damaged();
        try (LineSender sender =
                new LineSender(
                        plan.http(), plan.nodes(), plan.connections(), plan.bytesPerSecond())) {
            ResumedSteps steps = new ResumedSteps(state);
            read(
                    influxQl -> runIfWanted(influxQl, statements),
                    (database, policy, lines) -> {
                        byte[] text = lines.toBytes();
                        if (!steps.isStored(database, policy, text)) {
                            count(database, policy, text, state.tally());
                            sender.take(database, policy, lines);
                        }
                        if (steps.isStepFull()) {
                            endStep(sender, steps);
                        }
                    });
            endStep(sender, steps);
        }
        ImportReport report =
                Reports.of(
                        state.tally(),
                        new Comparison(statements),
                        new Expiry(plan.meta().image(), System.currentTimeMillis()),
                        bad,
                        state.refused(),
                        List.copyOf(notes));
        state.forget();
        return report;
    }

    private static void endStep(LineSender sender, ResumedSteps steps) throws IOException {
        sender.finish();
        steps.endStep(sender.refusals());
    }

    /**
     * @param wanted takes the lines of the databases and policies that the plan asks for
     */
    private void read(Consumer<String> statements, LineSink wanted) throws IOException {
        LineFile.Visitor visitor =
                new LineFile.Visitor() {
                    @Override
                    public void statement(String influxQl) {
                        statements.accept(influxQl);
                    }

                    @Override
                    public void take(String database, String policy, LineBuffer lines)
                            throws IOException {
                        if (plan.wants(database) && plan.wantsPolicy(policy)) {
                            wanted.take(database, policy, lines);
                        } else {
                            notes.add(
                                    "lines of %s.%s are left out: --db and --retention choose"
                                            .formatted(database, policy));
                        }
                    }
                };
        try {
            new LineFile(
                            new CountedInput(in, progress::read),
                            plan.database().orElse(""),
                            plan.policy().orElse(""),
                            visitor,
                            BATCH_BYTES)
                    .read();
        } finally {
            progress.end();
        }
    }

    private void runIfWanted(String influxQl, Statements statements) {
        try {
            if (isWanted(influxQl)) {
                statements.run(influxQl);
            }
        } catch (IOException e) {
            notes.add(e.getMessage()); // mostly a database that is there, of another duration
        }
    }

    /** What cannot be parsed is sent, for the cluster to say so. */
    private boolean isWanted(String influxQl) {
        try {
            return InfluxQl.parse(influxQl, Map.of()).stream().allMatch(this::isWanted);
        } catch (ParseException e) {
            return true;
        }
    }

    private boolean isWanted(Statement statement) {
        if (statement instanceof DatabaseStatement.CreateDatabase create) {
            return plan.wants(create.name());
        }
        return !(statement instanceof DatabaseStatement.CreateRetentionPolicy create)
                || plan.wants(create.database());
    }

    /** Adds lines to a tally, and to the progress. */
    private void count(String database, String policy, byte[] lines, Tally tally)
            throws IOException {
        ParsedLines parsed =
                LineProtocol.parse(lines, lines.length, Precision.NANOSECOND, System.nanoTime());
        parsed.errors().stream().limit(BAD_LINES_MAX - bad.size()).forEach(bad::add);
        Rows rows = parsed.rows();
        Tally.Name[] names = new Tally.Name[rows.seriesCount()];
        for (int row = 0; row < rows.size(); row++) {
            int series = rows.seriesIndex(row);
            if (names[series] == null) {
                names[series] =
                        new Tally.Name(database, policy, rows.seriesAt(series).measurement());
            }
            Tally.Day day = tally.day(names[series], rows.time(row));
            Shape shape = rows.shape(row);
            for (int column = 0; column < shape.size(); column++) {
                FieldType type = shape.type(column);
                day.add(type, rows.bits(row, column));
            }
        }
        progress.sent(name, rows.valueCount());
    }
}
