package io.annealdb.storage.shard;

import io.annealdb.storage.FileScrub;
import io.annealdb.storage.ShardScrub;
import java.io.IOException;
import java.util.Optional;

/** The scrub of a shard that may be at rest: one that has no folders is not opened for it. */
final class HeldScrub implements ShardScrub {
    private final HeldShard held;

    HeldScrub(HeldShard held) {
        this.held = held;
    }

    @Override
    public Optional<FileScrub> fileAfter(String name) {
        return held.ask(shard -> shard.scrub().fileAfter(name));
    }

    @Override
    public String lastFile() {
        return held.isUnbegun() ? "" : held.ask(shard -> shard.scrub().lastFile());
    }

    @Override
    public Logs logs() throws IOException {
        return held.isUnbegun() ? new Logs(0, 0) : held.use(shard -> shard.scrub().logs());
    }

    @Override
    public void checkPresence() throws IOException {
        held.checkPresence();
    }
}
