package io.annealdb.cli.dev;

import com.google.common.base.Throwables;
import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.connect.Login;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.data.node.DataNode;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts the planned nodes: new ones in an order in which data-i gets the number i, those that have
 * joined before beside meta.
 */
public final class DevCluster implements Closeable {
    /** Bounded, since a data node that has lost a file of its own may need meta to start. */
    private static final Duration HEAD_START = Duration.ofSeconds(3);

    private final DevPlan plan;
    private final DevNodes nodes;
    private final ClusterConnection connection;
    private final InstantSource clock;
    private final Readiness readiness;

    public DevCluster(CommandContext context, DevPlan plan, DevNodes nodes) {
        this.plan = plan;
        this.nodes = nodes;
        List<HostPort> metas =
                plan.metas().stream().map(meta -> HostPort.parse(meta.address())).toList();
        this.connection =
                ClusterConnection.throughMeta(
                        context,
                        new Caller(plan.certificates(), Login.unasked(context.environment())),
                        metas);
        this.clock = context.clock();
        this.readiness = new Readiness(connection, nodes, clock);
    }

    /**
     * Returns once every node serves.
     *
     * @throws IOException with a line for the operator, if one cannot start
     */
    public void start() throws IOException {
        List<FutureTask<Void>> known =
                plan.datas().stream()
                        .filter(DevNode::hasJoined)
                        .map(this::startBesideMeta)
                        .toList();
        if (!DataNode.hasCoresToSpare()) {
            awaitBriefly(known);
        }
        for (DevNode meta : plan.metas()) {
            nodes.start(meta);
        }
        readiness.awaitLeader(plan.metas());
        for (DevNode data : plan.datas()) {
            if (!data.hasJoined()) {
                nodes.start(data);
                // It must have its number before the next asks.
                readiness.awaitRegistered(data, plan.metas());
            }
        }
        for (FutureTask<Void> start : known) {
            ended(start);
        }
        for (DevNode data : plan.datas()) {
            readiness.awaitServing(data, plan.metas());
        }
    }

    /** A node that knows its cluster serves from its last image while meta starts. */
    private FutureTask<Void> startBesideMeta(DevNode data) {
        FutureTask<Void> start =
                new FutureTask<>(() -> {
                    nodes.start(data);
                    return null;
                });
        new Thread(start, data.name() + "-start").start();
        return start;
    }

    /** A failure is left to {@link #ended}. */
    private void awaitBriefly(List<FutureTask<Void>> starts) throws IOException {
        long endMillis = clock.millis() + HEAD_START.toMillis();
        try {
            for (FutureTask<Void> start : starts) {
                start.get(endMillis - clock.millis(), TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException | TimeoutException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while nodes were starting", e);
        }
    }

    private static void ended(FutureTask<Void> start) throws IOException {
        try {
            start.get();
        } catch (ExecutionException e) {
            Throwables.throwIfInstanceOf(e.getCause(), IOException.class);
            Throwables.throwIfUnchecked(e.getCause());
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while nodes were starting", e);
        }
    }

    /** Starts a data node again, perhaps with other settings, and waits until it serves. */
    public void start(DevNode data) throws IOException {
        nodes.start(data);
        readiness.awaitServing(data, plan.metas());
    }

    public ClusterConnection connection() {
        return connection;
    }

    @Override
    public void close() throws IOException {
        connection.close();
        nodes.close();
    }
}
