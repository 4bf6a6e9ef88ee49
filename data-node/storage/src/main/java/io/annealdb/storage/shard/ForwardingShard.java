package io.annealdb.storage.shard;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.FileIntake;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.FreshOutcome;
import io.annealdb.storage.FreshWrite;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The calls that only an open shard can answer; they go to its {@link LocalShard}. */
abstract class ForwardingShard implements Shard {
    interface Use<T> {
        T of(LocalShard shard) throws IOException;
    }

    interface Work {
        void on(LocalShard shard) throws IOException;
    }

    /** Opens the shard if it rests, and keeps it from its rest for a while. */
    abstract <T> T use(Use<T> use) throws IOException;

    /** The same without a result. */
    abstract void work(Work work) throws IOException;

    /** What the node itself asks every shard now and then: no reason to keep files open. */
    abstract <T> T look(Use<T> use) throws IOException;

    @Override
    public void markIncomplete(String why) throws IOException {
        work(shard -> shard.markIncomplete(why));
    }

    @Override
    public boolean markWhole(int losses) throws IOException {
        return use(shard -> shard.markWhole(losses));
    }

    @Override
    public List<FreshOutcome> writeFresh(List<FreshWrite> fresh) throws IOException {
        return use(shard -> shard.writeFresh(fresh));
    }

    @Override
    public void store(Rows rows) throws IOException {
        work(shard -> shard.store(rows));
    }

    @Override
    public Rows storeUnsettled(Rows rows) throws IOException {
        return use(shard -> shard.storeUnsettled(rows));
    }

    @Override
    public LateOutcome storeLate(Rows rows) throws IOException {
        return use(shard -> shard.storeLate(rows));
    }

    @Override
    public FreshOutcome deleteFresh(Delete delete) throws IOException {
        return use(shard -> shard.deleteFresh(delete));
    }

    @Override
    public void store(Delete delete) throws IOException {
        work(shard -> shard.store(delete));
    }

    @Override
    public LateOutcome storeLate(Delete delete) throws IOException {
        return use(shard -> shard.storeLate(delete));
    }

    @Override
    public DigestGrid digest() throws IOException {
        return use(LocalShard::digest);
    }

    @Override
    public Optional<ShardRoot> rootAt(long hlc) throws IOException {
        return look(shard -> shard.rootAt(hlc));
    }

    @Override
    public void compactFully() throws IOException {
        work(LocalShard::compactFully);
    }

    @Override
    public Forgetting forgetting(int witnesses) throws IOException {
        return use(shard -> shard.forgetting(witnesses));
    }

    @Override
    public PinnedFiles pinFiles() throws IOException {
        return use(LocalShard::pinFiles);
    }

    @Override
    public FileIntake receiveFiles() throws IOException {
        return use(LocalShard::receiveFiles);
    }
}
