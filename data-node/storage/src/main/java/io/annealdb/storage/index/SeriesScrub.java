package io.annealdb.storage.index;

import io.annealdb.storage.ShardScrub;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.RecordScan;
import io.annealdb.storage.series.DamagedSeriesException;
import io.annealdb.storage.series.SeriesFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads again what a series index has on disk; damage is named in the node's log. */
final class SeriesScrub {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesIndex.class);

    private SeriesScrub() {}

    /**
     * @param files pinned by the caller
     */
    static ShardScrub.Logs ofFiles(List<SeriesFile> files) {
        ShardScrub.Logs all = new ShardScrub.Logs(0, 0);
        for (SeriesFile file : files) {
            all = all.and(new ShardScrub.Logs(file.bytes(), isWhole(file) ? 0 : 1));
        }
        return all;
    }

    private static boolean isWhole(SeriesFile file) {
        try {
            file.check();
            return true;
        } catch (DamagedSeriesException e) {
            return false; // who noticed it has said so
        }
    }

    /** What is damaged there is in memory, until the node ends. */
    static ShardScrub.Logs ofLog(Directory directory, String path, long written)
            throws IOException {
        RecordScan scan;
        try {
            scan = SeriesLog.read(directory, path, key -> {});
        } catch (FileNotFoundException | NoSuchFileException e) {
            return new ShardScrub.Logs(0, 0); // its series have left it, or the database is dropped
        }
        boolean whole = !scan.damaged() && scan.goodEnd() >= written;
        if (!whole) {
            LOG.error(
                    "{} is good up to byte {} of {}. {} {}",
                    path,
                    scan.goodEnd(),
                    written,
                    scan.damage(),
                    SeriesIndex.LOST);
        }
        return new ShardScrub.Logs(scan.size(), whole ? 0 : 1);
    }
}
