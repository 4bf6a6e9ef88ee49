package io.annealdb.cli.report;

import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Terminal;

/** What a rebalance would move, for people. */
public final class RebalanceTable {
    private RebalanceTable() {}

    /**
     * @param nothing what to say if it would move nothing
     */
    public static void print(RebalanceReport report, String nothing, Terminal terminal) {
        if (report.moves().isEmpty()) {
            terminal.print(nothing);
            return;
        }
        Table table = new Table().numbers("SHARD").words("DATABASE").words("FROM").words("TO");
        for (RebalanceReport.Move move : report.moves()) {
            table.row(
                    move.shard(),
                    move.database(),
                    move.from() == null ? "one copy more" : move.from(),
                    move.to() == null ? "one copy fewer" : move.to());
        }
        table.print(terminal);
    }
}
