package io.annealdb.query.exec;

import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A {@link RowFilter} as a shard applies it to a scan. It picks exactly the rows that the statement
 * counts, so the shard can stop at the statement's limit.
 */
public final class ScanFilter implements RowPicker {
    private final ColumnReader reader;
    private final RowFilter filter;
    private final Optional<Predicate<SeriesSummary>> unneededBlocks;

    /**
     * @param reader gives the columns that are wanted, then those of the filter
     * @param filter one that {@link RowFilter#canBeSent}
     */
    public ScanFilter(ColumnReader reader, RowFilter filter) {
        this.reader = reader;
        this.filter = filter;
        this.unneededBlocks = BlockCondition.unneededBlocks(filter, reader);
    }

    @Override
    public SeriesColumns pick(SeriesColumns run) {
        return filter.counted(reader.read(run), false, run);
    }

    @Override
    public Optional<Predicate<SeriesSummary>> unneededBlocks() {
        return unneededBlocks;
    }

    @Override
    public boolean tests(String field) {
        return filter.tests(field);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScanFilter that
                && filter.equals(that.filter)
                && reader.wanted().equals(that.reader.wanted())
                && reader.scanned().equals(that.reader.scanned());
    }

    @Override
    public int hashCode() {
        return filter.hashCode();
    }

    @Override
    public byte[] encode() {
        ByteWriter out = new ByteWriter(256);
        FilterCodec.write(filter, out);
        List<ColumnReader.Wanted> all = reader.wanted();
        FilterCodec.list(
                all.subList(0, all.size() - filter.columns().size()),
                out,
                column -> FilterCodec.write(column, out));
        return out.toBytes();
    }

    /**
     * @param fields of the scan
     * @throws MalformedException if these are no such bytes, or of a later release
     */
    public static ScanFilter decode(byte[] bytes, List<String> fields) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        try {
            RowFilter filter = FilterCodec.filter(in);
            List<ColumnReader.Wanted> all = FilterCodec.list(in, () -> FilterCodec.wanted(in));
            in.end();
            all.addAll(filter.columns());
            return new ScanFilter(new ColumnReader(all, fields), filter);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("no filter: " + e.getMessage());
        }
    }
}
