package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.Optional;

/**
 * The keys of a bucket of which quantiles are wanted, in one of four forms. For one thread.
 *
 * <pre>
 *   WHOLE     all are in the bag
 *   SAMPLED   the bag is empty; a {@link KeySample} says where the quantiles lie
 *   NARROWED  the bag has all within some ranges, and any others; {@link DroppedKeys} counts the rest.
 *             A tail is one range, from a floor on, which each shard chooses by itself
 *   PICKED    the bag is empty; {@link PickedKeys} has the quantiles, and loses them if more comes
 * </pre>
 */
final class BucketKeys {
    /** Marks stand in place of a bag's count: a whole one has none, and all releases read it. */
    private static final long SAMPLED_MARK = -1;

    private static final long NARROWED_MARK = -2;
    private static final long PICKED_MARK = -3;

    /** With so many keys for each place, those that were found are a small part of its heap. */
    private static final int VERIFIED_KEYS_MIN = 64;

    private final boolean floats;
    private KeyBag bag;
    private KeySample sample; // null unless it is sampled
    private DroppedKeys dropped; // null unless it is narrowed
    private PickedKeys picked; // null unless it is picked

    /** Found when a narrowed bucket was checked, and wanted again for the answer; else null. */
    private PickedKeys verified;

    BucketKeys(boolean floats) {
        this.floats = floats;
        this.bag = new KeyBag(floats);
    }

    /** A whole one that lists some keys. */
    static BucketKeys ofKeys(boolean floats, long[] keys, int from, int to) {
        BucketKeys whole = new BucketKeys(floats);
        whole.bag.addKeys(keys, from, to);
        return whole;
    }

    static BucketKeys of(boolean floats, PickedKeys keys) {
        BucketKeys picked = new BucketKeys(floats);
        picked.setPicked(keys);
        return picked;
    }

    Optional<PickedKeys> picked() {
        return Optional.ofNullable(picked);
    }

    KeyBag bag() {
        return bag;
    }

    boolean isWhole() {
        return sample == null && dropped == null && picked == null;
    }

    boolean isNarrowed() {
        return dropped != null;
    }

    long count() {
        if (picked != null) {
            return picked.count();
        }
        return sample != null
                ? sample.count()
                : bag.count() + (dropped == null ? 0 : dropped.count());
    }

    long heapBytes() {
        if (picked != null) {
            return picked.heapBytes();
        }
        return sample != null
                ? sample.heapBytes()
                : bag.heapBytes() + (dropped == null ? 0 : dropped.heapBytes());
    }

    /**
     * Takes in the values of some rows, as a column has them.
     *
     * @param scratch if it is narrowed, has room for one more than these
     * @return by how much its heap has grown
     */
    long add(long[] bits, int from, int to, long[] scratch) {
        if (picked != null) {
            long before = picked.heapBytes();
            lose(to - from);
            return picked.heapBytes() - before;
        }
        if (sample != null) {
            long before = sample.heapBytes();
            sample.add(floats, bits, from, to);
            return sample.heapBytes() - before;
        }
        return dropped == null
                ? addToBag(bits, from, to)
                : addToBag(scratch, 0, dropped.sift(floats, bits, from, to, scratch));
    }

    private long addToBag(long[] bits, int from, int to) {
        if (from == to) {
            return 0;
        }
        long before = bag.heapBytes();
        bag.add(bits, from, to);
        return bag.heapBytes() - before;
    }

    /** What {@link #spillTo} frees. */
    long spillable() {
        return sample == null ? bag.heapBytes() : sample.heapBytes();
    }

    void spillTo(Spill spill) {
        if (sample == null) {
            bag.spillTo(spill);
        } else {
            sample.spillTo(spill);
        }
    }

    /** What {@link #send} has to read. */
    long bytesOnDisk() {
        return sample == null ? bag.bytesOnDisk() : sample.bytesOnDisk();
    }

    /** Adds rows of one value. */
    void addEqual(long bits, int rows) {
        if (picked != null) {
            lose(rows);
        } else if (sample == null) {
            bag.addEqual(bits, rows);
        } else {
            sample.add(Values.ordered(floats, bits), rows);
        }
    }

    /** Keeps only the keys of some quantiles; it is whole, and not empty. */
    void pick(Quantiles quantiles) {
        long[] places = quantiles.places(count());
        setPicked(new PickedKeys(count(), places, bag.keysAt(places)));
    }

    /** It has no results from here on, but counts its keys and so many more. */
    void lose(long more) {
        setPicked(PickedKeys.lost(count() + more));
    }

    private void setPicked(PickedKeys keys) {
        picked = keys;
        sample = null;
        dropped = null;
        bag = bag.count() == 0 ? bag : new KeyBag(floats);
    }

    /** Keeps only a sample from here on. */
    void sample(long seed) {
        if (sample == null) {
            sample = newSample(seed);
            dropped = null;
            bag = new KeyBag(floats);
        }
    }

    private KeySample newSample(long seed) {
        KeySample taken = new KeySample(seed);
        addTo(taken);
        return taken;
    }

    /** Keys that a tail has dropped count as the least there are: ranges only grow by that. */
    private void addTo(KeySample some) {
        bag.forEach(some);
        some.add(Long.MIN_VALUE, dropped == null ? 0 : dropped.count());
    }

