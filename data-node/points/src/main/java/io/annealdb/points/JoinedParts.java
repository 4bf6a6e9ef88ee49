package io.annealdb.points;

import com.google.common.collect.Iterators;
import java.util.Iterator;
import java.util.List;

/** Parts of a scan that one thread reads one after another. */
public record JoinedParts(List<ShardContent.Part> parts) implements ShardContent.Part {
    @Override
    public void read(RowSink sink) {
        parts.forEach(part -> part.read(sink));
    }

    @Override
    public Iterator<SeriesColumns> rows() {
        return Iterators.concat(Iterators.transform(parts.iterator(), ShardContent.Part::rows));
    }
}
