package io.annealdb.cli.transfer;

import com.google.common.base.Ascii;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.StreamedAnswer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** Statements through whichever data node answers. */
final class Statements {
    private static final Map<String, String> CHUNKED = Map.of("epoch", "ns", "chunked", "true");

    /** Characters of a statement in an error. */
    private static final int SHOWN_MAX = 1_000;

    private final HttpNodes nodes;

    Statements(HttpNodes nodes) {
        this.nodes = nodes;
    }

    /**
     * @throws IOException with the cluster's words if it is refused
     */
    void run(String influxQl) throws IOException {
        read(influxQl, (_, _) -> {});
    }

    /** The same with its answer, in chunks, which no {@code max-row-limit} cuts. */
    void read(String influxQl, StreamedAnswer.Visitor visitor) throws IOException {
        try (StreamedAnswer answer = nodes.open(influxQl, CHUNKED)) {
            String error = answer.read(visitor, OutputStream.nullOutputStream());
            if (!error.isEmpty()) {
                throw new IOException(error + ", to " + Ascii.truncate(influxQl, SHOWN_MAX, "..."));
            }
        }
    }
}
