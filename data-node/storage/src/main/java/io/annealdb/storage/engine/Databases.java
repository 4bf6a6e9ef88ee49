package io.annealdb.storage.engine;

import com.google.common.util.concurrent.Striped;
import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.state.ShardServices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;

/** The databases that have shards in a folder, each opened when it is asked for. For any thread. */
final class Databases {
    /** What the shards of a database share, and are opened with. */
    record Database(DatabaseStore store, ShardServices services, HeldShard.Opener opener) {
        HeldShard held(ShardList.Entry entry) {
            return new HeldShard(entry.spec(), services, entry.health(), entry.trouble(), opener);
        }
    }

    interface Opener {
        Database open(String name) throws IOException;
    }

    private final Opener opener;
    private final Map<String, Database> databases = new ConcurrentHashMap<>();

    /** Held while one is opened or closed: a large series log takes seconds to read. */
    private final Striped<Lock> locks = Striped.lazyWeakLock(1 << 10);

    Databases(Opener opener) {
        this.opener = opener;
    }

    Database get(String name) throws IOException {
        Lock lock = locks.get(name);
        lock.lock();
        try {
            Database known = databases.get(name);
            if (known == null) {
                known = opener.open(name);
                databases.put(name, known);
            }
            return known;
        } finally {
            lock.unlock();
        }
    }

    /** Empty if it was not asked for since the start. */
    Optional<DatabaseStore> known(String name) {
        return Optional.ofNullable(databases.get(name)).map(Database::store);
    }

    private List<DatabaseStore> stores() {
        return databases.values().stream().map(Database::store).toList();
    }

    List<String> sweepsDue() {
        return databases.entrySet().stream()
                .filter(database -> database.getValue().store().sweep().isDue())
                .map(Map.Entry::getKey)
                .toList();
    }

    Map<String, Integer> seriesCounts() {
        Map<String, Integer> counts = new TreeMap<>();
        databases.forEach((name, database) -> counts.put(name, database.store().index().size()));
        return counts;
    }

    ShardScrub.Logs scrubSeries() throws IOException {
        List<ShardScrub.Logs> all = new ArrayList<>();
        FirstFailure failure = new FirstFailure();
        for (DatabaseStore store : stores()) {
            failure.of(() -> all.add(store.index().scrub()));
        }
        failure.rethrow();
        return all.stream().reduce(new ShardScrub.Logs(0, 0), ShardScrub.Logs::and);
    }

    /** The one whose series take most heap. */
    Optional<SeriesIndex> largestIndex() {
        return stores().stream()
                .map(DatabaseStore::index)
                .max(Comparator.comparingLong(SeriesIndex::heapBytes));
    }

    void close(String name) throws IOException {
        Lock lock = locks.get(name);
        lock.lock();
        try {
            Database known = databases.remove(name);
            if (known != null) {
                known.store().close();
            }
        } finally {
            lock.unlock();
        }
    }

    void close(FirstFailure failure) {
        for (DatabaseStore store : stores()) {
            failure.of(store::close);
        }
    }
}
