package io.annealdb.storage.block;

import io.annealdb.points.Each;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Rows of numbers in pages. The pages are in the heap, or in a {@link PageFile} from which they are
 * read on demand. If that file fails, the table is rebuilt in the heap. For any thread.
 */
final class IndexTable {
    /** What a {@link PageFile} keeps of each page. */
    private static final int ENTRY_BYTES = 20;

    private final int rows;
    private volatile IndexPage[] resident; // null while the pages are on disk
    private volatile Stored stored;

    private record Stored(PageFile file, int firstPage, Supplier<IndexTable> rebuilt) {}

    IndexTable(List<IndexPage> pages) {
        this.rows = (int) Each.sum(pages, IndexPage::rows);
        this.resident = pages.toArray(IndexPage[]::new);
    }

    /** To be read only after {@link #moveTo}. */
    IndexTable(int rows) {
        this.rows = rows;
    }

    int rows() {
        return rows;
    }

    int pageCount() {
        return rows + Stretch.LENGTH - 1 >>> Stretch.LENGTH_BITS;
    }

    long get(int row, int column) {
        return page(row >>> Stretch.LENGTH_BITS).columns()[column].get(row & Stretch.LENGTH - 1);
    }

    /** Holds the page that it read last. For one thread. */
    final class Cursor {
        private int page = -1;
        private Stretch[] columns;

        long get(int row, int column) {
            if (row >>> Stretch.LENGTH_BITS != page) {
                columns = page(row >>> Stretch.LENGTH_BITS).columns();
                page = row >>> Stretch.LENGTH_BITS;
            }
            return columns[column].get(row & Stretch.LENGTH - 1);
        }
    }

    IndexPage page(int number) {
        IndexPage[] all = resident;
        if (all != null) {
            return all[number];
        }
        Stored source = stored;
        IndexPage page = source.file.page(source.firstPage + number);
        return page != null ? page : rebuild()[number];
    }

    private synchronized IndexPage[] rebuild() {
        if (resident == null) {
            resident = stored.rebuilt.get().resident;
        }
        return resident;
    }

    void write(IndexPage.Sink sink) throws IOException {
        for (int number = 0; number < pageCount(); number++) {
            sink.add(page(number));
        }
    }

    /**
     * Reads its pages from a file from here on, and lets go of those in the heap.
     *
     * @param rebuilt makes the same table in the heap
     */
    synchronized void moveTo(PageFile file, int firstPage, Supplier<IndexTable> rebuilt) {
        stored = new Stored(file, firstPage, rebuilt);
        resident = null;
    }

    /** Without the pages that are cached. */
    long heapBytes() {
        IndexPage[] all = resident;
        return all == null
                ? (long) ENTRY_BYTES * pageCount()
                : Each.sum(Arrays.asList(all), IndexPage::heapBytes);
    }
}
