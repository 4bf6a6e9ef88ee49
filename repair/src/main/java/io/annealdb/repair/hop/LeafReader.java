package io.annealdb.repair.hop;

import com.google.common.collect.Iterables;
import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads leaves of one snapshot, whole, or in pages where they may be large. */
final class LeafReader {
    /** Most values of a leaf that is held in memory and talked about; a larger one is cut. */
    static final int LEAF_VALUES_MAX = 1 << 16;

    /** Likewise, bytes of its strings. */
    static final long LEAF_TEXT_BYTES_MAX = 4 << 20;

    /** A page ends after the point with which it reaches so many rows, or soon after. */
    private static final int PAGE_ROWS = 1 << 13;

    /** Or so many bytes of strings. */
    private static final long PAGE_TEXT_BYTES = 1 << 20;

    /** Takes the pages of a leaf, in order of time; none is empty. */
    interface Pages {
        void page(Leaf page) throws IOException;
    }

    private final ReplicaSnapshot snapshot;
    private final GridGeometry grid;
    private final ItemHash hash;
    private final Findings findings;
    private final List<Delete> hiding;
    private final SliceSet within;

    /**
     * @param findings notified of what is left out
     * @param hiding deletes that the snapshot may not know: what they hide is left out
     */
    LeafReader(
            ReplicaSnapshot snapshot,
            GridGeometry grid,
            ItemHash hash,
            Findings findings,
            List<Delete> hiding) {
        this(snapshot, grid, hash, findings, hiding, SliceSet.ALL);
    }

    private LeafReader(
            ReplicaSnapshot snapshot,
            GridGeometry grid,
            ItemHash hash,
            Findings findings,
            List<Delete> hiding,
            SliceSet within) {
        this.findings = findings;
        this.snapshot = snapshot;
        this.grid = grid;
        this.hash = hash;
        this.hiding = hiding;
        this.within = within;
    }

    /** A reader that leaves out all other slices of each window. */
    LeafReader within(SliceSet slices) {
        return new LeafReader(snapshot, grid, hash, findings, hiding, slices);
    }

    /**
     * All of it, without a point if the series is not there; empty if its strings are too long
     * together to be held in memory.
     */
    Optional<Leaf> read(SeriesKey series, int window, Slice slice) throws IOException {
        List<Rows> parts = new ArrayList<>();
        long textBytesLeft = LEAF_TEXT_BYTES_MAX;
        for (SliceSet.Span span : spans(window, slice)) {
            Rows part =
                    snapshot.versions(
                            series, span.first(), span.last(), Integer.MAX_VALUE, textBytesLeft);
            textBytesLeft -= part.textBytes();
            if (textBytesLeft <= 0) {
                return Optional.empty();
            }
            if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return Optional.of(leaf(series, parts.size() == 1 ? parts.get(0) : concat(parts)));
    }

    private static Rows concat(List<Rows> parts) {
        Rows.Builder all = Rows.builder();
        parts.forEach(all::add);
        return all.build();
    }

    private List<SliceSet.Span> spans(int window, Slice slice) {
        return within.spans(grid, window, slice.first(grid, window), slice.last(grid, window));
    }

    private Leaf leaf(SeriesKey series, Rows rows) throws IOException {
        Leaf leaf = new Leaf(series, rows, hash, hiding);
        if (leaf.hiddenTimes().length > 0) {
            findings.hidden(leaf);
        }
        return leaf;
    }

    void pages(SeriesKey series, int window, Slice slice, Pages to) throws IOException {
        for (SliceSet.Span span : spans(window, slice)) {
            pages(series, span.first(), span.last(), to);
        }
    }

    /** All that a pass has of its series at hand, whatever the windows and slices. */
    void pages(SeriesPass pass, Pages to) throws IOException {
        for (Rows rows = pass.nextPage(PAGE_ROWS, PAGE_TEXT_BYTES);
                !rows.isEmpty();
                rows = pass.nextPage(PAGE_ROWS, PAGE_TEXT_BYTES)) {
            give(pass.series(), rows, to);
        }
    }

    private void give(SeriesKey series, Rows rows, Pages to) throws IOException {
        Leaf page = leaf(series, rows);
        if (page.size() > 0) {
            to.page(page);
        }
    }

    private void pages(SeriesKey series, long first, long last, Pages to) throws IOException {
        for (long from = first; from <= last; ) {
            Rows rows = snapshot.versions(series, from, last, PAGE_ROWS, PAGE_TEXT_BYTES);
            if (rows.isEmpty()) {
                return;
            }
            give(series, rows, to);
            long end = rows.time(rows.size() - 1);
            if (end == last) {
                return;
            }
            from = end + 1;
        }
    }

    /** The sum of a slice; where deletes may hide some of it, read page by page. */
    CellDigest sum(SeriesKey series, int window, Slice slice) throws IOException {
        CellDigest[] sum = {CellDigest.EMPTY};
        if (Iterables.any(hiding, delete -> delete.series().matches(series))) {
            pages(series, window, slice, page -> sum[0] = sum[0].plus(page.digest()));
        } else {
            for (SliceSet.Span span : spans(window, slice)) {
                sum[0] = sum[0].plus(snapshot.versionSum(series, span.first(), span.last()));
            }
        }
        return sum[0];
    }
}
