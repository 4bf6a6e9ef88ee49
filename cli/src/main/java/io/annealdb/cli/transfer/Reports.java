package io.annealdb.cli.transfer;

import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the report of an import. */
final class Reports {
    private Reports() {}

    static ImportReport ofDryRun(Tally tally, Collection<String> damaged, List<String> notes) {
        AtomicLong measurements = new AtomicLong();
        tally.forEach((name, days) -> measurements.incrementAndGet());
        return new ImportReport(
                false,
                measurements.get(),
                tally.values(),
                List.copyOf(damaged),
                List.of(),
                List.of(),
                0,
                0,
                notes);
    }

    static ImportReport ofMetadata(List<String> notes) {
        List<String> all = new ArrayList<>(notes);
        all.add("no points were asked for");
        return new ImportReport(true, 0, 0, List.of(), List.of(), List.of(), 0, 0, all);
    }

    static ImportReport of(
            Tally tally,
            Comparison comparison,
            Expiry expiry,
            Collection<String> damaged,
            List<String> refused,
            List<String> notes)
            throws IOException {
        List<Comparison.Difference> differences = new ArrayList<>(comparison.of(tally));
        List<String> refusals = new ArrayList<>(refused);
        List<String> all = new ArrayList<>(notes);
        long missing = differences.stream().mapToLong(Reports::missingValues).sum();
        if (isSomethingKept(tally, expiry) && excuse(expiry, differences, refusals)) {
            all.add(
                    "points that are older than their policy keeps them are left out; to get"
                            + " them, give it a longer duration and run this again");
        }
        List<Comparison.Difference> less =
                differences.stream()
                        .filter(each -> each.here().values() <= each.there().values())
                        .toList();
        long expired = missing - differences.stream().mapToLong(Reports::missingValues).sum();
        return new ImportReport(
                true,
                comparison.measurements(),
                tally.values() - expired,
                List.copyOf(damaged),
                refusals,
                less.stream().limit(ImportReport.DAYS_MAX).map(ImportReport.Day::of).toList(),
                less.size(),
                differences.size() - less.size(),
                all);
    }

    /** Where all may have expired, nobody may take that for a success. */
    private static boolean isSomethingKept(Tally tally, Expiry expiry) {
        AtomicBoolean kept = new AtomicBoolean();
        tally.forEach((name, days) -> {
            if (!days.isEmpty() && !expiry.touches(name, days.lastKey())) {
                kept.set(true);
            }
        });
        return kept.get();
    }

    private static long missingValues(Comparison.Difference day) {
        return Math.max(0, day.there().values() - day.here().values());
    }

    /** Takes out what is missing since it has expired; false if there is none. */
    private static boolean excuse(
            Expiry expiry, List<Comparison.Difference> differences, List<String> refusals) {
        boolean refused = refusals.removeIf(LineSender::isOfExpiry);
        // The day on which a policy begins has expired in part, and only a refusal tells of that.
        int margin = refused ? 0 : 1;
        boolean fewer =
                differences.removeIf(day ->
                        missingValues(day) > 0
                                && expiry.touches(day.name(), day.day().toEpochDay() + margin));
        return refused || fewer;
    }
}
