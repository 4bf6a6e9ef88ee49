package io.annealdb.data.write;

import io.annealdb.points.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What happens to one write, on whatever thread. Each event is decided under one lock, and its
 * effects follow once that is released: disk and network are touched there alone. Whatever is
 * thrown, the write ends, and its stamps are over.
 *
 * <pre>
 *   event ─▶ {@link #decide}, locked ─▶ {@link #then}: effects, not locked ─▶ further events
 * </pre>
 */
final class WriteEvents {
    private final Scheduler scheduler;
    private final HeldStamps stamps;
    private final BooleanSupplier ended;
    private final Consumer<Throwable> breakOff;
    private final List<Runnable> effects = new ArrayList<>(); // of the decision being made

    /**
     * @param ended whether nothing is left to happen after a decision; asked under the lock
     * @param breakOff to end the write when something was thrown; called without the lock
     */
    WriteEvents(
            Scheduler scheduler,
            HeldStamps stamps,
            BooleanSupplier ended,
            Consumer<Throwable> breakOff) {
        this.scheduler = scheduler;
        this.stamps = stamps;
        this.ended = ended;
        this.breakOff = breakOff;
    }

    void decide(Runnable decision) {
        guarded(() -> {
            List<Runnable> following;
            boolean last;
            synchronized (this) {
                decision.run();
                following = List.copyOf(effects);
                effects.clear();
                last = ended.getAsBoolean();
            }
            following.forEach(Runnable::run);
            if (last) {
                stamps.allOver();
            }
        });
    }

    /** For an effect that has to know how things stand by now. */
    synchronized <T> T locked(Supplier<T> question) {
        return question.get();
    }

    /** For decisions: this follows. */
    void then(Runnable effect) {
        effects.add(effect);
    }

    /**
     * For decisions: this follows, and waits for this node's disk. Writes that were answered
     * together do not wait for one another there.
     */
    void thenOnDisk(Runnable effect) {
        effects.add(() -> scheduler.beside(() -> guarded(effect)));
    }

    /** For decisions: this follows on another thread, since it may wait long. */
    void thenBeside(Runnable effect) {
        effects.add(() -> scheduler.execute(() -> guarded(effect)));
    }

    Scheduler.Task later(Duration delay, Runnable decision) {
        return scheduler.after(delay, () -> decide(decision));
    }

    private void guarded(Runnable event) {
        if (stamps.isOver()) {
            return;
        }
        try {
            event.run();
        } catch (RuntimeException | Error e) {
            try {
                breakOff.accept(e);
            } finally {
                stamps.allOver();
            }
        }
    }
}