    /**
     * Takes in the greatest of some values.
     *
     * @param bits as a column has them
     * @param floor a key that none of the others is above
     */
    void addTail(long[] bits, int size, long floor, long others) {
        BucketKeys tail = count() == 0 && isWhole() ? this : new BucketKeys(floats);
        tail.bag.add(bits, 0, size);
        tail.dropped = others == 0 ? null : DroppedKeys.upTo(floor, others);
        if (tail != this) {
            addAll(tail);
        }
    }

    /** Of the values that come, keeps only those within ranges. */
    void narrow(KeyRanges ranges) {
        if (isWhole()) {
            dropped = new DroppedKeys(ranges);
        }
    }

    /** Takes in those of the same statement and pass. */
    void addAll(BucketKeys others) {
        if (others.picked != null && count() == 0) {
            setPicked(others.picked);
        } else if (others.picked != null || picked != null && others.count() > 0) {
            lose(others.count());
        } else if (picked == null) {
            merge(others);
        }
    }

    private void merge(BucketKeys others) {
        if (others.sample != null && hasRanges() || others.hasRanges() && sample != null) {
            throw new MalformedException("values of two passes in one bucket");
        }
        if (others.sample != null) {
            sample(others.count());
            sample.addAll(others.sample);
        } else if (sample != null) {
            others.addTo(sample);
        } else {
            bag.addAll(others.bag);
            if (others.dropped != null) {
                narrow(others.dropped.ranges());
                dropped = dropped.and(others.dropped);
            }
        }
    }

    /** Whether it has dropped keys that only a second pass drops. */
    private boolean hasRanges() {
        return dropped != null && !dropped.areUpToAFloor();
    }

    /**
     * Ranges that nearly always have the keys of some quantiles; empty if a second pass is to treat
     * it as the first did.
     *
     * @param listedMin of a whole bucket with fewer keys, ranges would leave out too few
     */
    Optional<KeyRanges> ranges(Quantiles quantiles, int listedMin) {
        if (picked != null) {
            return picked.areLost() ? Optional.of(KeyRanges.ALL) : Optional.empty();
        }
        if (sample == null && !lists(listedMin) && (dropped == null || count() < listedMin)) {
            return Optional.empty();
        }
        KeySample some = sample == null ? newSample(count()) : sample.inMemory();
        return Optional.of(
                KeyRanges.union(
                        Arrays.stream(quantiles.places(count()))
                                .mapToObj(some::rangeAround)
                                .toList()));
    }

    /** Whether it is whole, and has so many keys of which none are counted. */
    boolean lists(int keysMin) {
        return isWhole() && bag.onlyLists() && bag.count() >= keysMin;
    }

    /**
     * The keys at some places among all, from 0; empty if one may not have been kept.
     *
     * @param places ascending, no two the same
     */
    Optional<long[]> keysAt(long[] places) {
        if (picked != null) {
            return picked.keysAt(places);
        }
        if (dropped == null) {
            return sample == null ? Optional.of(bag.keysAt(places)) : Optional.empty();
        }
        if (verified != null && verified.count() == count()) {
            Optional<long[]> known = verified.keysAt(places);
            if (known.isPresent()) {
                return known;
            }
        }
        Optional<long[]> found = dropped.keysAt(places, bag);
        if (found.isPresent() && bag.count() >= (long) VERIFIED_KEYS_MIN * places.length) {
            verified = new PickedKeys(count(), places, found.get());
        }
        return found;
    }

    /**
     * How many are less than a key.
     *
     * @param key one that {@link #keysAt} has given; it is not picked
     */
    long countBelow(long key) {
        return bag.countBelow(key) + (dropped == null ? 0 : dropped.countBelow(key));
    }

    /** As {@link KeyBag#save}. */
    void save(ByteWriter out) {
        write(bag, sample, true, out);
    }

    /** The same for another node, with the keys that are on disk. */
    void send(ByteWriter out, boolean counters) {
        write(bag.inMemory(), sample == null ? null : sample.inMemory(), counters, out);
    }

    private void write(KeyBag kept, KeySample sampled, boolean counters, ByteWriter out) {
        if (picked != null) {
            out.writeUnsigned(PICKED_MARK);
            picked.save(out);
            return;
        }
        if (sampled != null) {
            out.writeUnsigned(SAMPLED_MARK);
            sampled.save(out);
            return;
        }
        if (dropped != null) {
            out.writeUnsigned(NARROWED_MARK);
            dropped.save(out);
        }
        kept.save(out, counters);
    }

    /** As {@link KeyBag#load}. */
    static BucketKeys load(boolean floats, ByteReader in, Spill from) {
        BucketKeys keys = new BucketKeys(floats);
        long count = in.readUnsigned();
        if (count == PICKED_MARK) {
            keys.picked = PickedKeys.load(in);
            return keys;
        }
        if (count == SAMPLED_MARK) {
            keys.sample = KeySample.load(in, from);
            return keys;
        }
        if (count == NARROWED_MARK) {
            keys.dropped = DroppedKeys.load(in);
            count = in.readUnsigned();
        }
        keys.bag = KeyBag.load(floats, count, in, from);
        return keys;
    }
}
