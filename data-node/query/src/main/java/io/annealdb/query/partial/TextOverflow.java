package io.annealdb.query.partial;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterators;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** The overflow of strings: one list, of which a {@link TextTally} finds the distinct ones. */
final class TextOverflow extends DistinctOverflow {
    private final TextList listed = new TextList();

    void list(TextEntry entry) {
        listed.add(entry);
    }

    @Override
    int held() {
        return listed.held();
    }

    @Override
    protected long heldBytes() {
        return Math.max(
                listed.heapBytes(), listed.heldBytes() + (long) TextEntry.SENT_BYTES_MORE * held());
    }

    @Override
    protected void forEachHeldHash(LongConsumer visitor) {
        listed.forEachHeld(entry -> visitor.accept(entry.hash()));
    }

    @Override
    protected void moveHeldTo(DistinctTable table, int slot) {
        listed.forEachHeld(entry -> table.add(slot, entry.hash(), entry));
        listed.dropHeld();
    }

    @Override
    protected void write(Spill spill, DistinctTable table, int slot) {
        table.forEachText(
                slot,
                entry -> {
                    listed.add(entry);
                    if (listed.hasFullBlock()) {
                        listed.spillTo(spill); // memory has no room for a copy of the table
                    }
                });
        listed.spillTo(spill);
        listed.dropHeld();
    }

    @Override
    Spill spill() {
        return listed.spill();
    }

    @Override
    void addAll(DistinctOverflow others) {
        listed.addAll(((TextOverflow) others).listed);
    }

    private TextTally tally(DistinctTable table, int slot) {
        long count = listed.size() + table.count(slot);
        TextTally tally =
                new TextTally(table, count, listed.bytes() + table.heapBytes(slot), spill());
        table.forEachText(slot, tally::add);
        listed.forEach(tally::add);
        return tally;
    }

    private Iterator<DistinctValue> ofEachPart(
            DistinctTable table, int slot, Function<DistinctTable, Iterator<DistinctValue>> some) {
        return Iterators.concat(Iterators.transform(tally(table, slot), some::apply));
    }

    @Override
    long count(DistinctTable table, int slot) {
        long count = 0;
        for (TextTally parts = tally(table, slot); parts.hasNext(); ) {
            count += parts.next().size();
        }
        return count;
    }

    @Override
    Iterator<DistinctValue> byValue(DistinctTable table, int slot) {
        return sorted(firstRows(table, slot));
    }

    @Override
    Iterator<DistinctValue> modeCandidates(DistinctTable table, int slot) {
        long[] most = {0};
        return sorted(
                Iterators.filter(
                        ofEachPart(table, slot, part -> part.modeCandidates(0)),
                        value -> {
                            most[0] = Math.max(most[0], value.count());
                            return value.count() == most[0];
                        }));
    }

    private Iterator<DistinctValue> sorted(Iterator<DistinctValue> values) {
        return new RecordSort<>(DistinctValue.FORM, spill()).sorted(values, DistinctValue.BY_VALUE);
    }

    @Override
    Iterator<DistinctValue> firstRows(DistinctTable table, int slot) {
        return ofEachPart(table, slot, part -> Iterators.forArray(part.values(0)));
    }

    @Override
    void send(ByteWriter out) {
        Preconditions.checkState(spill() == Spill.NONE, "some values are on disk");
        listed.forEachHeld(entry -> entry.send(out));
    }

    @Override
    void save(ByteWriter out) {
        listed.save(out);
    }

    @Override
    void load(ByteReader in, Spill spill) {
        listed.load(in, spill);
    }
}
