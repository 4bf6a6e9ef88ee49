package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Optional;
import java.util.function.Function;

/** What a shard tells others of its content, to be compared; the last root is remembered. */
public final class ShardRoots {
    /** The sums of fewer cached rows are not worth the heap that they take. */
    private static final long SUMMED_ANEW = 4_096;

    private final ShardState shard;
    private final ShardDigest digest;
    private volatile Optional<KnownRoot> knownRoot = Optional.empty();

    public ShardRoots(ShardState shard, ShardDigest digest) {
        this.shard = shard;
        this.digest = digest;
    }

    public DigestGrid digest() {
        shard.watch().setAside();
        return digest.now().grid();
    }

    /**
     * @param viewOf takes over a snapshot
     */
    public SummedView summed(Function<Snapshot, ShardView> viewOf) {
        shard.watch().setAside();
        SummedView summed = digest.summed(viewOf);
        forgetIfSmall();
        return summed;
    }

    public ShardRoot root(SettledCells others) {
        shard.watch().setAside();
        RootParts now = parts();
        SettledCells settled = now.settled().max(others);
        Optional<ShardRoot> known = knownRoot.flatMap(last -> last.of(now));
        if (known.isPresent() && settled == now.settled()) {
            return known.get();
        }
        ShardRoot root = digest.root(settled);
        if (settled == now.settled() && now.areSame(parts())) {
            knownRoot = Optional.of(new KnownRoot(now, root));
        }
        forgetIfSmall();
        return root;
    }

    private void forgetIfSmall() {
        if (shard.files().files().isEmpty() && shard.rowCount() < SUMMED_ANEW) {
            digest.forget();
        }
    }

    public ShardRoot rootLeavingOut(CellSet leftOut) {
        shard.watch().setAside();
        return digest.now().rootLeavingOut(leftOut, shard.keeper().state().settled());
    }

    public Optional<ShardRoot> rootAt(long hlc) {
        shard.watch().setAside();
        return digest.rootAt(hlc, shard.keeper().state().settled());
    }

    /** The root, if it was asked for since the shard changed last. */
    public Optional<ShardRoot> known() {
        return knownRoot.flatMap(last -> last.of(parts()));
    }

    private record KnownRoot(RootParts parts, ShardRoot root) {
        Optional<ShardRoot> of(RootParts now) {
            return parts.areSame(now) ? Optional.of(root) : Optional.empty();
        }
    }

    private RootParts parts() {
        shard.lock().lock();
        try {
            return new RootParts(
                    shard.active().mark(),
                    shard.keeper().state().settled(),
                    shard.active(),
                    shard.flushing(),
                    shard.files().files(),
                    shard.deleteLog().kept());
        } finally {
            shard.lock().unlock();
        }
    }
}
