package io.annealdb.data.repair;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.StampSums;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.SummedView;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A shard of the engine as a comparison sees it. */
final class StorageReplica implements ShardReplica {
    private final Engine engine;
    private final Shard shard;

    StorageReplica(Engine engine, Shard shard) {
        this.engine = engine;
        this.shard = shard;
    }

    static ReplicaHealth health(ShardHealth health) {
        return switch (health) {
            case WHOLE -> ReplicaHealth.WHOLE;
            case MISSING -> ReplicaHealth.MISSING;
            case DAMAGED -> ReplicaHealth.DAMAGED;
        };
    }

    @Override
    public GridGeometry grid() {
        return shard.spec().grid();
    }

    @Override
    public ReplicaHealth health() {
        return health(shard.health());
    }

    @Override
    public ReplicaSnapshot snapshot() throws IOException {
        return new Snapshot(shard, shard.summedView());
    }

    /**
     * Also for the later shards of the database (rules.md D2), of which an emptied folder or a new
     * node knows nothing. In that order: a delete that is in the shard is not brought again.
     */
    @Override
    public void store(Delete delete) throws IOException {
        engine.keepForNewShards(shard.spec().database(), delete);
        shard.store(delete);
    }

    /** Roots and deletes are current; those of a hot shard may be ahead of its values and sums. */
    private static final class Snapshot implements ReplicaSnapshot {
        private final Shard shard;
        private final ShardView view;
        private final DigestGrid sums;

        Snapshot(Shard shard, SummedView summed) {
            this.shard = shard;
            this.view = summed.view();
            this.sums = summed.sums();
        }

        @Override
        public DigestGrid digest() {
            return sums;
        }

        @Override
        public SettledCells settled() {
            return shard.settling().settled();
        }

        @Override
        public ShardRoot root(SettledCells others) throws IOException {
            return shard.root(others);
        }

        @Override
        public List<Delete> deletes(SettledCells others) {
            return shard.deletesAbove(others);
        }

        @Override
        public SeriesSums seriesSums(int window, int bucket, SliceSet slices) {
            return view.seriesSums(window, bucket, slices);
        }

        @Override
        public List<CellDigest> sliceSums(int window, int bucket) {
            return view.sliceSums(window, bucket);
        }

        @Override
        public Optional<StampSums> stampSums(StampSums.Scope scope, Predicate<Stamp> marks) {
            return view.stampSums(scope, marks);
        }

        @Override
        public SeriesPass pass(SeriesPass.Scope scope) {
            return view.pass(scope);
        }

        @Override
        public Optional<SubcellSums> subcellSums(long windows) {
            return view.subcellSums(windows);
        }

        @Override
        public void narrow(SubcellSet subcells) {
            view.narrow(subcells);
        }

        @Override
        public Rows versions(
                SeriesKey series, long first, long last, int rowsMax, long textBytesMax) {
            return view.versions(series, first, last, rowsMax, textBytesMax);
        }

        @Override
        public CellDigest versionSum(SeriesKey series, long first, long last) {
            return view.versionSum(series, first, last);
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
