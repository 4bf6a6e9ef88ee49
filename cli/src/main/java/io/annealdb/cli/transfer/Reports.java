package io.annealdb.cli.transfer;

import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Makes the report of an import. */
final class Reports {
    private Reports() {}

    static ImportReport ofDryRun(TallyFile tally, Collection<String> damaged, List<String> notes)
            throws IOException {
        LongSummaryStatistics values =
                tally.sorted().mapToLong(Tally.Measurement::values).summaryStatistics();
        return new ImportReport(
                false,
                values.getCount(),
                values.getSum(),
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
            TallyFile tally,
            Comparison comparison,
            Expiry expiry,
            Collection<String> damaged,
            List<String> refused,
            List<String> notes)
            throws IOException {
        List<String> refusals = new ArrayList<>(refused);
        // Where all may have expired, nobody may take that for a success.
        boolean anyKept =
                tally.sorted()
                        .anyMatch(each -> !expiry.touches(each.name(), each.days().lastKey()));
        boolean refusedAsOld = anyKept && refusals.removeIf(LineSender::isOfExpiry);
        // The day on which a policy begins has expired in part, and only a refusal tells of that.
        int margin = refusedAsOld ? 0 : 1;
        Findings findings =
                new Findings(day ->
                        anyKept && expiry.touches(day.name(), day.day().toEpochDay() + margin));
        LongSummaryStatistics values = new LongSummaryStatistics();
        comparison
                .of(tally.sorted().peek(each -> values.accept(each.values())))
                .forEach(findings::add);

        List<String> all = new ArrayList<>(notes);
        if (refusedAsOld || findings.expiredValues() > 0) {
            all.add(
                    "points that are older than their policy keeps them are left out; to get"
                            + " them, give it a longer duration and run this again");
        }
        return new ImportReport(
                true,
                values.getCount(),
                values.getSum() - findings.expiredValues(),
                List.copyOf(damaged),
                refusals,
                findings.firstMissing(),
                findings.missingDays(),
                findings.daysWithMore(),
                all);
    }
}
