package io.annealdb.cli.transfer;

import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.cli.terminal.Units;
import io.annealdb.transfer.lines.Tally;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has come of an import.
 *
 * @param stored false for a dry run
 * @param damaged files and blocks that could not be read
 * @param refused what the cluster has said of lines that it does not take
 * @param missing days of which the cluster has less than the source, at most some
 * @param more days of which it has more: others have written there
 */
public record ImportReport(
        boolean stored,
        long measurements,
        long values,
        List<String> damaged,
        List<String> refused,
        List<Day> missing,
        long missingDays,
        long more,
        List<String> notes) {
    static final int DAYS_MAX = 20;

    /**
     * A day of a measurement.
     *
     * @param there values in the source
     * @param here values in the cluster
     */
    public record Day(String measurement, String day, long there, long here) {
        static Day of(Comparison.Difference difference) {
            Tally.Name name = difference.name();
            String policy = name.policy().isEmpty() ? "" : "." + name.policy();
            return new Day(
                    name.database() + policy + "." + name.measurement(),
                    difference.day().toString(),
                    difference.there().values(),
                    difference.here().values());
        }
    }

    /** With what the source itself says that it misses. */
    public ImportReport withLeftOut(List<String> others) {
        List<String> all = Stream.concat(others.stream(), damaged.stream()).toList();
        return new ImportReport(
                stored, measurements, values, all, refused, missing, missingDays, more, notes);
    }

    public boolean isWhole() {
        return damaged.isEmpty() && refused.isEmpty() && missingDays == 0;
    }

    public void printFindings(Terminal terminal) {
        notes.forEach(note -> terminal.print("note: " + note));
        damaged.forEach(what -> terminal.print("left out: " + what));
        refused.forEach(what -> terminal.print("refused: " + what));
        if (!missing.isEmpty()) {
            Table table =
                    new Table().words("MEASUREMENT").words("DAY").numbers("THERE").numbers("HERE");
            missing.forEach(day ->
                    table.row(
                            day.measurement,
                            day.day,
                            Units.count(day.there),
                            Units.count(day.here)));
            table.print(terminal);
            if (missingDays > missing.size()) {
                terminal.print("and " + Units.count(missingDays - missing.size(), "day") + " more");
            }
        }
        if (more > 0) {
            terminal.print(
                    Units.count(more, "day")
                            + (more == 1 ? " has" : " have")
                            + " more here than there: something else has written to "
                            + (more == 1 ? "it." : "them."));
        }
    }

    /** The last line of an import that has read the points. */
    public String summary() {
        String all =
                Units.count(values, "value") + " of " + Units.count(measurements, "measurement");
        if (!stored) {
            return all + " can be read. Nothing was written.";
        }
        return missingDays == 0
                ? all + " are here: counts and sums by day are those of the source."
                : all + " were read; not all of them are here.";
    }
}
