package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.line.ColumnLines;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.proto.ExportLinesRequest;
import io.annealdb.query.exec.NameQuestion;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.SortedMap;

/** A shard as line protocol, measurement by measurement, each by series and time. */
final class LineRuns implements Iterator<byte[]>, AutoCloseable {
    private final NodeCalls node;
    private final Runnable checkpoint;
    private final ShardId shard;
    private final long minTime;
    private final long maxTime;
    private final Iterator<Map.Entry<String, Map<String, Set<FieldType>>>> measurements;
    private final LineBuffer lines = new LineBuffer(2 * ScanAnswer.CHUNK_BYTES);
    private ColumnLines fields = new ColumnLines(List.of());
    private ColumnStream rows;

    /**
     * @param checkpoint as {@link ColumnStream#setCheckpoint}
     */
    LineRuns(NodeCalls node, ExportLinesRequest request, Runnable checkpoint) {
        this.checkpoint = checkpoint;
        this.node = node;
        this.shard = new ShardId(request.getShardId());
        this.minTime = request.getMinTime();
        this.maxTime = request.getMaxTime();
        SortedMap<String, Map<String, Set<FieldType>>> all =
                node.ask(
                        shard,
                        new NameQuestion.FieldsByMeasurement(new SeriesPredicate.Every()),
                        false);
        if (request.getMeasurementsCount() > 0) {
            all.keySet().retainAll(request.getMeasurementsList());
        }
        this.measurements = all.entrySet().iterator();
    }

    @Override
    public boolean hasNext() {
        while (lines.size() < ScanAnswer.CHUNK_BYTES) {
            if (rows != null && rows.hasNext()) {
                fields.write(rows.next(), lines);
            } else if (measurements.hasNext()) {
                close();
                open(measurements.next());
            } else {
                break;
            }
        }
        return lines.size() > 0;
    }

    private void open(Map.Entry<String, Map<String, Set<FieldType>>> measurement) {
        List<String> names = new ArrayList<>(measurement.getValue().keySet());
        fields = new ColumnLines(names);
        rows =
                node.scan(
                        shard,
                        new ShardContent.Scan(
                                new SeriesPredicate.MeasurementIs(measurement.getKey()),
                                names,
                                minTime,
                                maxTime,
                                true),
                        false);
        rows.setCheckpoint(checkpoint);
    }

    @Override
    public byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("all lines were written");
        }
        byte[] run = lines.toBytes();
        lines.clear();
        return run;
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.close();
            rows = null;
        }
    }
}
