package io.annealdb.cli.transfer;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the differences of a {@link Comparison} come to, however many they are. */
final class Findings {
    private final Predicate<Comparison.Difference> hasExpired;
    private final NavigableSet<Comparison.Difference> firstMissing =
            new TreeSet<>(
                    Comparator.comparing(Comparison.Difference::name)
                            .thenComparing(Comparison.Difference::day));
    private long missingDays;
    private long daysWithMore;
    private long expiredValues;

    /**
     * @param hasExpired whether values are rightly missing on such a day
     */
    Findings(Predicate<Comparison.Difference> hasExpired) {
        this.hasExpired = hasExpired;
    }

    void add(Comparison.Difference day) {
        long missing = day.there().values() - day.here().values();
        if (missing < 0) {
            daysWithMore++;
        } else if (missing > 0 && hasExpired.test(day)) {
            expiredValues += missing;
        } else {
            missingDays++;
            firstMissing.add(day);
            if (firstMissing.size() > ImportReport.DAYS_MAX) {
                firstMissing.removeLast();
            }
        }
    }

    /** The first of the {@link #missingDays}, by measurement and day. */
    List<ImportReport.Day> firstMissing() {
        return firstMissing.stream().map(ImportReport.Day::of).toList();
    }

    /** With fewer values than in the source, or another sum. */
    long missingDays() {
        return missingDays;
    }

    long daysWithMore() {
        return daysWithMore;
    }

    long expiredValues() {
        return expiredValues;
    }
}
