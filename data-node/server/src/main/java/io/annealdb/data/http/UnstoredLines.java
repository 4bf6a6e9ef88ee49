package io.annealdb.data.http;

import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.line.ParsedLines;
import java.util.StringJoiner;

/** What was not stored of a body, over all its pieces, in InfluxDB's words. For one thread. */
final class UnstoredLines {
    /** Characters of bad lines that a reply quotes: a wrong file has nothing else. */
    static final int QUOTED_MAX = 1 << 20;

    private final StringJoiner errors = new StringJoiner("\n");
    private long badLines;
    private long quotedLines;
    private String refused; // the first reason; null while there is none
    private String whyDropped; // the same of the owners
    private long dropped;
    private boolean anyRows;

    void add(ParsedLines piece) {
        anyRows |= !piece.rows().isEmpty();
        dropped += piece.refused().size();
        if (refused == null && !piece.refused().isEmpty()) {
            refused = piece.refused().get(0);
        }
        badLines += piece.errors().size();
        for (String error : piece.errors()) {
            if (errors.length() >= QUOTED_MAX) {
                break;
            }
            errors.add(shortened(error));
            quotedLines++;
        }
    }

    /** Its end says what is wrong. */
    private static String shortened(String error) {
        int half = QUOTED_MAX / 2;
        return error.length() <= QUOTED_MAX
                ? error
                : error.substring(0, half) + "..." + error.substring(error.length() - half);
    }

    void add(WriteOutcome.Written written) {
        dropped += written.dropped();
        if (whyDropped == null) {
            whyDropped = written.whyDropped().orElse(null);
        }
    }

    /**
     * @throws Refusal that names what was not stored, if anything; the rest was
     */
    void refuseIfAny() {
        String reason = refused == null ? whyDropped : refused;
        if (reason == null && badLines == 0) {
            return;
        }
        StringJoiner all = new StringJoiner("\n");
        if (reason != null) {
            all.add(reason);
        }
        all.merge(errors);
        if (quotedLines < badLines) {
            all.add("unable to parse " + (badLines - quotedLines) + " more lines");
        }
        throw new Refusal(
                400,
                anyRows || reason != null
                        ? "partial write: " + all + " dropped=" + dropped
                        : all.toString());
    }
}
