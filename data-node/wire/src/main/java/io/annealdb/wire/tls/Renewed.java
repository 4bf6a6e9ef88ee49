package io.annealdb.wire.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What was read from files, and is read again when somebody asks and one of them has changed. While
 * they cannot be used, such as between the renewal of a certificate and that of its key, what was
 * read before stays in use. Any thread may ask.
 */
final class Renewed<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Renewed.class);

    interface Reader<T> {
        /**
         * @throws IOException with a line for the operator
         */
        T read() throws IOException;
    }

    private final List<Path> files;
    private final Reader<T> reader;
    private List<Object> seen; // guarded by this
    private boolean failed; // guarded by this
    private volatile T value;

    /**
     * @throws IOException if what is there at first cannot be used
     */
    Renewed(List<Path> files, Reader<T> reader) throws IOException {
        this.files = files;
        this.reader = reader;
        this.seen = state();
        this.value = reader.read();
    }

    synchronized T get() {
        List<Object> state = state();
        boolean changed = !state.equals(seen);
        if (changed || failed) { // chmod and chown cure a failure without changing the state
            seen = state;
            try {
                value = reader.read();
                failed = false;
                LOG.info("{} changed, and was read again.", files);
            } catch (IOException e) {
                failed = true;
                if (changed) {
                    LOG.warn("{}. What was read before stays in use.", e.getMessage());
                }
            }
        }
        return value;
    }

    /** What was read last, without a look at the files. */
    T known() {
        return value;
    }

    private List<Object> state() {
        List<Object> state = new ArrayList<>();
        for (Path file : files) {
            try {
                BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
                state.add(is.lastModifiedTime());
                state.add(is.size());
                state.add(String.valueOf(is.fileKey()));
            } catch (IOException e) {
                state.add(e.getClass());
            }
        }
        return state;
    }
}
