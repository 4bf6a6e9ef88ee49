package io.annealdb.storage.shard.read;

import io.annealdb.storage.index.TagGroups;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.roaringbitmap.PeekableIntIterator;
import org.roaringbitmap.RoaringBitmap;

/**
 * Series that are in no file, each under the key of its group. They come in the order of their
 * numbers: agents send them in about that order, so the rows of neighbours lie together in a cache.
 *
 * @param numbers at least one; not to be changed
 */
record CacheCandidates(RoaringBitmap numbers, TagGroups groups) implements Candidates {
    @Override
    public int size() {
        return numbers.getCardinality();
    }

    @Override
    public List<Candidates> parts(int partsMax) {
        int size = size();
        int count = Math.min(partsMax, size);
        List<Candidates> parts = new ArrayList<>(count);
        for (long part = 0; part < count; part++) {
            long first = numbers.select((int) (size * part / count));
            long last = numbers.select((int) (size * (part + 1) / count) - 1);
            parts.add(new CacheCandidates(numbers.selectRange(first, last + 1), groups));
        }
        return parts;
    }

    @Override
    public Iterator<Candidate> iterator() {
        PeekableIntIterator ids = numbers.getIntIterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return ids.hasNext();
            }

            @Override
            public Candidate next() {
                if (!ids.hasNext()) {
                    throw new NoSuchElementException("no more series");
                }
                int id = ids.next();
                return new Candidate(groups.newKey(groups.groupOf(id)), id);
            }
        };
    }
}
