package io.annealdb.repair.hop;

import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.job.HopFound;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.ring.Hop;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Locale;

/** Counts what a hop does, and reports it. For the hop's own thread. */
final class HopMeter {
    /** Payload of a value as long as nothing was sent to learn from. */
    private static final double BYTES_A_VALUE_GUESSED = 4;

    private final InstantSource clock;
    private final HopMonitor progress;
    private final long startedMillis;

    private HopReport phase;
    private HopFound found = HopFound.NOTHING;
    private long points;
    private long values;
    private long deletes;
    private boolean shardCopied;
    private boolean missingFilesOnly;
    private long metadataBytes;
    private long rowBytes;
    private long otherPayloadBytes;
    private int roundTrips;
    private long valuesExpected;
    private long valuesUncompared;

    HopMeter(Hop hop, InstantSource clock, HopMonitor progress) {
        this.clock = clock;
        this.progress = progress;
        this.startedMillis = clock.millis();
        this.phase = HopReport.planned(hop);
    }

    void enter(HopPhase next) {
        if (phase.phase() != next) {
            phase = phase.transitionTo(next, "");
            show();
        }
    }

    HopPhase phase() {
        return phase.phase();
    }

    long metadataBytes() {
        return metadataBytes;
    }

    void roundTrip(long bytes, long bodyBytes) {
        roundTrips++;
        metadataBytes += bytes - bodyBytes;
        otherPayloadBytes += bodyBytes;
        show();
    }

    void deletesCrossed(long count) {
        deletes += count;
    }

    void found(HopFound more) {
        found = found.plus(more);
    }

    void rowsSent(long pointCount, long valueCount, long bytes) {
        points += pointCount;
        values += valueCount;
        rowBytes += bytes;
        valuesExpected = Math.max(0, valuesExpected - valueCount);
        show();
    }

    /** These are sent, and count as missing, whether the successor has them or not. */
    void notCompared(long valueCount) {
        valuesUncompared += valueCount;
    }

    void fileBytesSent(long bytes) {
        shardCopied = true;
        otherPayloadBytes += bytes;
        show();
    }

    /** An estimate of what is still to be sent. */
    void expectValues(long more) {
        valuesExpected = more;
        show();
    }

    /**
     * @throws HopCancelledException if the hop is to end
     */
    void checkCancelled() throws HopCancelledException {
        if (progress.cancelled()) {
            throw new HopCancelledException();
        }
    }

    HopReport report() {
        double valuesAPoint = points == 0 ? 1 : (double) values / points;
        double bytesAValue = values == 0 ? BYTES_A_VALUE_GUESSED : (double) rowBytes / values;
        long payloadBytes = rowBytes + otherPayloadBytes;
        return new HopReport(
                phase.hop(),
                phase.phase(),
                found,
                points,
                values,
                deletes,
                shardCopied,
                metadataBytes,
                payloadBytes,
                roundTrips,
                Math.max(0, clock.millis() - startedMillis),
                points + Math.round(valuesExpected / valuesAPoint),
                payloadBytes + Math.round(valuesExpected * bytesAValue),
                note());
    }

    /** Files were picked: it was no copy of all. */
    void copiedMissingFiles() {
        missingFilesOnly = true;
    }

    private String note() {
        String uncompared = uncomparedNote();
        return missingFilesOnly
                ? HopReport.SOME_FILES + (uncompared.isEmpty() ? "" : "; " + uncompared)
                : uncompared;
    }

    private String uncomparedNote() {
        return valuesUncompared == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%,d values were cheaper to send than to compare: they may not have been missing",
                        valuesUncompared);
    }

    /** Reports the progress, which is also a sign of life. */
    void show() {
        progress.report(report());
    }

    /** Whoever watches the hop wants it to end. */
    static final class HopCancelledException extends IOException {
        private static final long serialVersionUID = 1;
    }
}
