package io.annealdb.cli.report;

import io.annealdb.cli.terminal.Style;
import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Table.Cell;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.cli.terminal.Units;
import io.annealdb.data.report.Advice;
import io.annealdb.data.report.NodeReport;
import java.util.ArrayList;
import java.util.List;

/** Nodes, for people. */
public final class NodesTable {
    private NodesTable() {}

    public static void print(NodesReport report, Terminal terminal) {
        print(report, true, terminal);
    }

    /** For where another table says what is wrong. */
    static void printWithoutTrouble(NodesReport report, Terminal terminal) {
        print(report, false, terminal);
    }

    private static void print(NodesReport report, boolean withTrouble, Terminal terminal) {
        Table table =
                new Table()
                        .words("NODE")
                        .numbers("ID")
                        .words("STATE")
                        .words("HTTP")
                        .words("GRPC")
                        .words("ZONE")
                        .words("VERSION")
                        .numbers("HINTS")
                        .numbers("DEBTS")
                        .words("BEHIND")
                        .words(withTrouble ? "TROUBLE" : "");
        for (NodeReport node : report.nodes()) {
            boolean data = node.id() != null;
            table.row(
                    node.name(),
                    data ? node.id() : "",
                    StatusTable.state(node.state()),
                    data ? node.http() : "",
                    node.rpc(),
                    node.zone(),
                    node.version() == null ? "" : node.version(),
                    data ? Units.bytes(node.hintBytes()) : "",
                    data ? node.debts() : "",
                    node.behind() == null ? "" : String.join(", ", node.behind()),
                    new Cell(withTrouble ? trouble(node) : "", Style.BAD));
        }
        table.print(terminal);
    }

    private static String trouble(NodeReport node) {
        List<String> troubles = new ArrayList<>();
        if (node.trouble() != null) {
            troubles.add(Advice.parse(node.trouble()).text());
        }
        if (node.copiesToRepair() != null) {
            troubles.add("lost or damaged copies: " + node.copiesToRepair());
        }
        return String.join("; ", troubles);
    }
}
