package io.annealdb.storage.inspect;

import io.annealdb.points.Shape;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.block.BadBlock;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockFileScrub;
import io.annealdb.storage.block.FileSummary;
import io.annealdb.storage.disk.Directory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads every block of a file, past those that are bad. */
final class BlockFileInspection {
    /** Of no shard, so that sums which cannot be computed are not compared. */
    private static final GridGeometry NO_GRID =
            new GridGeometry(TimeRange.ALL, new HashKey(0x6E6F, 0x6E65));

    private final Directory directory;

    BlockFileInspection(Directory directory) {
        this.directory = directory;
    }

    /**
     * @param grid of the shard, if it is known: the sums of the footer are checked by it
     */
    void inspect(String path, Optional<GridGeometry> grid, Findings findings) throws IOException {
        int[] series = new int[1];
        BlockFile file;
        try {
            file = BlockFile.open(directory, path, BlockFile.Observer.NONE, key -> series[0]++);
        } catch (DamagedException e) {
            findings.damaged(
                    "the footer cannot be read, so no block can be found: " + e.getMessage());
            return;
        }
        try {
            describe(file, series[0], findings);
            readBlocks(new BlockFileScrub(file, grid.orElse(NO_GRID)), findings);
        } finally {
            file.retire(() -> {});
        }
        if (grid.isEmpty()) {
            findings.note(
                    "the sums of the footer were not checked: no shards.log above names the shard");
        }
    }

    private static void readBlocks(BlockFileScrub scrub, Findings findings) {
        while (true) {
            try {
                if (scrub.step(1) == 0) {
                    return;
                }
            } catch (DamagedException | UncheckedIOException failure) {
                DamagedException e = asDamage(failure);
                Optional<BadBlock> bad = scrub.passOver(e);
                bad.ifPresent(findings::damaged);
                if (bad.isEmpty()) {
                    findings.damaged(e.getMessage());
                    return;
                }
            }
        }
    }

    /** Nothing is set aside here, so a read that fails need not be told from a bad sector. */
    private static DamagedException asDamage(RuntimeException failure) {
        return failure instanceof DamagedException damage
                ? damage
                : new DamagedException("it cannot be read: " + failure.getCause().getMessage());
    }

    private static void describe(BlockFile file, int series, Findings findings) {
        FileSummary summary = file.summary();
        findings.holds("series", series);
        findings.holds("blocks", file.blockCount());
        findings.holds("rows", summary.rows());
        findings.holds("values", summary.values());
        findings.holdsTimes(summary.minTime(), summary.maxTime());
        findings.holds("leastStamp", summary.minStamp().toString());
        findings.holds("highestStamp", summary.maxStamp().toString());
        Map<String, Set<Shape.Column>> measurements = new HashMap<>();
        file.forEachShape((name, shape) ->
                measurements
                        .computeIfAbsent(name, first -> new LinkedHashSet<>())
                        .addAll(shape.columns()));
        findings.holds(
                "measurements",
                measurements.entrySet().stream()
                        .map(BlockFileInspection::fields)
                        .map(String::intern) // thousands of files say the same
                        .sorted()
                        .toList());
    }

    private static String fields(Map.Entry<String, Set<Shape.Column>> measurement) {
        return measurement.getKey()
                + ": "
                + measurement.getValue().stream()
                        .map(column -> column.name() + " " + column.type().influxName())
                        .sorted()
                        .collect(Collectors.joining(", "));
    }
}
