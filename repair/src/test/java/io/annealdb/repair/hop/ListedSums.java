package io.annealdb.repair.hop;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesSums;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sums of series whose keys are in memory. */
final class ListedSums {
    private ListedSums() {}

    static SeriesSums of(ItemHash hash, Map<SeriesKey, CellDigest> sums) {
        List<SeriesKey> keys = new ArrayList<>(sums.keySet());
        SeriesSums.Builder out = new SeriesSums.Builder();
        for (int number = 0; number < keys.size(); number++) {
            SeriesKey key = keys.get(number);
            out.add(number, hash.series(key).low(), sums.get(key));
        }
        return out.build((numbers, visitor) -> {
            for (int number : numbers) {
                visitor.accept(keys.get(number), number);
            }
        });
    }
}
