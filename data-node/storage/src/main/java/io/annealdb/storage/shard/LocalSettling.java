package io.annealdb.storage.shard;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Settling;
import io.annealdb.storage.shard.read.OpenCells;
import io.annealdb.storage.shard.read.ShardRoots;
import io.annealdb.storage.shard.state.SettlingKeeper;
import io.annealdb.storage.shard.state.SettlingState;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import io.annealdb.storage.shard.write.Upkeep;
import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The settling of one shard: its {@link SettlingState} kept by {@link SettlingKeeper}. */
final class LocalSettling implements Settling {
    private final ShardState shard;
    private final SettlingKeeper keeper;
    private final ShardRoots roots;
    private final Upkeep upkeep;

    LocalSettling(ShardState shard, ShardRoots roots, Upkeep upkeep) {
        this.shard = shard;
        this.keeper = shard.keeper();
        this.roots = roots;
        this.upkeep = upkeep;
    }

    private void change(UnaryOperator<SettlingState> change) throws IOException {
        if (!change.apply(keeper.state()).equals(keeper.state())) {
            shard.makeFoldersAlone();
            keeper.change(change);
        }
    }

    @Override
    public void fence(Fence fence) throws IOException {
        change(state -> state.fenced(fence));
        shard.underLock(() -> {}); // a write that looked before has now been taken
    }

    @Override
    public void liftFence(String repairId) throws IOException {
        change(state -> state.without(repairId).concluded(repairId));
    }

    @Override
    public void liftUncertified(String repairId) throws IOException {
        change(state -> state.without(repairId).unanswered(repairId));
    }

    @Override
    public Optional<Fence> fence() {
        return keeper.state().fence();
    }

    @Override
    public SettledCells settled() {
        return keeper.state().settled();
    }

    @Override
    public CellSet openCells(long hlc) {
        try (Snapshot snapshot = shard.snapshot()) {
            return OpenCells.of(snapshot, shard.spec().grid(), hlc);
        }
    }

    @Override
    public CellSet cellsUpTo(long hlc) {
        try (Snapshot snapshot = shard.snapshot()) {
            return OpenCells.withValuesUpTo(snapshot, shard.spec().grid(), hlc);
        }
    }

    @Override
    public void rememberAnswer(String repairId, long hlc, CellSet leftOut, ShardRoot root)
            throws IOException {
        makeDurable();
        SettlingState.Answer answer = new SettlingState.Answer(repairId, hlc, leftOut, root);
        change(state -> state.answered(answer));
    }

    @Override
    public boolean adopt(long hlc, ShardRoot root, CellSet open) throws IOException {
        shard.makeFoldersAlone();
        long losses = keeper.losses();
        SettlingState before = keeper.state();
        boolean holds =
                before.settled().reach(hlc, CellSet.ALL.minus(open))
                        || before.hasAnswered(hlc, root, open)
                        || roots.rootLeavingOut(open).matchesCertified(root);
        if (!holds) {
            return false;
        }
        makeDurable();
        boolean adopted = keeper.changeUnlessLost(losses, state -> state.adopted(hlc, open));
        if (adopted) {
            upkeep.look();
        }
        return adopted;
    }

    @Override
    public void makeDurable() throws IOException {
        if (shard.deleteLog().kept().size() > 0) {
            shard.forceDeletes();
        }
        if (!shard.fsyncRows()) {
            upkeep.checkpoint();
        }
    }

    @Override
    public void adopt(SettledCells others) throws IOException {
        change(state -> state.adopted(others));
        upkeep.look();
    }

    @Override
    public boolean hasAnsweredUpTo(SettledCells others, String repairId) {
        SettlingState state = keeper.state().unanswered(repairId);
        SettledCells answered = state.settled();
        for (SettlingState.Answer answer : state.answers()) {
            if (Long.compareUnsigned(answer.hlc(), others.highest()) <= 0) {
                answered = answered.adopt(answer.hlc(), answer.leftOut());
            }
        }
        return !answered.behind(others);
    }

    @Override
    public void forget() throws IOException {
        keeper.lost();
    }
}
