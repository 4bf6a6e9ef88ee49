package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The keys of a block file, unpacked for a scan and cut into pages, so that each of its parts can
 * begin anywhere. Immutable.
 *
 * <pre>
 *   entry  bytes shared with the key before, 0 in a page's first │ further bytes │ these
 * </pre>
 */
final class KeyPages {
    private static final int PAGE_BYTES = 8 << 10;

    /** The first key is held whole, and is to be a small part of its page. */
    private static final int PAGE_KEYS_MIN = 64;

    private record Page(byte[] firstKey, int firstPlace, byte[] entries) {}

    private final List<Page> pages = new ArrayList<>();
    private final int count;

    /** Reads all keys. */
    KeyPages(Sections.Packed section) {
        SeriesCursor series = new SeriesCursor(section);
        this.count = series.left();
        ByteWriter entries = new ByteWriter(2 * PAGE_BYTES);
        byte[] firstKey = null;
        int firstPlace = 0;
        for (int place = 0; series.next(); place++) {
            if (place == firstPlace) {
                firstKey = series.key().bytes();
            }
            series.writeKey(entries, place == firstPlace);
            boolean full = entries.size() >= PAGE_BYTES && place + 1 - firstPlace >= PAGE_KEYS_MIN;
            if (full || place + 1 == count) {
                pages.add(new Page(firstKey, firstPlace, entries.toBytes()));
                entries.clear();
                firstPlace = place + 1;
            }
        }
    }

    int pageCount() {
        return pages.size();
    }

    byte[] firstKey(int page) {
        return pages.get(page).firstKey;
    }

    /** In the order of keys; of the page after the last, the number of keys. */
    int firstPlace(int page) {
        return page == pages.size() ? count : pages.get(page).firstPlace;
    }

    /** The last page whose first key is not above one; else the first. */
    int pageOf(byte[] key) {
        int low = 0;
        int high = pages.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (Arrays.compareUnsigned(firstKey(middle), key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    byte[] entries(int page) {
        return pages.get(page).entries;
    }
}
