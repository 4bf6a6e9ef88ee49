package io.annealdb.data.disk;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves a trace of a disk that stalls or fails, in the log and in metrics: status and {@code
 * /health} show it only while it lasts. One thread at a time may use it.
 */
public final class DiskMonitor {
    /** How often {@link #check} is to be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

    private final OwnDisk disk;
    private final InstantSource steady;
    private boolean troubled;
    private long sinceMillis;

    public DiskMonitor(OwnDisk disk, InstantSource steady, MetricRegistry metrics) {
        this.disk = disk;
        this.steady = steady;
        metrics.register("disk.stalled.seconds", (Gauge<Long>) () -> disk.stalledFor().toSeconds());
        metrics.register("disk.failing", (Gauge<Integer>) () -> disk.failure().isPresent() ? 1 : 0);
    }

    /** Logs where trouble has begun or ended since the last call. */
    public void check() {
        Duration stalled = disk.stalledFor();
        boolean wasTroubled = troubled;
        troubled = !stalled.isZero() || disk.failure().isPresent();
        if (troubled && !wasTroubled) {
            sinceMillis = steady.millis() - stalled.toMillis();
            LOG.warn("This node is in trouble: {}", disk.trouble());
        } else if (wasTroubled && !troubled) {
            LOG.info("The disk works again, after {} s.", (steady.millis() - sinceMillis) / 1_000);
        }
    }
}
