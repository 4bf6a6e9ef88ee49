package io.annealdb.meta.leader;

import io.annealdb.image.ClusterImage;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.meta.members.MetaPeers;
import io.annealdb.meta.members.SilentPeers;
import io.annealdb.points.Stamp;
import io.annealdb.points.time.MajorityTime;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.PeerReply;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What time it is where data may be lost by a mistake: the latest that the clocks of a majority of
 * all nodes have reached. Data nodes say theirs with their heartbeats, the other meta nodes are
 * asked. Whoever has not answered lately agrees to nothing.
 *
 * <p>Should most clocks jump at once, what is dropped by them can be brought back; what cannot goes
 * by the {@link #steady} time.
 */
public final class AgreedTime implements Closeable {
    private static final Duration ASK_EVERY = Duration.ofSeconds(3);

    private static final long SET_BACK_MILLIS = Duration.ofMinutes(5).toMillis();

    /** A jump that is set right within five minutes ends nothing. */
    private static final int SAMPLES = 100;

    /** What each of the other meta nodes has said. */
    private record Answers(Map<String, Long> clocks, long atMillis) {}

    private final Supplier<ClusterImage> image;
    private final LivenessTable liveness;
    private final MetaPeers peers;
    private final InstantSource clock;
    private final Duration dropGrace;
    private final Scheduler.Task asking;
    private final Deque<Long> samples = new ArrayDeque<>(); // under this object's lock
    private volatile Answers answers = new Answers(Map.of(), 0);
    private final SilentPeers silent = new SilentPeers();

    /**
     * @param peers the other meta nodes
     * @param dropGrace so long what is dropped can be brought back
     */
    public AgreedTime(
            Supplier<ClusterImage> image,
            LivenessTable liveness,
            MetaPeers peers,
            Duration dropGrace,
            InstantSource clock,
            Scheduler scheduler) {
        this.image = image;
        this.liveness = liveness;
        this.peers = peers;
        this.dropGrace = dropGrace;
        this.clock = clock;
        asking = scheduler.every(ASK_EVERY, this::ask);
    }

    private void ask() {
        if (!peers.names().isEmpty()) {
            received(peers.ask());
        }
        sample(now());
    }

    private synchronized void sample(OptionalLong now) {
        if (now.isEmpty()) {
            samples.clear();
            return;
        }
        samples.add(now.getAsLong());
        if (samples.size() > SAMPLES) {
            samples.remove();
        }
    }

    /** A meta node of a release that sends no time says 0. */
    void received(Map<String, PeerReply> replies) {
        Map<String, Long> clocks = new HashMap<>();
        replies.forEach((name, reply) -> {
            if (reply.getNow() > 0) {
                clocks.put(name, reply.getNow());
            }
        });
        answers = new Answers(clocks, clock.millis());
        silent.asked(peers.names(), replies.keySet());
    }

    /** How many of the other meta nodes do not answer. */
    public int away() {
        return silent.count();
    }

    /** Millis since 1970; empty while no majority answered, or most clocks are set back. */
    public OptionalLong now() {
        ClusterImage known = image.get();
        long own = clock.millis();
        List<Long> clocks = new ArrayList<>(liveness.wallClocks(known));
        clocks.add(own);
        Answers last = answers;
        Set<String> others = peers.names(); // who has left since does not count
        if (Math.abs(own - last.atMillis()) < LivenessTable.DEAD_AFTER.toMillis()) {
            others.stream().map(last.clocks()::get).filter(Objects::nonNull).forEach(clocks::add);
        }
        OptionalLong agreed = MajorityTime.of(clocks, known.dataNodes().size() + others.size() + 1);
        return agreed.isPresent() && isSetBack(agreed.getAsLong(), known)
                ? OptionalLong.empty()
                : agreed;
    }

    /**
     * Whether data nodes have closed stamps of a later time: these never go back with a clock. What
     * is dropped meanwhile is dated once the clocks are right, or it would be given up too early.
     */
    private boolean isSetBack(long now, ClusterImage known) {
        return now < new Stamp(liveness.closed().most(known), 0, 0).millis() - SET_BACK_MILLIS;
    }

    /** The least that it has been for five minutes; empty until it was known for so long. */
    public synchronized OptionalLong steady() {
        return samples.size() < SAMPLES
                ? OptionalLong.empty()
                : samples.stream().mapToLong(Long::longValue).min();
    }

    /** Says in a command what all meta nodes are to decide it by. */
    public MetaCommand.Builder stamp(MetaCommand.Builder command) {
        OptionalLong now = now();
        if (now.isPresent()) {
            command.setAgreed(now.getAsLong());
        } else {
            command.clearAgreed();
        }
        return command.setDropGrace(dropGrace.toMillis());
    }

    @Override
    public void close() {
        asking.cancel();
    }
}
