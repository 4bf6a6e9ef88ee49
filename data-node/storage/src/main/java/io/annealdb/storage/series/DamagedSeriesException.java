package io.annealdb.storage.series;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A series file is not what was written. Deliberately no {@code DamagedException}: whoever reads a
 * shard takes that for damage of the shard's own files and sets them aside, while a series file
 * holds no data.
 */
public final class DamagedSeriesException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    private final String path;

    /**
     * @param what is wrong with the file; follows its path in the message
     */
    DamagedSeriesException(String path, String what) {
        super(path + " " + what, new IOException(path + " " + what));
        this.path = path;
    }

    public String path() {
        return path;
    }
}
