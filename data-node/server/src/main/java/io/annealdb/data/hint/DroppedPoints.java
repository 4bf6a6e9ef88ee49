package io.annealdb.data.hint;

import io.annealdb.data.hint.HintQueue.Batch;
import io.annealdb.data.hint.HintQueue.DamageListener;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DroppedInfo;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Points without a shard whose retention policy was dropped and can be brought back: once it is
 * back they are delivered, once it is gone for good they go too. Nothing settles above them
 * meanwhile (rules.md R1), or they could not be stored when they come. Any thread may use it.
 */
final class DroppedPoints implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DroppedPoints.class);
    private static final long UNBOUNDED = 0;

    /** Takes those whose policy is back. */
    interface Returned {
        void take(Hint hint) throws IOException, HintQueueFullException;
    }

    private final HintQueue queue;
    private final long batchBytes;

    /** By id, what could be brought back when all here were looked at; null: not looked yet. */
    private List<Long> looked;

    DroppedPoints(Directory directory, String folder, long segmentBytesMax, long batchBytes)
            throws IOException {
        this.queue =
                HintQueue.open(
                        directory, folder, UNBOUNDED, segmentBytesMax, DamageListener.ONLY_COPY);
        this.batchBytes = batchBytes;
    }

    /** On disk when this returns. */
    synchronized void keep(Hint hint) throws IOException {
        try {
            queue.append(hint);
            looked = null;
        } catch (HintQueueFullException e) {
            throw new IllegalStateException("an unbounded queue is full", e);
        }
    }

    /** As {@link HintQueue#leastHlc}. */
    OptionalLong leastHlc() {
        return queue.leastHlc();
    }

    /** Looks at all, if anything was dropped, brought back or given up since the last time. */
    synchronized void follow(ClusterImage image, Returned returned) {
        List<Long> now = image.dropped().stream().map(DroppedInfo::id).toList();
        if (queue.bytes() == 0 || now.equals(looked)) {
            return;
        }
        try {
            for (long left = queue.points(); left > 0; ) {
                Batch batch = queue.next(batchBytes, Long.MIN_VALUE);
                if (batch.isEmpty()) {
                    break; // the rest was damaged
                }
                for (Hint hint : batch.hints()) {
                    look(hint, image, returned);
                }
                queue.confirm(batch);
                left -= batch.points();
            }
            looked = now;
        } catch (IOException | HintQueueFullException e) {
            LOG.warn("points of what was dropped wait on: {}", e.toString());
        }
    }

    private void look(Hint hint, ClusterImage image, Returned returned)
            throws IOException, HintQueueFullException {
        boolean back =
                image.database(hint.databaseId())
                        .flatMap(database -> database.policy(hint.policy()))
                        .isPresent();
        if (back) {
            returned.take(hint);
        } else if (image.policySetAside(hint.databaseId(), hint.policy()).isPresent()) {
            queue.append(hint);
        } else {
            LOG.warn(
                    "{} points that were acknowledged at consistency any before their shard existed"
                            + " are discarded: retention policy {} is gone for good, or came back"
                            + " under another name.",
                    hint.points(),
                    hint.policy());
        }
    }

    @Override
    public void close() throws IOException {
        queue.close();
    }
}
