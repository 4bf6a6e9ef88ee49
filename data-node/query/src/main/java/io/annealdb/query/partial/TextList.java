package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Packed {@link TextEntry}s in no particular order, in blocks: the latest in memory, others on the
 * statement's disk. For one thread.
 */
final class TextList {
    /** A block ends with the entry that fills so many. */
    private static final int BLOCK_BYTES = 16 << 10;

    private record Spilled(long offset, int length) {}

    private final List<Spilled> spilled = new ArrayList<>(0);
    private final List<byte[]> full = new ArrayList<>(0); // immutable, so lists may share them
    private ByteWriter open = new ByteWriter(0);
    private Spill spill = Spill.NONE;
    private long fullBytes;
    private int held;
    private long spilledBytes;
    private long spilledEntries;

    void add(TextEntry entry) {
        entry.pack(open);
        held++;
        endBlockIfFull();
    }

    private void endBlockIfFull() {
        if (open.size() >= BLOCK_BYTES) {
            addFull(open.toBytes());
            open.clear();
        }
    }

    private void addFull(byte[] block) {
        full.add(block);
        fullBytes += block.length;
    }

    /** Takes in those of the same statement. */
    void addAll(TextList others) {
        others.full.forEach(this::addFull);
        addPacked(others.open.array(), others.open.size());
        held += others.held;
        others.spilled.forEach(block -> addSpilled(others.spill, block));
        spilledEntries += others.spilledEntries;
    }

    private void addPacked(byte[] entries, int length) {
        open.writeBytes(entries, 0, length);
        endBlockIfFull();
    }

    private void addSpilled(Spill where, Spilled block) {
        spill = where;
        spilled.add(block);
        spilledBytes += block.length;
    }

    /** How many entries it has. */
    long size() {
        return held + spilledEntries;
    }

    /** What they take packed. */
    long bytes() {
        return heldBytes() + spilledBytes;
    }

    /** How many are in memory. */
    int held() {
        return held;
    }

    /** What these take packed. */
    long heldBytes() {
        return fullBytes + open.size();
    }

    /** The same with the room that is kept for more. */
    long heapBytes() {
        return fullBytes + open.array().length;
    }

    /** Whether those in memory are worth a write. */
    boolean hasFullBlock() {
        return !full.isEmpty();
    }

    /** That of the statement, if anything is on disk. */
    Spill spill() {
        return spill;
    }

    /** Writes those in memory to disk; the room for more is kept. */
    void spillTo(Spill where) {
        full.forEach(block -> write(where, block, block.length));
        if (open.size() > 0) {
            write(where, open.array(), open.size());
        }
        spilledEntries += held;
        clearHeld();
    }

    private void write(Spill where, byte[] block, int length) {
        addSpilled(where, new Spilled(where.append(block, length), length));
    }

    /** Forgets those in memory, and frees their room. */
    void dropHeld() {
        clearHeld();
        open = new ByteWriter(0);
    }

    private void clearHeld() {
        full.clear();
        open.clear();
        fullBytes = 0;
        held = 0;
    }

    void forEach(Consumer<TextEntry> visitor) {
        for (Spilled block : spilled) {
            forEach(spill.read(block.offset, block.length), block.length, visitor);
        }
        forEachHeld(visitor);
    }

    void forEachHeld(Consumer<TextEntry> visitor) {
        for (byte[] block : full) {
            forEach(block, block.length, visitor);
        }
        forEach(open.array(), open.size(), visitor);
    }

    private static void forEach(byte[] block, int length, Consumer<TextEntry> visitor) {
        TextEntry entry = new TextEntry();
        for (ByteReader in = new ByteReader(block, 0, length); in.remaining() > 0; ) {
            visitor.accept(entry.unpack(block, in));
        }
    }

    /** Writes it for {@link #load}; what is on disk stays where it is. */
    void save(ByteWriter out) {
        out.writeUnsigned(spilledEntries);
        out.writeUnsigned(spilled.size());
        for (Spilled block : spilled) {
            out.writeUnsigned(block.offset);
            out.writeUnsigned(block.length);
        }
        out.writeUnsigned(held);
        out.writeUnsigned(heldBytes());
        full.forEach(block -> out.writeBytes(block, 0, block.length));
        out.writeBytes(open.array(), 0, open.size());
    }

    /**
     * @param from has what is on disk
     */
    void load(ByteReader in, Spill from) {
        spilledEntries += in.readUnsigned();
        for (int left = in.readCount(in.remaining(), "blocks"); left > 0; left--) {
            addSpilled(from, new Spilled(in.readUnsigned(), (int) in.readUnsigned()));
        }
        held += in.readCount(in.remaining(), "strings");
        byte[] block = in.readBlock();
        if (block.length >= BLOCK_BYTES) {
            addFull(block);
        } else {
            addPacked(block, block.length);
        }
    }
}
