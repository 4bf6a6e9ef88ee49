package io.annealdb.storage.index;

import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;

/** A read has outlived its database's index. Queries take it as any failure of a disk. */
public final class ClosedSeriesException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    ClosedSeriesException(String path) {
        super(
                path + " is closed: the database has left this node, or the node stops",
                new ClosedChannelException());
    }
}
