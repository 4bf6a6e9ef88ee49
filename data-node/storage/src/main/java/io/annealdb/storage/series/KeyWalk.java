package io.annealdb.storage.series;

import org.roaringbitmap.RoaringBitmap;

/** Walks over some series in the order of their keys. For one thread. */
public interface KeyWalk {
    /** Goes to the next series; false after the last. */
    boolean next();

    /** In whose first {@link #length} bytes the key stands; changed by the next step. */
    byte[] key();

    int length();

    int number();

    /**
     * Those of a file.
     *
     * @param range of keys
     */
    static KeyWalk of(SeriesFile file, RoaringBitmap some, KeyRange range) {
        TableCursor cursor = file.keyCursor();
        boolean all = some.contains(file.numbers());
        return new KeyWalk() {
            private boolean begun;

            @Override
            public boolean next() {
                boolean more =
                        begun || range.from() == null
                                ? cursor.next()
                                : cursor.seek(range.from(), range.from().length);
                begun = true;
                while (more && !all && !some.contains(cursor.number())) {
                    more = cursor.next();
                }
                return more
                        && (range.to() == null
                                || cursor.compareTo(range.to(), range.to().length) < 0);
            }

            @Override
            public byte[] key() {
                return cursor.key();
            }

            @Override
            public int length() {
                return cursor.length();
            }

            @Override
            public int number() {
                return cursor.number();
            }
        };
    }
}
