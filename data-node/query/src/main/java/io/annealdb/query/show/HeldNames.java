package io.annealdb.query.show;

import io.annealdb.points.Page;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Names that are held all at once, since to find them again for each page would cost too much. For
 * one thread.
 */
final class HeldNames<T extends Page.Name<T>> implements PagedNames.Source<T> {
    /** An entry of a tree. */
    private static final int ENTRY_BYTES = 40;

    private final LongConsumer holding;
    private final Consumer<Consumer<T>> search;
    private NavigableSet<T> names;

    /**
     * @param holding notified how many more bytes of heap they take; ends the work by throwing
     * @param search tells every name, in any order; called when the first page is asked for
     */
    HeldNames(LongConsumer holding, Consumer<Consumer<T>> search) {
        this.holding = holding;
        this.search = search;
    }

    @Override
    public Page<T> page(Page.Wanted<T> wanted) {
        if (names == null) {
            names = new TreeSet<>();
            search.accept(name -> {
                if (names.add(name)) {
                    holding.accept(ENTRY_BYTES + name.heapBytes());
                }
            });
        }
        Page.Builder<T> page = new Page.Builder<>(wanted);
        for (T name : wanted.after() == null ? names : names.tailSet(wanted.after(), false)) {
            if (page.isLeftOut(name)) {
                break;
            }
            page.add(name);
        }
        return page.build();
    }
}
