package io.annealdb.cli.report;

import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.cli.terminal.Units;

/** What was dropped, for people. */
public final class DroppedTable {
    private DroppedTable() {}

    public static void print(DroppedReport report, Terminal terminal) {
        if (report.dropped().isEmpty()) {
            terminal.print("nothing that was dropped can be brought back");
            return;
        }
        Table table =
                new Table()
                        .words("ID")
                        .words("WHAT")
                        .words("WHY")
                        .words("DROPPED")
                        .words("KEPT UNTIL")
                        .numbers("SIZE");
        report.dropped()
                .forEach(each ->
                        table.row(
                                each.id(),
                                what(each),
                                each.why(),
                                each.at() == null ? "just now" : each.at(),
                                each.until() == null ? "" : each.until(),
                                Units.bytes(each.bytes())));
        table.print(terminal);
        report.dropped().stream()
                .filter(each -> !each.gone().isEmpty())
                .forEach(each ->
                        terminal.print(
                                ("%s: no data node that answers has a copy of %d of its %d"
                                                + " shards any more.")
                                        .formatted(
                                                each.id(),
                                                each.gone().size(),
                                                each.shards().size())));
    }

    private static String what(DroppedReport.Dropped dropped) {
        if (dropped.retentionPolicy() == null) {
            return "database " + dropped.database();
        }
        String policy = "policy " + dropped.database() + "." + dropped.retentionPolicy();
        return dropped.kind().equals("policy")
                ? policy
                : Units.count(dropped.shards().size()) + " shards of " + policy;
    }
}
