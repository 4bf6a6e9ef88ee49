package io.annealdb.cli.command;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.context.CommandContext;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The way into the cluster for what works without meta nodes too: {@code --meta} or {@code --data}.
 */
final class ViewOptions extends OptionGroup {
    private final MetaOption meta;
    private final DataOption data;

    ViewOptions(CommandContext context) {
        meta = new MetaOption(context);
        data = new DataOption(context);
    }

    @Override
    void addTo(CommandSpec command) {
        meta.addTo(command);
        data.addTo(command);
    }

    ClusterConnection connect() {
        return data.connect(meta);
    }
}
