package io.annealdb.data.query;

import io.annealdb.points.ShardId;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.QueryResult;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.SeriesBlock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An answer computed from shards. */
final class ShardedAnswer implements StatementAnswer {
    private final QueryResult result;
    private final ShardReadings readings;
    private final QueryMemory.Room room;

    /**
     * @param room what the statement holds; closed with its answer
     */
    ShardedAnswer(QueryResult result, ShardReadings readings, QueryMemory.Room room) {
        this.room = room;
        this.result = result;
        this.readings = readings;
    }

    @Override
    public boolean hasNext() {
        return result.hasNext();
    }

    @Override
    public ResultSeries next() {
        return result.next();
    }

    @Override
    public Optional<Iterator<SeriesBlock>> blocks() {
        return result.blocks();
    }

    @Override
    public SortedMap<ShardId, String> incomplete() {
        return readings.incomplete();
    }

    @Override
    public boolean missesOnlyDebts() {
        return readings.missesOnlyDebts();
    }

    @Override
    public List<String> warnings() {
        List<String> all = new ArrayList<>(StatementAnswer.super.warnings());
        all.addAll(readings.notes());
        return all;
    }

    @Override
    public void seal() {
        readings.seal();
    }

    @Override
    public void close() {
        result.close();
        room.close();
    }
}
