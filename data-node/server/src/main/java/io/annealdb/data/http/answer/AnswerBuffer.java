package io.annealdb.data.http.answer;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Holds back the beginning of an answer, so that a small one can still be taken back, and its
 * headers can still say what was learnt while it was made. When more than {@code bytesMax} have
 * gathered, or at a {@link #flush}, the reply begins and what follows streams.
 *
 * <pre>
 *   holding ── full, flush or finish ──▶ streaming
 * </pre>
 *
 * For one thread.
 */
public final class AnswerBuffer extends TextBuffer {
    /** Begins the reply, headers first; asked once, when the first byte leaves. */
    public interface Opening {
        /**
         * @param completeBytes the length of the whole answer if it is known, else -1
         */
        OutputStream open(long completeBytes) throws IOException;
    }

    private static final int FIRST_BYTES = 4096;

    /** The buffer grows to this also after a flush has begun the reply early. */
    private static final int WRITE_BYTES = 64 << 10;

    private final int bytesMax;
    private final Opening opening;
    private long sent;
    private OutputStream reply;

    /**
     * @param bytesMax how much is held back at most; also the size of the largest write
     */
    public AnswerBuffer(int bytesMax, Opening opening) {
        super(Math.min(FIRST_BYTES, bytesMax));
        this.bytesMax = bytesMax;
        this.opening = opening;
    }

    /** Whether the reply has begun: its headers are gone. */
    public boolean streaming() {
        return reply != null;
    }

    /** A place to come back to as long as nothing behind it has left. */
    long mark() {
        return sent + size;
    }

    /**
     * Takes back all since a mark.
     *
     * @return false if some of it has left; then nothing happens
     */
    boolean rollBack(long mark) {
        if (mark < sent) {
            return false;
        }
        size = (int) (mark - sent);
        return true;
    }

    /** Sends what there is, now. */
    void flush() {
        try {
            send(-1);
            reply.flush();
        } catch (IOException e) {
            throw new ClientGoneException(e);
        }
    }

    /** Sends the rest. */
    void finish() {
        try {
            send(streaming() ? -1 : size);
            reply.close();
        } catch (IOException e) {
            throw new ClientGoneException(e);
        }
    }

    @Override
    protected void makeRoom() {
        if (held.length < (streaming() ? Math.min(bytesMax, WRITE_BYTES) : bytesMax)) {
            held = Arrays.copyOf(held, Math.min(bytesMax, held.length * 2));
            return;
        }
        try {
            send(-1);
        } catch (IOException e) {
            throw new ClientGoneException(e);
        }
    }

    private void send(long completeBytes) throws IOException {
        if (reply == null) {
            reply = opening.open(completeBytes);
        }
        reply.write(held, 0, size);
        sent += size;
        size = 0;
    }
}
