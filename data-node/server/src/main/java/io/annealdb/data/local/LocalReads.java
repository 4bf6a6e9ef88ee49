package io.annealdb.data.local;

import com.google.common.collect.Iterables;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.MissingCopyException;
import io.annealdb.data.peer.NotOwnerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.time.Scheduler;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.Question;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads of this node's own copies; a copy that may miss points refuses, unless it is read as it is.
 */
public final class LocalReads implements ShardReads {
    /** In the refusal of a copy that will soon be current; commands know it by these words. */
    public static final String HINTS_WAIT = "hints may wait for it";

    private static final long OUTDATED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    /** May refuse a read of a whole copy, so that another owner is asked. */
    @FunctionalInterface
    public interface Check {
        Check NONE = (copy, shard) -> {};

        /**
         * @throws RefusedException if it does
         */
        void beforeRead(Shard copy, ShardInfo shard);
    }

    private final OpenScans scans = new OpenScans();
    private final ScanAhead.Room ahead = new ScanAhead.Room(Runtime.getRuntime().maxMemory() / 16);
    private final ShardPlaces places = new ShardPlaces();
    private final Scheduler helpers;
    private final int cores;
    private final SpareCores spare;
    private final NodeId self;
    private final ClusterView cluster;
    private final OwnedShards shards;
    private final Function<ShardId, List<NodeId>> behind;
    private final Function<Shard, Optional<ShardCertificate>> missed;
    private final Check check;

    /**
     * @param behind the nodes that may hold hints for a copy of this node (rules.md O3)
     * @param missed the certificate that a copy is behind: it may stand on an old disk
     * @param helpers take parts of large aggregates, beside the thread that wants them
     * @param cores how many threads one aggregate may use
     */
    public LocalReads(
            NodeId self,
            ClusterView cluster,
            OwnedShards shards,
            Function<ShardId, List<NodeId>> behind,
            Function<Shard, Optional<ShardCertificate>> missed,
            Check check,
            Scheduler helpers,
            int cores) {
        this.helpers = helpers;
        this.cores = cores;
        this.spare = new SpareCores(helpers::execute, cores);
        this.self = self;
        this.cluster = cluster;
        this.shards = shards;
        this.behind = behind;
        this.missed = missed;
        this.check = check;
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        return RenewableScan.begin(view(shard, asItIs), scan, new Copy(shard, asItIs), scans);
    }

    /**
     * Keeps what scans hold of flushed caches within its bound; call it periodically.
     *
     * @return how many scans have to go on in a new view for that
     */
    public int boundOutdatedScans() {
        return scans.releaseAbove(OUTDATED_BYTES_MAX);
    }

    /** The same for a heap that is nearly full: they may hold nothing of these. */
    public int releaseOutdatedScans() {
        return scans.releaseAbove(0);
    }

