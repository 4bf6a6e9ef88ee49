package io.annealdb.storage.shard;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Settling;
import java.io.IOException;
import java.util.Optional;

/** The settling of a shard that may be at rest: what {@link Rest} knows does not open it. */
final class HeldSettling implements Settling {
    private final HeldShard held;

    HeldSettling(HeldShard held) {
        this.held = held;
    }

    @Override
    public void fence(Fence fence) throws IOException {
        held.work(shard -> shard.settling().fence(fence));
    }

    @Override
    public void liftFence(String repairId) throws IOException {
        held.work(shard -> shard.settling().liftFence(repairId));
    }

    @Override
    public void liftUncertified(String repairId) throws IOException {
        held.work(shard -> shard.settling().liftUncertified(repairId));
    }

    @Override
    public Optional<Fence> fence() {
        return held.atRest()
                .map(Rest::fence)
                .orElseGet(() -> held.ask(shard -> shard.settling().fence()));
    }

    @Override
    public SettledCells settled() {
        return held.atRest()
                .map(Rest::settled)
                .orElseGet(() -> held.ask(shard -> shard.settling().settled()));
    }

    @Override
    public CellSet openCells(long hlc) {
        boolean none =
                held.atRest()
                        .filter(resting -> Long.compareUnsigned(resting.highest().hlc(), hlc) <= 0)
                        .isPresent();
        return none ? CellSet.NONE : held.ask(shard -> shard.settling().openCells(hlc));
    }

    @Override
    public CellSet cellsUpTo(long hlc) {
        return held.ask(shard -> shard.settling().cellsUpTo(hlc));
    }

    @Override
    public void rememberAnswer(String repairId, long hlc, CellSet leftOut, ShardRoot root)
            throws IOException {
        held.work(shard -> shard.settling().rememberAnswer(repairId, hlc, leftOut, root));
    }

    @Override
    public void makeDurable() throws IOException {
        if (held.isOpen()) {
            held.look(shard -> {
                shard.settling().makeDurable();
                return shard;
            });
        }
    }

    @Override
    public boolean adopt(long hlc, ShardRoot root, CellSet cells) throws IOException {
        boolean already =
                held.atRest()
                        .filter(resting -> resting.settled().reach(hlc, CellSet.ALL.minus(cells)))
                        .isPresent();
        if (held.isUnbegun() && !ShardRoot.EMPTY.matchesCertified(root)) {
            return already;
        }
        return already || held.use(shard -> shard.settling().adopt(hlc, root, cells));
    }

    @Override
    public void adopt(SettledCells others) throws IOException {
        held.work(shard -> shard.settling().adopt(others));
    }

    @Override
    public boolean hasAnsweredUpTo(SettledCells others, String repairId) {
        return held.ask(shard -> shard.settling().hasAnsweredUpTo(others, repairId));
    }

    @Override
    public void forget() throws IOException {
        held.work(shard -> shard.settling().forget());
    }
}
