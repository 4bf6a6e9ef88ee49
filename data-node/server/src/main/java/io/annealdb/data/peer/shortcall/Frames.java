package io.annealdb.data.peer.shortcall;

import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.proto.Envelope;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A socket that carries frames: the length of the envelope and of the body, 4 bytes each, then
 * both. An empty frame is a sign of life. One thread reads; any may write.
 */
final class Frames implements Closeable {
    private static final int HEAD_BYTES = 2 * Integer.BYTES;
    private static final int BUFFER_BYTES = 4 << 10;

    /**
     * @param body of a call or its answer
     */
    record Frame(Envelope envelope, byte[] body) {}

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final Lock writing = new ReentrantLock();
    private int begin;
    private int end;

    Frames(Socket socket) throws IOException {
        this.socket = socket;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
        socket.setTcpNoDelay(true);
    }

    /**
     * @param first a byte that was read before
     */
    Frames(Socket socket, int first) throws IOException {
        this(socket);
        buffer[0] = (byte) first;
        end = 1;
    }

    void write(Envelope envelope, byte[] body) throws IOException {
        int envelopeBytes = envelope.getSerializedSize();
        ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + envelopeBytes + body.length);
        frame.putInt(envelopeBytes).putInt(body.length);
        frame.put(envelope.toByteArray()).put(body);
        writing.lock();
        try {
            out.write(frame.array());
        } finally {
            writing.unlock();
        }
    }

    /** Says that this side lives, unless it is just saying more than that. */
    void writeSignOfLife() throws IOException {
        if (writing.tryLock()) {
            try {
                out.write(new byte[HEAD_BYTES]);
            } finally {
                writing.unlock();
            }
        }
    }

    /**
     * Waits until something has come.
     *
     * @return false if nothing has in that time
     * @throws EOFException if the other side has closed
     */
    boolean await(Duration max) throws IOException {
        if (begin < end) {
            return true;
        }
        int withinFrame = socket.getSoTimeout();
        socket.setSoTimeout((int) max.toMillis());
        try {
            fill();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            socket.setSoTimeout(withinFrame);
        }
    }

    /** Whether something has come that nobody has read. */
    boolean isAhead() {
        return begin < end;
    }

    /**
     * @param bodyBytesMax a longer body is refused before there is memory for it
     * @return empty for a sign of life
     * @throws EOFException if the other side has closed
     */
    Optional<Frame> read(int bodyBytesMax) throws IOException {
        ByteBuffer head = ByteBuffer.wrap(bytes(HEAD_BYTES));
        int envelopeBytes = head.getInt();
        int bodyBytes = head.getInt();
        if (envelopeBytes == 0 && bodyBytes == 0) {
            return Optional.empty();
        }
        if (envelopeBytes < 0
                || envelopeBytes > BUFFER_BYTES
                || bodyBytes < 0
                || bodyBytes > bodyBytesMax) {
            throw new IOException("a frame of " + envelopeBytes + " and " + bodyBytes + " bytes");
        }
        try {
            return Optional.of(
                    new Frame(Envelope.parseFrom(bytes(envelopeBytes)), bytes(bodyBytes)));
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("malformed envelope", e);
        }
    }

    /** A small frame comes in one read of the socket. */
    private byte[] bytes(int count) throws IOException {
        byte[] bytes = new byte[count];
        int have = 0;
        while (have < count) {
            if (begin == end) {
                if (count - have >= BUFFER_BYTES) {
                    new DataInputStream(in).readFully(bytes, have, count - have);
                    return bytes;
                }
                fill();
            }
            int some = Math.min(end - begin, count - have);
            System.arraycopy(buffer, begin, bytes, have, some);
            begin += some;
            have += some;
        }
        return bytes;
    }

    private void fill() throws IOException {
        int count = in.read(buffer);
        if (count < 0) {
            throw new EOFException("the other side has closed the connection");
        }
        begin = 0;
        end = count;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // It is of no use any more, closed or not.
        }
    }
}
