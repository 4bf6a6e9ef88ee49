package io.annealdb.storage.block;

import io.annealdb.storage.log.LogFormat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.roaringbitmap.RoaringBitmap;

/**
 * The side file of a block file's {@link SeriesTable}, which spares an opening the lookup of each
 * key. The numbers in it are durable once their series are in series files. Until then it may be
 * provisional: it holds for as long as the newest series have the same keys in the same order.
 */
final class SeriesTableFile {
    private static final LogFormat FORMAT = new LogFormat("ANBI", 2);
    static final PageFile.Kind DURABLE = new PageFile.Kind(".index", FORMAT);

    /** Ends as the other, so that earlier releases know it for a side file. */
    static final PageFile.Kind PROVISIONAL = new PageFile.Kind(".provisional.index", FORMAT);

    /** With more bytes of keys, series are moved into a series file for the sake of this one. */
    private static final int WAITING_KEY_BYTES_MAX = 1 << 20;

    /** The lowest {@link SeriesNumbering#storedEnd} of a database with a series file. */
    private static final int ANY_SERIES_FILE = 1;

    private enum State {
        MISSING,
        /** A provisional one is there, or has been tried. */
        PROVISIONAL,
        /** A durable one is there, or has been tried. */
        DONE
    }

    private final BlockFile file;
    private final List<PageFile> opened;
    private volatile State state = State.DONE;

    /**
     * @param opened takes the files that are opened, to close them
     */
    SeriesTableFile(BlockFile file, List<PageFile> opened) {
        this.file = file;
        this.opened = opened;
    }

    /** Finds out which one is there; reads neither. */
    void find() throws IOException {
        if (!PageFile.exists(file, DURABLE)) {
            state = PageFile.exists(file, PROVISIONAL) ? State.PROVISIONAL : State.MISSING;
        }
    }

    void markMissing() {
        state = State.MISSING;
    }

    void giveUp() {
        state = State.DONE;
    }

    /** Whether it is written without waiting until its series are in series files. */
    boolean isUrgent() {
        return file.rawBytes(Sections.SERIES) > WAITING_KEY_BYTES_MAX;
    }

    /** Empty if there is none whose numbers stand for the same series still. */
    Optional<SeriesTable> read(SeriesNumbering numbering) throws IOException {
        Optional<SeriesTable> table = read(DURABLE, numbering);
        if (table.isEmpty()) {
            table = read(PROVISIONAL, numbering);
            state = table.isPresent() ? State.PROVISIONAL : State.MISSING;
        }
        return table;
    }

    private Optional<SeriesTable> read(PageFile.Kind kind, SeriesNumbering numbering)
            throws IOException {
        Optional<PageFile> pages = PageFile.open(file, kind);
        if (pages.isEmpty()) {
            return Optional.empty();
        }
        opened.add(pages.get());
        Optional<SeriesTable> table = SeriesTable.paged(file, pages.get(), numbering);
        if (table.isEmpty()) {
            opened.remove(pages.get());
            pages.get().close();
        }
        return table;
    }

    /**
     * @param ids of its series; null if they have not been read, so they may be in any series file
     */
    PendingIndex pending(RoaringBitmap ids, int seriesCount) {
        State current = state;
        return current == State.DONE
                ? PendingIndex.NONE
                : new PendingIndex(
                        ids == null ? ANY_SERIES_FILE : end(ids),
                        current == State.MISSING ? seriesCount : 0);
    }

    private static int end(RoaringBitmap ids) {
        return ids.isEmpty() ? 0 : ids.last() + 1;
    }

    /** Moves a table into its side file, as {@link BlockFile#writeIndex} says. */
    void write(SeriesTable table, SeriesNumbering numbering, boolean provisionally)
            throws IOException {
        if (state == State.DONE) {
            return;
        }
        if (isUrgent() || end(table.numbers) <= numbering.storedEnd()) {
            state = State.DONE;
            replace(DURABLE, table, numbering, numbering.store(table.numbers));
        } else if (provisionally && state == State.MISSING) {
            state = State.PROVISIONAL;
            long meaning = numbering.storeProvisionally(table.numbers);
            replace(PROVISIONAL, table, numbering, meaning);
        }
    }

    private void replace(
            PageFile.Kind kind, SeriesTable table, SeriesNumbering numbering, long meaning)
            throws IOException {
        // Asked last: the shard may have been dropped meanwhile.
        if (meaning == 0 || !file.observer().allowsSideFile(0)) {
            return;
        }
        table.writeBeside(file, kind, meaning);
        Optional<PageFile> pages = PageFile.open(file, kind);
        if (pages.isPresent()) {
            opened.add(pages.get());
            pages.get().takeHead();
            table.moveTo(file, pages.get(), numbering);
            PageFile.Kind other = kind == DURABLE ? PROVISIONAL : DURABLE;
            file.directory().remove(SideFiles.path(file.path(), other.suffix()));
        }
    }
}
