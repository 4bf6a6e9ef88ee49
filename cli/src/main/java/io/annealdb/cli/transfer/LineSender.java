package io.annealdb.cli.transfer;

import com.google.common.util.concurrent.RateLimiter;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.cli.context.HeapAdvice;
import io.annealdb.points.Rows;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.points.line.LineWriter;
import io.annealdb.transfer.lines.PointSink;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Writes points through the data nodes in turn, over several connections. A batch that no node can
 * take at the moment is sent again, as any client does; the same batch twice is as once. At most
 * two batches a connection wait in memory. For one thread.
 */
final class LineSender implements PointSink, Closeable {
    private static final int NO_CONTENT = 204;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    private static final long PAUSE_MILLIS_MAX = 5_000;

    /** So long a cluster may take no batch at all before the import gives up. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** Refusals that are told in full. */
    private static final int REFUSALS_MAX = 10;

    private static final int BATCH_BYTES = 1 << 20;

    /**
     * What is written at once.
     *
     * @param number in the order of all batches
     * @param rows null if there are lines instead
     */
    private record Batch(long number, String database, String policy, byte[] lines, Rows rows) {}

    private final InfluxHttp http;
    private final HttpNodes nodes;
    private final RateLimiter rate;
    private final BlockingQueue<Batch> waiting;
    private final List<Thread> threads = new ArrayList<>();
    private final LineBuffer gathered = new LineBuffer(BATCH_BYTES);
    private Rows.Builder gatheredRows = Rows.builder();
    private String gatheredFor = "";
    private String gatheredIn = "";
    private final OpenBatches open = new OpenBatches();
    private final List<String> refusals = new ArrayList<>(); // guarded by this

    /**
     * @param bytesPerSecond of lines; 0: as fast as they are taken
     */
    LineSender(InfluxHttp http, HttpNodes nodes, int connections, long bytesPerSecond) {
        this.http = http;
        this.nodes = nodes;
        nodes.pingAll();
        this.rate = RateLimiter.create(bytesPerSecond > 0 ? bytesPerSecond : Double.MAX_VALUE);
        this.waiting = new ArrayBlockingQueue<>(connections);
        for (int i = 0; i < connections; i++) {
            int first = i;
            Thread thread = new Thread(() -> send(first), "import-" + i);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    @Override
    public void take(String database, String policy, LineBuffer lines) throws IOException {
        flushUnlessFits(database, policy, gathered.size() + lines.size());
        gathered.add(lines);
    }

    @Override
    public void take(String database, String policy, Rows rows) throws IOException {
        long bytes = rows.heapBytes();
        flushUnlessFits(database, policy, gatheredRows.heapBytes() + bytes);
        if (bytes > BATCH_BYTES / 2) {
            put(null, rows);
        } else {
            gatheredRows.add(rows);
        }
    }

    private void flushUnlessFits(String database, String policy, long bytes) throws IOException {
        if (!database.equals(gatheredFor) || !policy.equals(gatheredIn) || bytes > BATCH_BYTES) {
            flush();
        }
        gatheredFor = database;
        gatheredIn = policy;
    }

    private void flush() throws IOException {
        if (gathered.size() > 0) {
            put(gathered.toBytes(), null);
            gathered.clear();
        }
        if (gatheredRows.size() > 0) {
            put(null, gatheredRows.build());
            gatheredRows = Rows.builder();
        }
    }

    /** Of the database and policy that are gathered for. */
    private void put(byte[] lines, Rows rows) throws IOException {
        Batch batch = new Batch(open.begin(), gatheredFor, gatheredIn, lines, rows);
        try {
            waiting.put(batch);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while points were written", e);
        }
    }

    /** Sends what was taken so far, and names it for {@link #isStored}. */
    long mark() throws IOException {
        flush();
        return open.taken();
    }

    boolean isStored(long mark) throws IOException {
        return open.areStored(mark);
    }

    /** Returns when all that was taken is stored. */
    void finish() throws IOException {
        open.await(mark());
    }

    /** What the cluster has said of lines that it does not take; the first few. */
    synchronized List<String> refusals() {
        return List.copyOf(refusals);
    }

    private void send(int first) {
        int node = first;
        try {
            while (true) { // until it is closed
                Batch batch = waiting.take();
                try {
                    byte[] body = batch.rows == null ? batch.lines : RowsCodec.encode(batch.rows);
                    rate.acquire(Math.max(1, body.length));
                    node = send(batch, body, node);
                } catch (IOException e) {
                    open.fail(e);
                } catch (OutOfMemoryError e) { // a thread that ended would be waited for for ever
                    open.fail(new IOException(HeapAdvice.of(e), e));
                } catch (RuntimeException e) {
                    open.fail(new IOException("A batch could not be sent: " + e, e));
                }
                open.end(batch.number);
            }
        } catch (InterruptedException e) {
            open.fail(new IOException("interrupted while points were written", e));
        }
    }

    /**
     * @return the node to begin with the next time
     */
    private int send(Batch batch, byte[] body, int first) throws IOException, InterruptedException {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("db", batch.database);
        if (!batch.policy.isEmpty()) {
            parameters.put("rp", batch.policy);
        }
        long end = System.nanoTime() + PATIENCE.toNanos();
        long pause = 100;
        for (int node = first; ; node++) {
            Optional<String> why = tried(batch, body, nodes.inTurn(node), parameters);
            if (why.isEmpty()) {
                return node + 1;
            }
            if (System.nanoTime() > end) {
                throw new IOException(
                        "The cluster takes no lines: "
                                + why.get()
                                + ". Run the same command again once it does: it goes on where it"
                                + " was.");
            }
            Thread.sleep(pause);
            pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
        }
    }

    /**
     * @return why to send it again; empty if it is stored, or refused for good
     */
    private Optional<String> tried(
            Batch batch, byte[] body, String node, Map<String, String> parameters)
            throws IOException {
        int status;
        String why;
        try {
            InfluxHttp.Answer answer = write(batch, body, node, parameters);
            status = answer.status();
            why = answer.error();
        } catch (IOException e) {
            nodes.failed(node);
            return Optional.of(e.getMessage());
        }
        if (status == NO_CONTENT) {
            return Optional.empty();
        }
        if (status == BAD_REQUEST) {
            refused(why);
            return Optional.empty();
        }
        if (status < SERVER_ERROR && status != TOO_MANY) {
            throw new IOException("The cluster refuses the lines: " + why);
        }
        return Optional.of(why);
    }

    private InfluxHttp.Answer write(
            Batch batch, byte[] body, String node, Map<String, String> parameters)
            throws IOException {
        if (batch.rows == null) {
            return http.write(node, body, parameters);
        }
        InfluxHttp.Answer answer = http.writeRows(node, body, parameters);
        // A node of an earlier release takes lines alone, and has no such page; errors are JSON.
        return answer.status() == NOT_FOUND && !answer.body().startsWith("{")
                ? http.write(node, lines(batch.rows), parameters)
                : answer;
    }

    private static byte[] lines(Rows rows) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (int row = 0; row < rows.size(); row++) {
            LineWriter.write(rows, row, lines);
            lines.write('\n');
        }
        return lines.toByteArray();
    }

    /** Whether lines were refused since their policy keeps nothing so old. */
    static boolean isOfExpiry(String refusal) {
        return refusal.contains("points beyond retention policy");
    }

    private synchronized void refused(String why) {
        boolean known =
                refusals.contains(why)
                        || isOfExpiry(why) && refusals.stream().anyMatch(LineSender::isOfExpiry);
        if (refusals.size() < REFUSALS_MAX && !known) {
            refusals.add(why);
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
