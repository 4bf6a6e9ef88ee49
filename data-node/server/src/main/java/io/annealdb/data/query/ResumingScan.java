package io.annealdb.data.query;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.query.OpenScan;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A scan that outlives the owner it reads from. Every owner delivers series by series in order of
 * their keys, each in order of time: so the point delivered last says what the next owner's stream
 * must leave out, and no row comes twice or is passed over.
 */
final class ResumingScan implements OpenScan {
    private final FailoverShardSource source;
    private final ShardId shard;
    private final ShardContent.Scan scan;
    private ColumnStream stream;
    private Begun begun; // null if nobody has begun it before it is read
    private NodeId owner;
    private SeriesColumns next;
    private boolean ended;
    private boolean abandoned;

    /** The last point delivered; null before the first. */
    private SeriesKey lastSeries;

    private long lastTime;

    ResumingScan(FailoverShardSource source, ShardId shard, ShardContent.Scan scan) {
        this.source = source;
        this.shard = shard;
        this.scan = scan;
    }

    @Override
    public boolean hasNext() {
        if (abandoned) {
            throw new IllegalStateException("the scan of shard " + shard + " was abandoned");
        }
        while (next == null && !ended) {
            if (stream == null && !open()) {
                ended = true;
            } else {
                advance();
            }
        }
        return next != null;
    }

    /** Has a whole copy begin, beside whoever reads others first. */
    void begin(Peer copy, OwnerCalls.Scope scope, Executor helpers) {
        Optional<Peer.SentScan> sent = copy.send(shard, scan);
        if (sent.isPresent()) {
            begun = new BegunThere(copy, sent.get());
        } else {
            BegunByHelper here = new BegunByHelper(copy, scope);
            begun = here;
            helpers.execute(here);
        }
    }

    /** The begin at one copy. */
    private interface Begun {
        ShardReads copy();

        ColumnStream get();

        void giveUp();
    }

    /** The copy was asked already. */
    private record BegunThere(ShardReads copy, Peer.SentScan sent) implements Begun {
        @Override
        public ColumnStream get() {
            try (sent) {
                return sent.rows();
            }
        }

        @Override
        public void giveUp() {
            sent.close();
        }
    }

    /** Made by a helper or the reader, whoever comes first. */
    private final class BegunByHelper implements Begun, Runnable {
        private final ShardReads copy;
        private final OwnerCalls.Scope scope;
        private final AtomicBoolean taken = new AtomicBoolean();
        private final CompletableFuture<ColumnStream> rows = new CompletableFuture<>();

        BegunByHelper(ShardReads copy, OwnerCalls.Scope scope) {
            this.scope = scope;
            this.copy = copy;
        }

        @Override
        public void run() {
            if (taken.compareAndSet(false, true)) {
                try {
                    rows.complete(scope.call(() -> copy.scan(shard, scan, false)));
                } catch (RuntimeException e) {
                    rows.completeExceptionally(e);
                }
            }
        }

        @Override
        public ShardReads copy() {
            return copy;
        }

        @Override
        public ColumnStream get() {
            run();
            try {
                return rows.join();
            } catch (CompletionException e) {
                throw (RuntimeException) e.getCause();
            }
        }

        @Override
        public void giveUp() {
            taken.set(true);
            rows.thenAccept(ColumnStream::close);
        }
    }

    private ColumnStream open(ShardReads copy, boolean asItIs) {
        Begun first = begun;
        begun = null;
        if (first != null && first.copy() == copy && !asItIs) {
            return first.get();
        }
        if (first != null) {
            first.giveUp();
        }
        return copy.scan(shard, scan, asItIs);
    }

    /** False if no owner is left; that is noted then. */
    private boolean open() {
        stream = source.read(this::open, () -> null);
        owner = source.owner();
        if (stream != null) {
            stream.setCheckpoint(source::checkCancelled);
        }
        return stream != null;
    }

    private void advance() {
        try {
            if (stream.hasNext()) {
                next = undelivered(stream.next());
            } else {
                close();
            }
        } catch (RuntimeException failure) {
            closeStream();
            if (!FailoverShardSource.isOwnersFailure(failure)) {
                throw failure;
            }
            source.giveUpOn(owner, failure);
        }
    }

    @Override
    public SeriesColumns next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the scan of shard " + shard + " is at its end");
        }
        SeriesColumns run = next;
        next = null;
        lastSeries = run.series();
        lastTime = run.times()[run.size() - 1];
        return run;
    }

    /** What of a run comes after the last point delivered; null if nothing. */
    private SeriesColumns undelivered(SeriesColumns run) {
        if (run.size() == 0) {
            return null;
        }
        if (lastSeries == null) {
            return run;
        }
        int bySeries = run.series().compareTo(lastSeries);
        if (bySeries != 0) {
            return bySeries < 0 ? null : run;
        }
        int from = 0;
        while (from < run.size() && !isAfter(run.times()[from])) {
            from++;
        }
        if (from == 0) {
            return run;
        }
        return from == run.size() ? null : tail(run, from);
    }

    private boolean isAfter(long time) {
        return scan.ascending() ? time > lastTime : time < lastTime;
    }

    private static SeriesColumns tail(SeriesColumns run, int from) {
        int to = run.size();
        SeriesColumns.Column[] columns = new SeriesColumns.Column[run.columns().length];
        for (int i = 0; i < columns.length; i++) {
            SeriesColumns.Column column = run.columns()[i];
            columns[i] =
                    column == null || column.type() == null
                            ? column
                            : new SeriesColumns.Column(
                                    column.type(),
                                    Arrays.copyOfRange(column.bits(), from, to),
                                    column.present() == null
                                            ? null
                                            : Arrays.copyOfRange(column.present(), from, to),
                                    column.texts());
        }
        return new SeriesColumns(run.series(), Arrays.copyOfRange(run.times(), from, to), columns);
    }

    @Override
    public void abandon() {
        abandoned = !ended;
        close();
    }

    void close() {
        ended = true;
        if (begun != null) {
            begun.giveUp();
            begun = null;
        }
        closeStream();
        source.closed(this);
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
