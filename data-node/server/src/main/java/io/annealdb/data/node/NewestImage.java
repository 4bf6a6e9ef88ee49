package io.annealdb.data.node;

import io.annealdb.image.ClusterImage;
import io.annealdb.points.time.Scheduler;
import java.util.function.Consumer;

/**
 * Passes images on to a listener that may block, in order and on one thread at a time. Of those
 * that come while it works it gets the newest alone. Any thread may use it.
 */
final class NewestImage implements Consumer<ClusterImage> {
    private final Scheduler scheduler;
    private final Consumer<ClusterImage> listener;
    private ClusterImage waiting; // null if there is none
    private boolean running;

    NewestImage(Scheduler scheduler, Consumer<ClusterImage> listener) {
        this.scheduler = scheduler;
        this.listener = listener;
    }

    @Override
    public synchronized void accept(ClusterImage image) {
        waiting = image;
        start();
    }

    private void start() {
        if (!running && waiting != null) {
            scheduler.execute(this::pass);
            running = true;
        }
    }

    private void pass() {
        try {
            listener.accept(take());
        } finally {
            ended();
        }
    }

    private synchronized ClusterImage take() {
        ClusterImage image = waiting;
        waiting = null;
        return image;
    }

    private synchronized void ended() {
        running = false;
        start();
    }
}
