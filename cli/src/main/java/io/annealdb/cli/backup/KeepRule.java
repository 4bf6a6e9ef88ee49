package io.annealdb.cli.backup;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which backups stay: {@code 7d,4w,12m} keeps the newest of each of the last seven days that have
 * one, of four weeks, and of twelve months. The newest always stays. Backups of each cluster, and
 * of each part, count by themselves.
 */
public final class KeepRule {
    private static final Pattern PART = Pattern.compile("(\\d+)([dwmy])");

    /** How earlier releases name the part of a backup with a start or an end, whichever. */
    private static final String UNKNOWN_TIME = "of some time";

    private record Part(int count, Function<LocalDate, Object> period) {}

    private final List<Part> parts = new ArrayList<>();

    /**
     * @throws IllegalArgumentException if it is none
     */
    public KeepRule(String text) {
        for (String part : text.split(",")) {
            Matcher matcher = PART.matcher(part.strip());
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "\"" + text + "\" says not what to keep; write it as 7d,4w,12m");
            }
            parts.add(new Part(Integer.parseInt(matcher.group(1)), period(matcher.group(2))));
        }
    }

    private static Function<LocalDate, Object> period(String unit) {
        return switch (unit) {
            case "d" -> day -> day;
            case "w" ->
                    day ->
                            day.get(IsoFields.WEEK_BASED_YEAR)
                                    + "-"
                                    + day.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case "m" -> day -> day.getYear() + "-" + day.getMonthValue();
            default -> LocalDate::getYear;
        };
    }

    /**
     * @param backups the newest last
     */
    public Set<BackupManifest> kept(List<BackupManifest> backups) {
        Set<BackupManifest> kept = new HashSet<>();
        backups.stream()
                .collect(Collectors.groupingBy(KeepRule::content))
                .values()
                .forEach(alike -> keep(alike, kept));
        return kept;
    }

    /** The same for backups of which a later one can stand for an earlier one. */
    private static List<String> content(BackupManifest backup) {
        boolean known = !backup.part().endsWith(UNKNOWN_TIME);
        return List.of(backup.cluster(), backup.part(), known ? "" : backup.name());
    }

    /** One without all its shards stays until a whole one follows, and takes the place of none. */
    private void keep(List<BackupManifest> alike, Set<BackupManifest> kept) {
        List<BackupManifest> whole =
                alike.stream().filter(backup -> backup.missing().isEmpty()).toList();
        int newest = whole.isEmpty() ? 0 : alike.indexOf(whole.getLast());
        kept.addAll(alike.subList(newest, alike.size()));
        for (Part part : parts) {
            Set<Object> periods = new HashSet<>();
            for (int i = whole.size() - 1; i >= 0 && periods.size() < part.count; i--) {
                LocalDate day =
                        Instant.parse(whole.get(i).begun()).atZone(ZoneOffset.UTC).toLocalDate();
                if (periods.add(part.period.apply(day))) {
                    kept.add(whole.get(i));
                }
            }
        }
    }
}
