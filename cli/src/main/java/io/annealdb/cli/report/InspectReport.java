package io.annealdb.cli.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.annealdb.data.report.Json;
import io.annealdb.storage.block.BadBlock;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What lies at a path on disk.
 *
 * @param path what was looked at
 * @param bytes of all its files
 */
public record InspectReport(String path, boolean whole, long bytes, List<InspectedFile> files) {
    /**
     * One file.
     *
     * @param holds what is in it, by name; times in RFC 3339
     * @param advice what to do about damage; null if there is none
     */
    public record InspectedFile(
            String path,
            String kind,
            int version,
            long bytes,
            boolean whole,
            Map<String, Object> holds,
            List<String> notes,
            List<Damage> damage,
            String advice) {}

    /** What is wrong, and which block it is, if it is one. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Damage(
            String what,
            Integer block,
            Long offset,
            Integer length,
            String series,
            Integer rows,
            String start,
            String end) {}

    public static InspectReport of(Path root, Path target, Inspection found) {
        return new InspectReport(
                target.toString(),
                found.whole(),
                found.bytes(),
                found.files().stream().map(file -> file(root, file)).toList());
    }

    private static InspectedFile file(Path root, FileReport file) {
        Map<String, Object> holds = new LinkedHashMap<>();
        file.holds()
                .forEach((name, what) ->
                        holds.put(name, what instanceof Instant time ? Json.timeOf(time) : what));
        return new InspectedFile(
                root.resolve(file.path()).toString(),
                file.kind(),
                file.version(),
                file.bytes(),
                file.whole(),
                holds,
                file.notes(),
                file.damage().stream().map(InspectReport::damage).toList(),
                file.advice().isEmpty() ? null : file.advice());
    }

    private static Damage damage(FileReport.Damage damage) {
        if (damage.block().isEmpty()) {
            return new Damage(damage.what(), null, null, null, null, null, null, null);
        }
        BadBlock block = damage.block().get();
        return new Damage(
                damage.what(),
                block.number(),
                block.offset(),
                block.bytes(),
                block.series().toString(),
                block.rows(),
                Json.timeOfNanos(block.minTime()),
                Json.timeOfNanos(block.maxTime()));
    }
}