    @Override
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        spare.answerBegins();
        try (ShardView view = view(shard, asItIs)) {
            view.setCheckpoint(() -> holding.accept(0));
            return question.answer(view, new Question.Means(spare, cores, holding));
        } catch (DamagedException e) {
            throw damaged(shard, e);
        } finally {
            spare.answerEnds();
        }
    }

    @Override
    public <A> Optional<Union<A>> askMerged(
            List<ShardId> ids, NameQuestion<A> question, Runnable progress) {
        List<ShardId> whole = Each.filter(ids, this::isWhole);
        if (whole.size() < 2) {
            return Optional.empty();
        }
        try {
            A answer = question.answer(shards.names(whole, progress));
            // Opening a shard may have shown that it is not whole.
            return Iterables.all(whole, this::isWhole)
                    ? Optional.of(new Union<>(whole, answer))
                    : Optional.empty();
        } catch (IOException | UncheckedIOException | DamagedException e) {
            return Optional.empty(); // asked alone, the shard that fails says why
        }
    }

    private boolean isWhole(ShardId id) {
        try {
            return read(id, Needed.CURRENT, shard -> true);
        } catch (RefusedException e) {
            return false;
        }
    }

    private RefusedException damaged(ShardId shard, DamagedException e) {
        return new RefusedException(
                "shard " + shard + " on node " + self + " is damaged: " + e.getMessage());
    }

    /** The files of a copy that is whole, pinned. */
    public PinnedFiles files(ShardId shard) {
        return read(shard, Needed.CURRENT, Shard::pinFiles);
    }

    /** The root of a copy that is whole. */
    public ShardRoot rootOfWhole(ShardId shard) {
        return read(shard, Needed.CURRENT, Shard::root);
    }

    private ShardView view(ShardId id, boolean asItIs) {
        return read(id, asItIs ? Needed.ANY : Needed.CURRENT, Shard::view);
    }

    private interface Opened<T> {
        T of(Shard shard) throws IOException;
    }

    /** Which copy will do. */
    private enum Needed {
        ANY,
        WHOLE,
        /** Whole, and no hints may wait for it. */
        CURRENT
    }

    private <T> T read(ShardId id, Needed needed, Opened<T> opened) {
        boolean asItIs = needed == Needed.ANY;
        ClusterImage image = imageWith(id);
        Optional<ShardPlace> place = places.of(image, id);
        Optional<Owner> owner = place.flatMap(known -> known.shard().owner(self));
        if (!asItIs && owner.isPresent() && owner.get().state() == OwnerState.LEAVING) {
            image = confirmed(id);
            place = image.shard(id);
            owner = place.flatMap(known -> known.shard().owner(self));
        }
        if (owner.isEmpty()) {
            throw new NotOwnerException(self, id);
        }
        if (needed == Needed.CURRENT && shards.isPending(id)) {
            checkNoHints(id); // a refusal need not wait for the replay of a log
        }
        try {
            Shard shard = shards.open(image, place.get());
            if (asItIs) {
                return opened.of(shard);
            }
            check.beforeRead(shard, place.get().shard());
            checkWhole(shard, owner.get());
            if (needed == Needed.CURRENT) {
                checkNoHints(id);
            }
            return ifStillWhole(shard, opened.of(shard));
        } catch (DamagedException e) {
            throw damaged(id, e);
        } catch (IOException e) {
            throw new RefusedException("shard " + id + " on node " + self + ": " + e);
        }
    }

    /** A coordinator may receive a new shard group a moment before its owners do. */
    private ClusterImage imageWith(ShardId id) {
        ClusterImage known = cluster.image();
        try {
            return id.value() < known.next().shard() || cluster.metaIsAway()
                    ? known
                    : cluster.linearizable();
        } catch (MetaUnavailableException e) {
            return cluster.image();
        }
    }

    /** A shard at rest is opened by its first read, which may find that something is gone. */
    private <T> T ifStillWhole(Shard shard, T read) throws IOException {
        if (shard.health() == ShardHealth.WHOLE) {
            return read;
        }
        if (read instanceof Closeable pins) {
            pins.close();
        }
        throw notWhole(shard, shard.trouble());
    }

    private RefusedException notWhole(Shard shard, String trouble) {
        String why =
                "shard " + shard.spec().id() + " on node " + self + " is not whole: " + trouble;
        return shard.health() == ShardHealth.MISSING
                ? new MissingCopyException(why)
                : new RefusedException(why);
    }

    /**
     * Writes pass a copy by from the moment in which it is none any more. No owner goes without
     * having been notified, so a leaving owner asks meta before it answers.
     */
    private ClusterImage confirmed(ShardId id) {
        try {
            return cluster.linearizable();
        } catch (MetaUnavailableException e) {
            throw new RefusedException(
                    "shard "
                            + id
                            + " leaves node "
                            + self
                            + ", and whether it is gone cannot be asked: "
                            + e.getMessage());
        }
    }

    private void checkWhole(Shard shard, Owner owner) {
        ShardId id = shard.spec().id();
        if (owner.state() == OwnerState.FILLING) {
            throw new RefusedException("shard " + id + " on node " + self + " is being filled");
        }
        String trouble = trouble(shard);
        if (!trouble.isEmpty()) {
            throw notWhole(shard, trouble);
        }
    }

    private void checkNoHints(ShardId id) {
        List<NodeId> holders = behind.apply(id);
        if (!holders.isEmpty()) {
            throw new RefusedException(
                    "node " + self + " is behind: " + HINTS_WAIT + " on node " + holders.get(0));
        }
    }

    /** Why this node's copy of a shard is not whole; empty if it is, or if the node has none. */
    public String trouble(ShardId id) {
        ClusterImage image = cluster.image();
        Optional<ShardPlace> place = image.shard(id);
        if (place.isEmpty() || place.get().shard().owner(self).isEmpty()) {
            return "";
        }
        try {
            return trouble(shards.open(image, place.get()));
        } catch (IOException | DamagedException | RefusedException e) {
            return e.getMessage();
        }
    }

    private String trouble(Shard shard) {
        if (shard.health() != ShardHealth.WHOLE) {
            return shard.trouble();
        }
        return missed.apply(shard)
                .map(certificate ->
                        "it is behind the certificate of repair "
                                + certificate.repairId()
                                + "; the next repair resets it")
                .orElse("");
    }

    private final class Copy implements RenewableScan.Source {
        private final ShardId shard;
        private final boolean asItIs;

        Copy(ShardId shard, boolean asItIs) {
            this.shard = shard;
            this.asItIs = asItIs;
        }

        /** Hints that have come up since the scan began are of writes that it need not show. */
        @Override
        public ShardView view() {
            return read(shard, asItIs ? Needed.ANY : Needed.WHOLE, Shard::view);
        }

        @Override
        public int partsMax() {
            return cores > 1 ? Integer.MAX_VALUE : 1;
        }

        @Override
        public ScanAhead rows(List<ShardContent.Part> parts, boolean search) {
            return new ScanAhead(parts, search, cores, helpers::execute, ahead);
        }

        @Override
        public RuntimeException damaged(DamagedException cause) {
            return LocalReads.this.damaged(shard, cause);
        }
    }
}
