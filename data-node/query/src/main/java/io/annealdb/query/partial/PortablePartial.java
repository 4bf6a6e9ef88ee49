package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.List;

/** A state of fixed size with one result a bucket, which nodes of all releases exchange. */
public abstract class PortablePartial implements PartialAggregate {
    /** Whether a bucket has a result; there is no second one. */
    public abstract boolean any(int slot);

    /** The result of a bucket that has one, as bits of the call's result type; not of strings. */
    public abstract long bits(int slot);

    /** What a slot takes in its arrays. */
    public abstract int slotBytes();

    /** Whether results are floats; else they are whole numbers. */
    public abstract boolean givesFloats();

    @Override
    public List<Result> results(int slot) {
        if (!any(slot)) {
            return List.of();
        }
        long bits = bits(slot);
        return Result.of(givesFloats() ? (Object) Double.longBitsToDouble(bits) : (Object) bits);
    }

    @Override
    public boolean mayKeepValues() {
        return false;
    }

    /** When the point of a bucket came that was picked; meaningless where a value was computed. */
    public long time(int slot) {
        return 0;
    }

    public abstract void write(int slot, ByteWriter out);

    /** Fills a slot that is empty. */
    public abstract void read(int slot, ByteReader in);

    @Override
    public void send(int slot, ByteWriter out) {
        write(slot, out);
    }

    @Override
    public void receive(int slot, ByteReader in) {
        read(slot, in);
    }

    @Override
    public void save(int slot, ByteWriter out) {
        write(slot, out);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        read(slot, in);
    }
}
