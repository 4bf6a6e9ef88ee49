package io.annealdb.storage.shard.state;

import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.ShardLog;
import java.io.IOException;
import java.util.List;

/**
 * What of a shard's rows is in the {@link Journal}: the first ones after each flush. Once these are
 * many, or come in large batches, the shard's own log takes the rest. Guarded by the shard's lock.
 */
public final class JournalShare {
    /** A batch of more rows is worth the shard's own log. */
    private static final int ROWS_MAX = 256;

    private final Journal journal;
    private final ShardId shard;
    private final long bytesMax;

    /** Changed under the lock; a writer looks at it before, as a guess. */
    private volatile long bytes;

    private long needs = Journal.NOTHING;
    private long flushingNeeds = Journal.NOTHING;
    private long flushedBelow;

    JournalShare(Journal journal, ShardId shard, long bytesMax) {
        this.journal = journal;
        this.shard = shard;
        this.bytesMax = bytesMax;
    }

    /** Whether a batch goes there; for any thread. */
    public boolean takes(Rows rows) {
        return bytes < bytesMax && rows.size() <= ROWS_MAX;
    }

    public ShardLog.Position append(byte[] rows) throws IOException {
        Journal.Appended appended = journal.append(shard, rows, needs);
        needs = appended.needs();
        bytes += rows.length;
        return appended.position();
    }

    /** The shard's own log has begun: it takes all until the next flush. */
    public void ownLogTakesOver() {
        bytes = Math.max(bytes, bytesMax);
    }

    /** Whether a flush is due for the journal's sake. */
    public boolean holdsUpJournal() {
        return journal.isHeldUpBy(Math.min(needs, flushingNeeds), bytesMax);
    }

    /** Rows that the journal had when it was opened. */
    public List<Journal.Found> found(long from) {
        return journal.found(shard, from);
    }

    /** What {@link #found} gave is in the cache. */
    void taken(long from) {
        needs = journal.taken(shard, from);
    }

    /** The cache steps back: its rows are those before this moment. */
    void stepBack() {
        flushingNeeds = needs;
        needs = Journal.NOTHING;
        flushedBelow = journal.place();
        bytes = 0;
    }

    /** Place in the journal of the first rows that are not in the cache that stepped back. */
    public long flushedBelow() {
        return flushedBelow;
    }

    /** The cache that stepped back is in files. */
    public void flushed() {
        journal.release(flushingNeeds);
        flushingNeeds = Journal.NOTHING;
    }

    /** The shard is dropped, with all that it has. */
    public void drop() {
        flushed();
        journal.release(needs);
        needs = Journal.NOTHING;
    }
}
