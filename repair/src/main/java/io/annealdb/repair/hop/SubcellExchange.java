package io.annealdb.repair.hop;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.sketch.Sketch;
import io.annealdb.repair.sketch.SketchDifference;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Narrows cells that differ to their subcells, where both sides keep sums of these: then a
 * comparison reads the series of what differs, and not a cell of a hundred thousand others for each
 * value that is missing.
 */
final class SubcellExchange {
    /**
     * With more symbols than one for so many subcells, too many differ: all series are compared.
     */
    private static final int SYMBOLS_SHARE = 2;

    /** Symbols of a sketch, at first and in all. */
    private static final int SYMBOLS_MIN = 64;

    private static final int SYMBOLS_MAX = 1 << 17;

    private final ReplicaSnapshot snapshot;
    private final HopTalk talk;
    private final int salt;

    SubcellExchange(ReplicaSnapshot snapshot, HopTalk talk, int salt) {
        this.snapshot = snapshot;
        this.talk = talk;
        this.salt = salt;
    }

    /**
     * @param cells that both sides have values in, and that differ
     * @param windows a bit for each that will be read
     * @param valuesApart how many values one side has more, about
     * @return what differs in these cells; all of them, whole, if it could not be found out
     */
    SubcellSet narrow(CellSet cells, long windows, long valuesApart) throws IOException {
        Optional<SubcellSums> sums = snapshot.subcellSums(windows);
        if (sums.isEmpty() || cells.isEmpty()) {
            return SubcellSet.ALL;
        }
        SubcellSet differing = differing(sums.get(), cells, valuesApart);
        if (differing != SubcellSet.ALL) {
            talk.ask(new Question.Narrow(differing), Answer.Subcells.class);
            snapshot.narrow(differing);
        }
        return differing;
    }

    private SubcellSet differing(SubcellSums sums, CellSet cells, long valuesApart)
            throws IOException {
        SubcellItems own = SubcellItems.of(sums, sums.bits(), cells, salt);
        Sketch theirs = Sketch.NONE;
        // A subcell that differs is an item of each side, and each takes 1.4 symbols.
        long more = SYMBOLS_MIN + 3 * Math.max(cells.size(), valuesApart);
        Optional<Set<Long>> difference = Optional.empty();
        while (difference.isEmpty()) {
            int most = own.hashes().length / SYMBOLS_SHARE + SYMBOLS_MIN;
            int left = Math.min(most, SYMBOLS_MAX) - theirs.size();
            if (left <= 0) {
                return SubcellSet.ALL;
            }
            Answer.Subcells answer =
                    talk.ask(
                            new Question.SubcellSymbols(
                                    salt,
                                    theirs.size(),
                                    (int) Math.min(more, left),
                                    own.bits(),
                                    cells),
                            Answer.Subcells.class);
            if (answer.bits() == 0) {
                return SubcellSet.ALL;
            }
            if (answer.bits() != own.bits()) {
                own = SubcellItems.of(sums, answer.bits(), cells, salt);
            }
            theirs = theirs.followedBy(answer.symbols());
            difference = SketchDifference.of(own.hashes(), theirs);
            more = theirs.size();
        }
        return own.among(difference.get());
    }
}
