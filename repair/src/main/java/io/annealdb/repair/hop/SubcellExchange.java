package io.annealdb.repair.hop;

import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import io.annealdb.points.Each;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.sketch.Sketch;
import io.annealdb.repair.sketch.SketchDifference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Narrows cells that differ to their subcells, where both sides keep sums of these: then a
 * comparison reads the series of what differs, and not a cell of a hundred thousand others for each
 * value that is missing.
 *
 * <p>A sketch must grow with the number of subcells that differ. Where the counts of values allow
 * for very many, one cell of each window shows whether they are few series with many values, or
 * most series, as after an outage; then the window's cells stay whole.
 */
final class SubcellExchange {
    /** A subcell that differs is an item of each side, and each takes 1.4 symbols. */
    private static final int SYMBOLS_PER_DIFFERENCE = 3;

    /** Without a sample, a sketch has one symbol for so many subcells at most. */
    private static final int SYMBOLS_SHARE = 2;

    /** Symbols of a sketch beyond its estimate, and beyond its share. */
    private static final int SYMBOLS_MIN = 64;

    /** Subcells of one sketch, unless a cell has more; it bounds the heap and the messages. */
    private static final int SKETCH_SUBCELLS_MAX = 1 << 17;

    /**
     * A cell in which both sides have values, and that differs.
     *
     * @param valuesApart how many values one side has more
     */
    record Shared(Cell cell, long valuesApart) {}

    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final int salt;
    private final List<SubcellSet> found = new ArrayList<>();

    private SubcellSums sums; // cut as the coarser ones of both sides

    SubcellExchange(ReplicaSnapshot snapshot, HopTalk talk, int salt) {
        this.snapshot = snapshot;
        this.talk = talk;
        this.salt = salt;
    }

    /**
     * Once only.
     *
     * @param windows a bit for each that will be read
     * @return what differs in these cells; those of which it could not be found out, whole
     */
    SubcellSet narrow(List<Shared> cells, long windows) throws IOException {
        sums = snapshot.subcellSums(windows).orElse(null);
        if (sums == null || cells.isEmpty()) {
            return SubcellSet.ALL;
        }
        // The successor sums the files of all these windows at once, and says how finely.
        int bits = ask(setOf(cells), 0, 1).bits();
        if (bits == 0) {
            return SubcellSet.ALL;
        }
        sums = bits < sums.bits() ? sums.folded(bits) : sums;
        int cellsMax = Math.max(1, SKETCH_SUBCELLS_MAX >> bits - GridGeometry.BUCKET_BITS);
        for (List<Shared> part : Lists.partition(cells, cellsMax)) {
            compare(part);
        }
        if (found.isEmpty()) {
            return SubcellSet.ALL;
        }
        SubcellSet.Builder all = new SubcellSet.Builder(bits, CellSet.NONE);
        found.forEach(all::addAll);
        SubcellSet differing = all.build();
        talk.ask(new Question.Narrow(differing), Answer.Subcells.class);
        snapshot.narrow(differing);
        return differing;
    }

    private void compare(List<Shared> cells) throws IOException {
        SubcellItems own = itemsOf(cells);
        long expected = Math.max(cells.size(), Each.sum(cells, Shared::valuesApart));
        int symbolsMax = own.size() / SYMBOLS_SHARE;
        if (SYMBOLS_PER_DIFFERENCE * expected <= symbolsMax + SYMBOLS_MIN) {
            differing(own, expected, symbolsMax).ifPresent(found::add);
            return;
        }
        for (List<Shared> ofWindow :
                Multimaps.asMap(Multimaps.index(cells, each -> each.cell.window())).values()) {
            compareBySample(ofWindow);
        }
    }

    private void compareBySample(List<Shared> cells) throws IOException {
        SubcellItems sample = itemsOf(cells.subList(0, 1));
        Optional<SubcellSet> first =
                differing(sample, Math.max(1, cells.get(0).valuesApart), sample.size());
        first.ifPresent(found::add);
        List<Shared> others = cells.subList(1, cells.size());
        if (first.isPresent() && !others.isEmpty()) {
            SubcellItems own = itemsOf(others);
            long expected = (long) Math.max(1, first.get().size()) * others.size();
            differing(own, expected, own.size()).ifPresent(found::add);
        }
    }

    private SubcellItems itemsOf(List<Shared> cells) {
        return SubcellItems.of(sums, sums.bits(), setOf(cells), salt);
    }

    /**
     * By one sketch; empty if too many differ.
     *
     * @param expected how many subcells differ, about
     */
    private Optional<SubcellSet> differing(SubcellItems own, long expected, int symbolsMax)
            throws IOException {
        int most = Math.min(symbolsMax + SYMBOLS_MIN, Question.SeriesSymbols.COUNT_MAX);
        Sketch theirs = Sketch.NONE;
        long more = SYMBOLS_MIN + SYMBOLS_PER_DIFFERENCE * expected;
        while (theirs.size() < most) {
            int count = (int) Math.min(more, most - theirs.size());
            Answer.Subcells answer = ask(own.cells(), theirs.size(), count);
            if (answer.bits() != own.bits()) {
                break; // it has taken a new snapshot
            }
            theirs = theirs.followedBy(answer.symbols());
            Optional<Set<Long>> difference = SketchDifference.of(own.hashes(), theirs);
            if (difference.isPresent()) {
                return Optional.of(own.among(difference.get()));
            }
            more = theirs.size();
        }
        return Optional.empty();
    }

    private Answer.Subcells ask(CellSet cells, int from, int count) throws IOException {
        Answer.Subcells answer =
                talk.ask(
                        new Question.SubcellSymbols(salt, from, count, sums.bits(), cells),
                        Answer.Subcells.class);
        if (answer.bits() != 0 && answer.symbols().size() != count) {
            throw new IOException(
                    "the successor answered with %d symbols, not %d"
                            .formatted(answer.symbols().size(), count));
        }
        return answer;
    }

    private static CellSet setOf(List<Shared> cells) {
        CellSet.Builder set = CellSet.builder();
        cells.forEach(each -> set.add(each.cell.window(), each.cell.bucket()));
        return set.build();
    }
}
