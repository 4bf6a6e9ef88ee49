package io.annealdb.cli.command;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.context.ExitCode;
import io.annealdb.cli.node.NameCache;
import io.annealdb.cli.node.NodeStarter;
import io.annealdb.data.node.DataNodeConfig;
import io.annealdb.data.node.DataNodeKeys;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "data", description = "Runs a data node until SIGTERM.")
final class DataNodeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private NodeRun run;

    DataNodeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        NameCache.shorten();
        DataNodeConfig config = run.config(DataNodeKeys.ALL).as(DataNodeConfig::of);
        run.untilStopped(
                context, config.node().name(), ended -> new NodeStarter(context).startData(config));
        return ExitCode.DONE;
    }
}
