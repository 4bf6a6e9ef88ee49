package io.annealdb.query.rows;

import com.google.common.base.CharMatcher;
import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.TagValue;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.ShardSource;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * The values that some series of one measurement have of a tag, in all shards together and in
 * order. A page is asked for when it is reached. For one thread.
 */
final class TagValuePages extends AbstractIterator<String> {
    /** Heap of a usual value in a page; longer ones take more pages. */
    private static final long VALUE_BYTES = 128;

    private static final CharMatcher PLAIN = CharMatcher.ascii().and(CharMatcher.isNot('|'));

    /**
     * Where values are listed, and how many at a time.
     *
     * @param pageBytes heap for values that are being listed
     */
    record Source(OpenShards shards, List<ShardSource> stored, long pageBytes) {
        /**
         * @param expected how many will be read, about
         */
        Iterator<String> values(SeriesPredicate where, String tag, long expected) {
            long count = Math.min(expected, pageBytes / 2 / VALUE_BYTES) + 1;
            return new TagValuePages(this, where, tag, count * VALUE_BYTES);
        }
    }

    private final Source source;
    private final SeriesPredicate where;
    private final String tag;
    private final long bytes;
    private Iterator<TagValue> left = Collections.emptyIterator();
    private TagValue after;
    private boolean more = true;

    private TagValuePages(Source source, SeriesPredicate where, String tag, long bytes) {
        this.source = source;
        this.where = where;
        this.tag = tag;
        this.bytes = bytes;
    }

    /**
     * Whether a value is before all that follow it in the order of groups too, those aside that
     * begin with it. Pages are in the order of UTF-16, groups in that of bytes joined by bars.
     */
    static boolean isPlain(String value) {
        return PLAIN.matchesAllOf(value);
    }

    @Override
    protected String computeNext() {
        if (!left.hasNext() && more) {
            Page.Wanted<TagValue> wanted = new Page.Wanted<>(after, bytes);
            Page<TagValue> page =
                    source.shards()
                            .mergedPage(
                                    source.stored(),
                                    wanted,
                                    some -> new NameQuestion.TagValues(where, Set.of(tag), some));
            left = page.names().iterator();
            after = Iterables.getLast(page.names(), null);
            more = page.more();
        }
        return left.hasNext() ? left.next().value() : endOfData();
    }
}
