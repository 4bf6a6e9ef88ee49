package io.annealdb.storage.shard.state;

import com.google.common.base.Suppliers;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import io.annealdb.points.DeleteIndex;
import io.annealdb.points.Each;
import java.util.List;
import java.util.function.Supplier;

/** The index of some deletes, one for all shards that have just these. For any thread. */
final class SharedDeleteIndex {
    private static final Interner<SharedDeleteIndex> IN_USE = Interners.newWeakInterner();

    private final List<SharedDelete> deletes;
    private final Supplier<DeleteIndex> index;

    private SharedDeleteIndex(List<SharedDelete> deletes) {
        this.deletes = deletes;
        this.index =
                Suppliers.memoize(() -> new DeleteIndex(Each.map(deletes, SharedDelete::delete)));
    }

    /** Shared for as long as somebody refers to the result. */
    static SharedDeleteIndex of(List<SharedDelete> deletes) {
        return IN_USE.intern(new SharedDeleteIndex(List.copyOf(deletes)));
    }

    DeleteIndex index() {
        return index.get();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SharedDeleteIndex that && deletes.equals(that.deletes);
    }

    @Override
    public int hashCode() {
        return deletes.hashCode();
    }
}
