package io.annealdb.cli.transfer;

import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A shard of a running InfluxDB, read by questions about its time.
 *
 * @param start its first time, ns
 * @param end the first time behind it
 */
record RemoteShard(RemoteInflux server, RemoteSchema schema, long number, long start, long end)
        implements History.StoredShard {
    private static final long MILLI = 1_000_000;

    @Override
    public String database() {
        return schema.database();
    }

    @Override
    public String policy() {
        return schema.policy();
    }

    /** Nobody tells. Each shard counts as much for the progress bar. */
    @Override
    public long bytes() {
        return 1;
    }

    @Override
    public boolean isWritten() {
        return end / MILLI > System.currentTimeMillis();
    }

    @Override
    public void read(PointSink sink, Tally tally, ReadObserver observer, int batchBytes)
            throws IOException {
        boolean current = isWritten(); // new fields may have come
        RemoteQuestions questions =
                new RemoteQuestions(database(), policy(), start, end, schema.measurements(current));
        AnswerRows rows = new AnswerRows(database(), policy(), sink, tally, batchBytes);
        for (List<RemoteQuestion> some : questions.requests()) {
            String text = some.stream().map(RemoteQuestion::text).collect(Collectors.joining(";"));
            ask(text, some, rows);
        }
        for (RemoteQuestions.Large large : questions.large()) {
            read(large, rows);
        }
        rows.flush();
        observer.read(1);
    }

    private void read(RemoteQuestions.Large large, AnswerRows rows) throws IOException {
        long step = large.step();
        for (long first = 0; first < large.series(); ) {
            String text = large.question().text(first, step);
            long found = ask(text, List.of(large.question()), rows);
            first += step;
            // Behind the last series there is nothing, and whatever is asked for costs nothing.
            step = found == 0 ? 2 * step : large.step();
        }
    }

    private long ask(String text, List<RemoteQuestion> questions, AnswerRows rows)
            throws IOException {
        try (InputStream answer = server.stream(text)) {
            return rows.read(answer, questions);
        }
    }

    @Override
    public String toString() {
        return "shard " + number + " of " + database() + "." + policy();
    }
}
