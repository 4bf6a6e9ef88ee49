package io.annealdb.data.repair;

import io.annealdb.points.Rows;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.PushSession.PushOutcome;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.util.Optional;

/** The end of a push: each chunk of rows is on this node's disk before the next is taken. */
final class RowIntake implements PushSession {
    private final Shard shard;
    private final Runnable admission;
    private final Optional<ResetGates.Gate> withoutJob;
    private final Throttle throttle;
    private long points;
    private long values;

    /**
     * @param admission throws once this push has no business here any more
     * @param withoutJob present if that cannot be known: rows may come when all of it is long
     *     forgotten
     * @param throttle what this node's writes leave of the disk
     */
    RowIntake(
            Shard shard,
            Runnable admission,
            Optional<ResetGates.Gate> withoutJob,
            Throttle throttle) {
        this.shard = shard;
        this.admission = admission;
        this.withoutJob = withoutJob;
        this.throttle = throttle;
    }

    @Override
    public void send(byte[] chunk) throws IOException {
        throttle.beforeSending(chunk.length);
        admission.run();
        Rows rows = RowsCodec.decode(chunk, 0, chunk.length);
        if (withoutJob.isEmpty()) {
            shard.store(rows);
        } else {
            withoutJob
                    .get()
                    .pass(() -> {
                        shard.storeUnsettled(rows);
                        return rows;
                    });
        }
        points += rows.size();
        values += rows.valueCount();
    }

    @Override
    public PushOutcome finish() {
        return new PushOutcome(points, values);
    }

    @Override
    public void close() {
        // what has arrived stays
    }
}
