package io.annealdb.repair.hop;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesSums;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.LeafRef;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.sketch.Sketch;
import io.annealdb.repair.sketch.SketchDifference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * From cells that differ to the series that do. A short list of sums is asked for as it is; of a
 * long one a part first, which tells about how many series differ, and then for the rest whatever
 * comes to fewer bytes:
 *
 * <pre>
 *   list of sums        14 bytes for each series that is there
 *   sketch of the sums  about 33 bytes for each that differs ({@link Sketch})
 *   nothing             if both, and what follows, came to more than the values themselves
 * </pre>
 */
final class SeriesExchange {
    /** Most series of the cells that are compared at a time, unless a single cell has more. */
    static final int BATCH_SERIES = 1 << 15;

    private static final int LIST_ENTRY_BYTES = 14;
    private static final int LIST_BYTES_SMALL = 4 << 10;
    private static final int PROBE_BYTES = 2 << 10;

    /** A probe may take one cell of so many. */
    private static final int PROBE_SHARE = 4;

    /** After so many series the rate at which they differ is known well enough. */
    private static final int RATE_SERIES_MIN = 64;

    /** What the talk about a leaf takes, at least. */
    private static final int LEAF_BYTES = 40;

    private static final int VALUE_BYTES = 2;

    /** What a series takes beside its values when it is sent: its key, which is like others. */
    private static final int KEY_BYTES = 6;

    /**
     * A hop whose talk stays below finds out exactly, whatever the values themselves would cost.
     */
    private static final int TALK_BYTES_FREE = 64 << 10;

    /** A cell that differs, and the sums of this node's series in it. */
    record CellSeries(Cell cell, SeriesSums sums) {
        void forEachKey(Consumer<SeriesKey> visitor) {
            BitSet all = new BitSet();
            all.set(0, sums.size());
            sums.forEachKey(all, (key, place) -> visitor.accept(key));
        }
    }

    /** Where it puts what it finds. */
    interface Found {
        /** The successor lacks all of it, or is to be sent all of it. */
        void missing(Cell cell, SeriesKey series);

        /**
         * @param theirs what the successor says of it, if known
         */
        void differing(LeafRef ref, SeriesKey series, CellDigest own, Optional<Answer.Sum> theirs);
    }

    private final HopTalk talk;
    private final HopMeter meter;
    private final Found found;
    private final boolean exact;
    private final int salt;

    private long listed; // series of this node in lists so far
    private long differing; // items of a sketch that the difference in these would have been

    /**
     * Differing items per series in the last sketch. It sizes the next, since each further round
     * hashes all series again.
     */
    private double sketchedRate;

    /**
     * @param exact whether to find out what differs at any price
     */
    SeriesExchange(HopTalk talk, HopMeter meter, Found found, boolean exact, int salt) {
        this.talk = talk;
        this.meter = meter;
        this.found = found;
        this.exact = exact;
        this.salt = salt;
    }

    void compare(List<CellSeries> cells) throws IOException {
        if (seriesIn(cells) * LIST_ENTRY_BYTES <= LIST_BYTES_SMALL) {
            list(cells);
            return;
        }
        List<CellSeries> rest = listed < RATE_SERIES_MIN ? probe(cells) : cells;
        if (!rest.isEmpty()) {
            chooseFor(rest);
        }
    }

    private static long seriesIn(List<CellSeries> cells) {
        return cells.stream().mapToLong(cell -> cell.sums.size()).sum();
    }

    /** Lists some cells, spread over all, and returns the others. */
    private List<CellSeries> probe(List<CellSeries> cells) throws IOException {
        long wanted = PROBE_BYTES / LIST_ENTRY_BYTES;
        long stride = Math.max(PROBE_SHARE, seriesIn(cells) / wanted);
        List<CellSeries> probed = new ArrayList<>();
        List<CellSeries> rest = new ArrayList<>();
        for (int i = 0; i < cells.size(); i++) {
            (i % stride == stride / 2 ? probed : rest).add(cells.get(i));
        }
        list(probed);
        return rest;
    }

    private void chooseFor(List<CellSeries> cells) throws IOException {
        long series = seriesIn(cells);
        double rate = listed < RATE_SERIES_MIN ? 0 : (differing + 1.0) / (listed + 1.0);
        double items = Math.max(cells.size(), rate * series);
        int symbols = symbolsFor(items);
        long sketchBytes = (long) symbols * Sketch.SYMBOL_BYTES;
        long listBytes = series * LIST_ENTRY_BYTES;
        long talkBytes = Math.min(sketchBytes, listBytes) + (long) (items / 2 * LEAF_BYTES);
        if (dearerThanValues(talkBytes, cells)) {
            stream(cells);
        } else if (sketchBytes > listBytes / 4 * 3) {
            list(cells);
        } else {
            sketch(cells, Math.max(symbols, symbolsFor(sketchedRate * series)), listBytes);
        }
    }

    private static int symbolsFor(double items) {
        return (int) (1.4 * items + 3 * Math.sqrt(items)) + 4;
    }

    private boolean dearerThanValues(long talkBytes, List<CellSeries> cells) {
        long values = cells.stream().mapToLong(cell -> cell.sums.values()).sum();
        return !exact
                && talkBytes > VALUE_BYTES * values + KEY_BYTES * seriesIn(cells)
                && meter.metadataBytes() + talkBytes > TALK_BYTES_FREE;
    }

