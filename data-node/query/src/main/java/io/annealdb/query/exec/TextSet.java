package io.annealdb.query.exec;

import com.google.common.math.IntMath;
import io.annealdb.points.ByteHash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Strings that are fixed, and looked up by their UTF-8 bytes. Any thread may use it. */
final class TextSet {
    /** So many slots for a string that most lookups of others end at the first. */
    private static final int SLOTS_PER_TEXT = 8;

    /** Open addressing; null where a slot is free. */
    private final byte[][] slots;

    /**
     * @param texts one or more
     */
    TextSet(List<String> texts) {
        slots = new byte[IntMath.ceilingPowerOfTwo(texts.size() * SLOTS_PER_TEXT)][];
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            slots[slotOf(bytes)] = bytes;
        }
    }

    boolean contains(byte[] text) {
        return slots[slotOf(text)] != null;
    }

    /** The slot that has it, or the free one where it belongs. */
    private int slotOf(byte[] text) {
        int slot = ByteHash.of(text, 0, text.length) & (slots.length - 1);
        while (slots[slot] != null && !Arrays.equals(slots[slot], text)) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }
}
