package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.CommandFailure;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code --data}: the way into the cluster while no meta node lives. */
final class DataOption extends OptionGroup {
    private final CommandContext context;

    private final OptionSpec data =
            AddressConverter.option("--data")
                    .description(
                            "Ask these data nodes (their gRPC port, 8088 by default)"
                                    + " and no meta node: for when none lives.")
                    .build();

    DataOption(CommandContext context) {
        this.context = context;
    }

    @Override
    void addTo(CommandSpec command) {
        command.addOption(data);
    }

    /** Through the data nodes if they are named, else through meta. */
    ClusterConnection connect(MetaOption meta) {
        List<HostPort> given = data.getValue();
        if (given == null) {
            return ClusterConnection.throughMetaOrAdvised(context, meta.caller(), meta.addresses());
        }
        if (meta.isGiven()) {
            throw CommandFailure.wrongUsage("give --meta or --data, not both.");
        }
        return ClusterConnection.throughData(meta.caller(), given);
    }
}