    private void stream(List<CellSeries> cells) {
        for (CellSeries cell : cells) {
            meter.notCompared(cell.sums.values());
            cell.forEachKey(series -> found.missing(cell.cell, series));
        }
    }

    private void list(List<CellSeries> cells) throws IOException {
        for (int done = 0; done < cells.size(); ) {
            List<CellSeries> rest = cells.subList(done, cells.size());
            List<List<Answer.SeriesSum>> answered =
                    talk.ask(
                                    new Question.Series(
                                            salt, rest.stream().map(CellSeries::cell).toList()),
                                    Answer.Series.class)
                            .cells();
            if (answered.isEmpty() || answered.size() > rest.size()) {
                throw new IOException("the successor answered about no cell");
            }
            for (int i = 0; i < answered.size(); i++) {
                compare(rest.get(i), answered.get(i));
            }
            done += answered.size();
        }
    }

    private void compare(CellSeries own, List<Answer.SeriesSum> answered) {
        Map<Integer, List<Answer.Sum>> theirs = new HashMap<>();
        for (Answer.SeriesSum each : answered) {
            theirs.computeIfAbsent(each.tag(), tag -> new ArrayList<>(1)).add(each.sum());
        }
        Map<Integer, Integer> sharing = sharing(own.sums);
        BitSet unequal = new BitSet();
        for (int place = 0; place < own.sums.size(); place++) {
            int tag = LeafRef.tag(own.sums.name(place));
            List<Answer.Sum> sums = theirs.getOrDefault(tag, List.of());
            boolean equal =
                    sums.size() == 1
                            && sharing.get(tag) == 1
                            && sums.get(0).folded() == Salted.fold(own.sums.sum(place), salt);
            unequal.set(place, !equal);
        }
        own.sums.forEachKey(
                unequal,
                (key, place) -> {
                    int tag = LeafRef.tag(own.sums.name(place));
                    List<Answer.Sum> sums = theirs.getOrDefault(tag, List.of());
                    if (sums.isEmpty()) {
                        found.missing(own.cell, key);
                    } else {
                        boolean one = sums.size() == 1 && sharing.get(tag) == 1;
                        found.differing(
                                one ? LeafRef.tagged(own.cell, tag) : LeafRef.keyed(own.cell, key),
                                key,
                                own.sums.sum(place),
                                one ? Optional.of(sums.get(0)) : Optional.empty());
                    }
                });
        int equal = own.sums.size() - unequal.cardinality();
        listed += own.sums.size();
        differing += own.sums.size() + answered.size() - 2L * equal;
    }

    /** By tag, how many series have it. */
    private static Map<Integer, Integer> sharing(SeriesSums sums) {
        Map<Integer, Integer> byTag = new HashMap<>();
        for (int place = 0; place < sums.size(); place++) {
            byTag.merge(LeafRef.tag(sums.name(place)), 1, Integer::sum);
        }
        return byTag;
    }

    private void sketch(List<CellSeries> cells, int firstSymbols, long bytesMax)
            throws IOException {
        long[] items = cells.stream().flatMapToLong(cell -> items(cell, salt)).toArray();
        List<Cell> asked = cells.stream().map(CellSeries::cell).toList();
        Sketch theirs = Sketch.NONE;
        int more = firstSymbols;
        Optional<Set<Long>> difference = Optional.empty();
        while (difference.isEmpty()) {
            long all = (long) theirs.size() + more;
            if (all * Sketch.SYMBOL_BYTES > bytesMax || all > Question.SeriesSymbols.COUNT_MAX) {
                sketchedRate = 0;
                list(cells);
                return;
            }
            Sketch symbols =
                    talk.ask(
                                    new Question.SeriesSymbols(salt, theirs.size(), more, asked),
                                    Answer.Symbols.class)
                            .symbols();
            if (symbols.size() != more) {
                throw new IOException("the successor answered with " + symbols.size() + " symbols");
            }
            theirs = theirs.followedBy(symbols);
            difference = SketchDifference.of(items, theirs);
            more = theirs.size() / 2;
        }
        sketchedRate = (double) difference.get().size() / items.length;
        int at = 0;
        for (CellSeries cell : cells) {
            BitSet unequal = new BitSet();
            for (int place = 0; place < cell.sums.size(); place++) {
                unequal.set(place, difference.get().contains(items[at++]));
            }
            if (!unequal.isEmpty()) {
                report(cell, unequal);
            }
        }
    }

    private void report(CellSeries cell, BitSet unequal) {
        Map<Integer, Integer> sharing = sharing(cell.sums);
        cell.sums.forEachKey(
                unequal,
                (key, place) -> {
                    int tag = LeafRef.tag(cell.sums.name(place));
                    LeafRef ref =
                            sharing.get(tag) > 1
                                    ? LeafRef.keyed(cell.cell, key)
                                    : LeafRef.tagged(cell.cell, tag);
                    found.differing(ref, key, cell.sums.sum(place), Optional.empty());
                });
    }

    /** The series of a cell with their sums, as a sketch names them. */
    static LongStream items(CellSeries cell, int salt) {
        return IntStream.range(0, cell.sums.size())
                .mapToLong(place -> {
                    long name = cell.sums.name(place) + cell.cell.index();
                    long sum = cell.sums.sum(place).folded();
                    return Salted.item(sum ^ ItemHash.mix(name), salt);
                });
    }
}
