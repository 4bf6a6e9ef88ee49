package io.annealdb.storage.inspect;

import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.SeriesFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads every chunk of a series file. */
final class SeriesFileInspection {
    private final Directory directory;

    SeriesFileInspection(Directory directory) {
        this.directory = directory;
    }

    void inspect(String path, Findings findings) throws IOException {
        SeriesFile file;
        try {
            file = SeriesFile.open(directory, path, () -> {});
        } catch (DamagedSeriesException e) {
            findings.damaged(e.getMessage());
            return;
        }
        try {
            findings.holds("series", file.numbers().getCardinality());
            file.check();
            findings.holds("measurements", measurements(file));
        } catch (DamagedSeriesException e) {
            findings.damaged(e.getMessage());
        } finally {
            file.retire(() -> {});
        }
    }

    private static List<String> measurements(SeriesFile file) {
        List<String> found = new ArrayList<>();
        file.measurements()
                .forEach(
                        file.numbers(),
                        null,
                        name -> {
                            int series = file.measurements().of(name).getCardinality();
                            return found.add(name + ": " + series + " series");
                        });
        return found;
    }
}
