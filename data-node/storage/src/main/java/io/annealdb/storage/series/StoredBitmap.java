package io.annealdb.storage.series;

import java.nio.ByteBuffer;
import org.roaringbitmap.ArrayContainer;
import org.roaringbitmap.CharIterator;
import org.roaringbitmap.Container;
import org.roaringbitmap.ContainerPointer;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.buffer.ImmutableRoaringBitmap;
import org.roaringbitmap.buffer.MappeableContainer;
import org.roaringbitmap.buffer.MappeableContainerPointer;

/**
 * Intersects a serialized bitmap with some series, in place. It may span all series of a file; only
 * the containers that both have are looked at, each of 65,536 numbers. For one use.
 */
final class StoredBitmap {
    /** Probing for so many numbers costs less than copying a container. */
    private static final int PROBED_MAX = 64;

    private final MappeableContainerPointer stored;
    private final ContainerPointer wanted;

    StoredBitmap(byte[] bytes, int from, int to, RoaringBitmap some) {
        stored =
                new ImmutableRoaringBitmap(ByteBuffer.wrap(bytes, from, to - from))
                        .getContainerPointer();
        wanted = some.getContainerPointer();
    }

    RoaringBitmap intersection() {
        RoaringBitmap both = new RoaringBitmap();
        for (; seekSharedKey(); wanted.advance()) {
            Container shared = sharedNumbers();
            if (!shared.isEmpty()) {
                both.append(wanted.key(), shared);
            }
        }
        return both;
    }

    boolean intersects() {
        for (; seekSharedKey(); wanted.advance()) {
            if (isProbed() ? !probed().isEmpty() : copied().intersects(wanted.getContainer())) {
                return true;
            }
        }
        return false;
    }

    private boolean seekSharedKey() {
        while (stored.hasContainer() && wanted.getContainer() != null) {
            if (stored.key() < wanted.key()) {
                stored.advance();
            } else if (stored.key() > wanted.key()) {
                wanted.advance();
            } else {
                return true;
            }
        }
        return false;
    }

    private Container sharedNumbers() {
        return isProbed() ? probed() : copied().iand(wanted.getContainer());
    }

    private boolean isProbed() {
        return wanted.getCardinality() <= PROBED_MAX;
    }

    private Container copied() {
        return stored.getContainer().toContainer();
    }

    private Container probed() {
        MappeableContainer numbers = stored.getContainer();
        Container shared = new ArrayContainer();
        for (CharIterator each = wanted.getContainer().getCharIterator(); each.hasNext(); ) {
            char number = each.next();
            if (numbers.contains(number)) {
                shared = shared.add(number);
            }
        }
        return shared;
    }
}
