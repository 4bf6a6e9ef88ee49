package io.annealdb.data.repair;

import com.google.common.collect.MapMaker;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.points.ShardId;
import java.io.IOException;
import java.util.Map;

/**
 * Keeps what an exchange without a job brings out of a copy that is being reset. The reset would
 * settle it without having compared it, and it may have been deleted and purged at the other
 * owners. Any thread may use it.
 */
final class ResetGates {
    /** Each is kept while some work on its shard holds it. */
    private final Map<ShardId, Gate> gates = new MapMaker().weakValues().makeMap();

    Gate of(ShardId shard) {
        return gates.computeIfAbsent(shard, Gate::new);
    }

    interface Store<T> {
        T run() throws IOException;
    }

    static final class Gate {
        private final ShardId shard;
        private int resets;

        private Gate(ShardId shard) {
            this.shard = shard;
        }

        /** Waits for a store that is under way. */
        synchronized void beginReset() {
            resets++;
        }

        synchronized void endReset() {
            resets--;
        }

        /**
         * @throws RefusedException while the copy is being reset
         */
        synchronized <T> T pass(Store<T> store) throws IOException {
            if (resets > 0) {
                throw new RefusedException("shard " + shard + " is being reset by a repair job");
            }
            return store.run();
        }
    }
}
