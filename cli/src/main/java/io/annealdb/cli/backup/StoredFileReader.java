package io.annealdb.cli.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.zip.CRC32C;

/**
 * Reads a file of a store in pieces. Its failures are of a kind of their own: a disk that has no
 * room for the pieces says nothing against the backup.
 */
final class StoredFileReader implements Closeable {
    static final int PIECE_BYTES = 1 << 20;

    private final InputStream in;
    private final CRC32C crc;

    /** The store does not give the file; the message follows its name in a sentence. */
    static final class UnreadableException extends IOException {
        private static final long serialVersionUID = 1;

        UnreadableException(IOException cause) {
            super(
                    cause instanceof NoSuchFileException
                            ? "is gone"
                            : "cannot be read: " + cause.getMessage(),
                    cause);
        }
    }

    /**
     * @param crc is updated with all that is read
     */
    StoredFileReader(BackupStore store, String path, CRC32C crc) throws UnreadableException {
        this.crc = crc;
        try {
            this.in = store.open(path);
        } catch (IOException e) {
            throw new UnreadableException(e);
        }
    }

    /** Empty at the end. */
    byte[] next() throws UnreadableException {
        try {
            byte[] piece = in.readNBytes(PIECE_BYTES);
            crc.update(piece);
            return piece;
        } catch (IOException e) {
            throw new UnreadableException(e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
