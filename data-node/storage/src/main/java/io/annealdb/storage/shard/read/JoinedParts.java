package io.annealdb.storage.shard.read;

import com.google.common.collect.Iterators;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.storage.ShardView;
import java.util.Iterator;
import java.util.List;

/** Parts of a scan that one thread reads one after another. */
record JoinedParts(List<ShardView.Part> parts) implements ShardView.Part {
    @Override
    public void read(RowSink sink) {
        parts.forEach(part -> part.read(sink));
    }

    @Override
    public Iterator<SeriesColumns> rows() {
        return Iterators.concat(Iterators.transform(parts.iterator(), ShardView.Part::rows));
    }
}
