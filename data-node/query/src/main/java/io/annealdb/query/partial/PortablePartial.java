package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.List;

/** A state of fixed size with one result a bucket, which nodes of all releases exchange. */
public interface PortablePartial extends PartialAggregate {
    /** Whether a bucket has a result; there is no second one. */
    boolean any(int slot);

    /** The result of a bucket that has one, as bits of the call's result type; not of strings. */
    long bits(int slot);

    /** Whether results are floats; else they are whole numbers. */
    boolean givesFloats();

    @Override
    default List<Result> results(int slot) {
        if (!any(slot)) {
            return List.of();
        }
        long bits = bits(slot);
        return Result.of(givesFloats() ? (Object) Double.longBitsToDouble(bits) : (Object) bits);
    }

    /** When the point of a bucket came that was picked; meaningless where a value was computed. */
    default long time(int slot) {
        return 0;
    }

    void write(int slot, ByteWriter out);

    /** Fills a slot that is empty. */
    void read(int slot, ByteReader in);

    @Override
    default void send(int slot, ByteWriter out) {
        write(slot, out);
    }

    @Override
    default void receive(int slot, ByteReader in) {
        read(slot, in);
    }

    @Override
    default void save(int slot, ByteWriter out) {
        write(slot, out);
    }

    @Override
    default void load(int slot, ByteReader in, Spill spill) {
        read(slot, in);
    }
}
