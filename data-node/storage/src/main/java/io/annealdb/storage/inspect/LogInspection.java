package io.annealdb.storage.inspect;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.log.RowsRecord;
import io.annealdb.storage.log.SeriesRecord;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a file of records, and what the records of the engine's own logs say. */
final class LogInspection {
    private final Directory directory;

    LogInspection(Directory directory) {
        this.directory = directory;
    }

    /** What records of a kind of log are counted as. */
    private interface Contents {
        void take(int kind, byte[] payload);

        void describe(Findings findings);
    }

    RecordScan inspect(String path, FileKind kind, Findings findings) throws IOException {
        Contents contents =
                switch (kind) {
                    case SHARD_LOG -> new RowsIn(RowsRecord.reader()::read);
                    case JOURNAL -> new RowsIn((recordKind, payload) -> Journal.rows(payload));
                    case DELETES -> new DeletesIn();
                    case SERIES_LOG -> new SeriesIn();
                    default -> new Uncounted();
                };
        long[] records = new long[1];
        RecordScan scan =
                RecordScan.scan(
                        directory,
                        path,
                        format(kind),
                        (recordKind, payload, position) -> {
                            records[0]++;
                            try {
                                contents.take(recordKind, payload);
                            } catch (MalformedException | IllegalArgumentException e) {
                                findings.damaged(
                                        "the record at byte "
                                                + position
                                                + " cannot be read: "
                                                + e.getMessage());
                            }
                        });
        findings.holds("records", records[0]);
        contents.describe(findings);
        if (scan.damaged()) {
            findings.damaged(scan.damage());
        }
        if (scan.torn()) {
            findings.note(
                    (scan.size() - scan.goodEnd())
                            + " bytes at the end are no whole record: a crash tore it, or the node"
                            + " is writing it; nobody was told that it is safe");
        }
        return scan;
    }

    private static LogFormat format(FileKind kind) {
        return switch (kind) {
            case SHARD_LOG -> LogFormat.SHARD_LOG;
            case JOURNAL -> LogFormat.JOURNAL;
            case DELETES -> LogFormat.DELETE_LOG;
            case SERIES_LOG -> LogFormat.SERIES_LOG;
            case SHARD_LIST -> LogFormat.SHARD_LIST;
            default -> kind.anyVersion();
        };
    }

    private static final class Uncounted implements Contents {
        @Override
        public void take(int kind, byte[] payload) {}

        @Override
        public void describe(Findings findings) {}
    }

    private interface RowsReader {
        Rows read(int kind, byte[] payload);
    }

    private static final class RowsIn implements Contents {
        private final RowsReader reader;
        private long rows;
        private long values;
        private long minTime = Long.MAX_VALUE;
        private long maxTime = Long.MIN_VALUE;

        RowsIn(RowsReader reader) {
            this.reader = reader;
        }

        @Override
        public void take(int kind, byte[] payload) {
            Rows batch = reader.read(kind, payload);
            rows += batch.size();
            for (int row = 0; row < batch.size(); row++) {
                values += batch.shape(row).size();
                minTime = Math.min(minTime, batch.time(row));
                maxTime = Math.max(maxTime, batch.time(row));
            }
        }

        @Override
        public void describe(Findings findings) {
            findings.holds("rows", rows);
            findings.holds("values", values);
            if (rows > 0) {
                findings.holdsTimes(minTime, maxTime);
            }
        }
    }

    private static final class DeletesIn implements Contents {
        private long deletes;

        @Override
        public void take(int kind, byte[] payload) {
            DeleteCodec.decode(payload, 0, payload.length);
            deletes++;
        }

        @Override
        public void describe(Findings findings) {
            findings.holds("deletes", deletes);
        }
    }

    private static final class SeriesIn implements Contents {
        private long series;
        private Optional<String> gap = Optional.empty();
        private final Map<String, Long> measurements = new TreeMap<>();

        @Override
        public void take(int kind, byte[] payload) {
            SeriesRecord record = SeriesRecord.read(kind, payload);
            if (record.first() != series && gap.isEmpty()) {
                gap =
                        Optional.of(
                                "series " + series + " is missing, " + record.first() + " follows");
            }
            for (SeriesKey key : record.keys()) {
                measurements.merge(key.measurement(), 1L, Long::sum);
            }
            series += record.keys().length;
        }

        @Override
        public void describe(Findings findings) {
            findings.holds("series", series);
            findings.holds(
                    "measurements",
                    measurements.entrySet().stream()
                            .map(each -> each.getKey() + ": " + each.getValue() + " series")
                            .toList());
            gap.ifPresent(findings::damaged);
        }
    }
}
