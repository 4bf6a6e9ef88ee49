package io.annealdb.storage.index;

import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * The group of each of many series, by their measurement and some tags. One thread fills it; then
 * any may ask for keys.
 *
 * <p>Groups form a tree: the root has no name, its children are measurements, and each further
 * level adds a value of a tag. A series that is missing a tag skips that level.
 */
public final class TagGroups implements AutoCloseable {
    static final int ROOT = 0;

    /** The level of measurements; tags count from 0. */
    static final int MEASUREMENTS = -1;

    private static final int PAGE_BITS = 14;
    private static final int PAGE_SERIES = 1 << PAGE_BITS;

    /** With its key, and without its names. */
    private static final int GROUP_BYTES = 256;

    private record Group(int parent, int level, String name) {}

    private final List<String> tags;
    private final Semaphore heapLeft;
    private final int firstPage;
    private final char[][] pages; // null where all series are in the first group
    private final List<Group> groups = new ArrayList<>();
    private final Map<Group, Integer> numbers = new HashMap<>();
    private int initial = ROOT;
    private SeriesKey[] keys; // each null until asked for; racy, since any thread makes the same
    private int heapBytes;

    /**
     * @param first the lowest number of a series
     * @param last the highest
     * @param heapLeft in bytes; what it takes is given back when it is closed
     */
    TagGroups(List<String> tags, int first, int last, Semaphore heapLeft) {
        this.tags = tags;
        this.heapLeft = heapLeft;
        this.firstPage = first >>> PAGE_BITS;
        this.pages = new char[(last >>> PAGE_BITS) - firstPage + 1][];
        groups.add(new Group(ROOT, MEASUREMENTS - 1, ""));
    }

    /** Puts all series into a group, before any is moved. */
    void beginWith(int group) {
        initial = group;
    }

    int size() {
        return groups.size();
    }

    int levelOf(int group) {
        return groups.get(group).level;
    }

    /**
     * The group of those series of a group that have a name.
     *
     * @return -1 if it is new, and there is no room for it
     */
    int child(int parent, int level, String name) {
        Group child = new Group(parent, level, name);
        Integer known = numbers.get(child);
        if (known != null) {
            return known;
        }
        if (groups.size() > Character.MAX_VALUE || !reserve(GROUP_BYTES + nameBytes(child))) {
            return -1;
        }
        numbers.put(child, groups.size());
        groups.add(child);
        return groups.size() - 1;
    }

    /** As a text, in the bytes of its key, and parsed. */
    private int nameBytes(Group group) {
        int characters = 0;
        for (Group each = group; each.level >= MEASUREMENTS; each = groups.get(each.parent)) {
            characters += each.name.length() + (each.level < 0 ? 0 : tags.get(each.level).length());
        }
        return 3 * characters;
    }

    private boolean reserve(int bytes) {
        boolean reserved = heapLeft.tryAcquire(bytes);
        heapBytes += reserved ? bytes : 0;
        return reserved;
    }

    public int groupOf(int series) {
        char[] page = pages[(series >>> PAGE_BITS) - firstPage];
        int group = page == null ? ROOT : page[series & PAGE_SERIES - 1];
        return group == ROOT ? initial : group;
    }

    /**
     * @return false if there is no room
     */
    boolean move(int series, int group) {
        int page = (series >>> PAGE_BITS) - firstPage;
        if (pages[page] == null) {
            if (!reserve(Character.BYTES * PAGE_SERIES)) {
                return false;
            }
            pages[page] = new char[PAGE_SERIES];
        }
        pages[page][series & PAGE_SERIES - 1] = (char) group;
        return true;
    }

    /** No series is moved after this. */
    void finish() {
        keys = new SeriesKey[groups.size()];
    }

    /** With the measurement of a group and its values of the tags; another object each time. */
    public SeriesKey newKey(int group) {
        SeriesKey key = keys[group];
        if (key == null) {
            key = key(group);
            keys[group] = key;
        }
        return key.copy();
    }

    /** Hashed and parsed once, for all its copies. */
    private SeriesKey key(int number) {
        Map<String, String> values = new HashMap<>();
        Group group = groups.get(number);
        for (; group.level > MEASUREMENTS; group = groups.get(group.parent)) {
            values.put(tags.get(group.level), group.name);
        }
        return SeriesKey.of(group.name, values).prepared();
    }

    @Override
    public void close() {
        heapLeft.release(heapBytes);
        heapBytes = 0;
    }
}
