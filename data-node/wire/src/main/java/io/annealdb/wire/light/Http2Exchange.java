package io.annealdb.wire.light;

import com.google.common.net.HostAndPort;
import io.annealdb.wire.http2.Frame;
import io.annealdb.wire.tls.SocketTls;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One unary call on an HTTP/2 connection of its own. The request is one frame, and the server may
 * send without limit, so there is no flow control. One thread calls; any may close, which ends
 * that.
 */
final class Http2Exchange implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Http2Exchange.class);
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int STREAM = 1;
    private static final short ENABLE_PUSH = 2;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW = 1 << 30;
    private static final int REFUSED_STREAM = 0x7;
    private static final int CANCEL = 0x8;

    /** Before a message: whether it is compressed, and its length. */
    private static final int PREFIX_BYTES = 5;

    private final String address;
    private final Optional<SocketTls> tls;
    private final int answerBytesMax;

    private Socket socket; // guarded by this, as the next
    private boolean closed;

    private Socket agreed; // the same, or TLS on it
    private DataInputStream in;

    Http2Exchange(String address, Optional<SocketTls> tls, int answerBytesMax) {
        this.address = address;
        this.tls = tls;
        this.answerBytesMax = answerBytesMax;
    }

    /**
     * @return empty if the server has certainly not processed the call
     * @throws ConnectException if nothing listens there
     * @throws IOException if the call may have been processed, but has no answer
     */
    Optional<Answer> call(String method, Metadata headers, byte[] message, LongSupplier nanosLeft)
            throws IOException {
        if (PREFIX_BYTES + message.length > Frame.BYTES_MAX || !opens()) {
            return Optional.empty();
        }
        HeaderBlocks blocks = new HeaderBlocks();
        String scheme = tls.isPresent() ? "https" : "http";
        byte[] block = blocks.request(scheme, address, method, nanosLeft.getAsLong(), headers);
        if (block.length > HeaderBlocks.BYTES_MAX) {
            return Optional.empty();
        }
        ByteBuffer data = ByteBuffer.allocate(PREFIX_BYTES + message.length);
        data.put((byte) 0).putInt(message.length).put(message);
        send(
                new Frame(Frame.SETTINGS, Frame.ACK, 0, new byte[0]),
                new Frame(Frame.HEADERS, Frame.END_HEADERS, STREAM, block),
                new Frame(Frame.DATA, Frame.END_STREAM, STREAM, data.array()));
        try {
            return answer(blocks);
        } catch (EOFException e) {
            throw new IOException("it has closed the connection", e);
        }
    }

    /** Whether the server has accepted the connection, and the certificate if there is one. */
    private boolean opens() throws ConnectException {
        try {
            agreed = connect();
            in = new DataInputStream(new BufferedInputStream(agreed.getInputStream()));
            ByteBuffer settings = ByteBuffer.allocate(2 * (Short.BYTES + Integer.BYTES));
            settings.putShort(ENABLE_PUSH).putInt(0).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW);
            byte[] window = ByteBuffer.allocate(Integer.BYTES).putInt(WINDOW).array();
            agreed.getOutputStream().write(PREFACE.getBytes(StandardCharsets.US_ASCII));
            send(
                    new Frame(Frame.SETTINGS, 0, 0, settings.array()),
                    new Frame(Frame.WINDOW_UPDATE, 0, 0, window));

            return Frame.read(in).type() == Frame.SETTINGS;
        } catch (ConnectException e) {
            throw e;
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("no light connection to {}", address, e);
            return false;
        }
    }

    /** To the first of the host's addresses that takes it. */
    private Socket connect() throws IOException {
        HostAndPort named = HostAndPort.fromString(address);
        InetAddress[] hosts = InetAddress.getAllByName(named.getHost());
        for (int next = 0; ; next++) {
            InetSocketAddress node = new InetSocketAddress(hosts[next], named.getPort());
            Socket plain = newSocket();
            try {
                plain.setTcpNoDelay(true);
                plain.connect(node);
                return tls.isEmpty() ? plain : tls.get().calling(plain, node, "h2");
            } catch (ConnectException e) {
                plain.close();
                if (next == hosts.length - 1) {
                    throw e;
                }
            }
        }
    }

    private synchronized Socket newSocket() throws IOException {
        if (closed) {
            throw new IOException("the call is over");
        }
        socket = new Socket(Proxy.NO_PROXY);
        return socket;
    }

    /** A failure shows in what is read next: the server may have said why before it closed. */
    private void send(Frame... frames) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Frame frame : frames) {
            frame.writeTo(bytes);
        }
        try {
            bytes.writeTo(agreed.getOutputStream());
        } catch (IOException e) {
            LOG.debug("nothing can be sent to {}", address, e);
        }
    }

    private Optional<Answer> answer(HeaderBlocks blocks) throws IOException {
        Optional<Metadata> headers = Optional.empty();
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        while (true) {
            Frame frame = Frame.read(in);
            if (frame.type() == Frame.HEADERS) {
                Metadata read = blocks.read(headerBlock(frame));
                if (frame.has(Frame.END_STREAM)) {
                    Status status = HeaderBlocks.removeStatus(read);
                    Optional<byte[]> message = status.isOk() ? message(data) : Optional.empty();
                    return Optional.of(new Answer(headers, message, status, read));
                }
                headers = Optional.of(read);
            } else if (frame.type() == Frame.DATA) {
                data.writeBytes(frame.content());
                requireMore(frame, data.size());
            } else if (refuses(frame)) {
                return Optional.empty();
            } else {
                reactTo(frame);
            }
        }
    }

    private byte[] headerBlock(Frame first) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.writeBytes(first.content());
        Frame frame = first;
        while (!frame.has(Frame.END_HEADERS)) {
            frame = Frame.read(in);
            if (frame.type() != Frame.CONTINUATION || block.size() > Frame.BYTES_MAX) {
                throw new IOException("the headers of its answer do not end");
            }
            block.writeBytes(frame.payload());
        }
        return block.toByteArray();
    }

    private void requireMore(Frame data, int bytes) throws IOException {
        if (bytes - PREFIX_BYTES > answerBytesMax) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("its answer has more than " + answerBytesMax + " bytes")
                    .asRuntimeException();
        }
        if (data.has(Frame.END_STREAM)) {
            throw new IOException("its answer is not gRPC");
        }
    }

    private static Optional<byte[]> message(ByteArrayOutputStream data) throws IOException {
        byte[] bytes = data.toByteArray();
        if (bytes.length == 0) {
            return Optional.empty();
        }
        if (bytes.length < PREFIX_BYTES
                || bytes[0] != 0
                || ByteBuffer.wrap(bytes).getInt(1) != bytes.length - PREFIX_BYTES) {
            throw new IOException("its answer is not one message");
        }
        return Optional.of(Arrays.copyOfRange(bytes, PREFIX_BYTES, bytes.length));
    }

    private static boolean refuses(Frame frame) throws IOException {
        return switch (frame.type()) {
            case Frame.RST_STREAM -> frame.number(0) == REFUSED_STREAM;
            case Frame.GOAWAY ->
                    frame.number(0) < STREAM
                            || frame.number(Integer.BYTES) == Frame.INADEQUATE_SECURITY;
            default -> false;
        };
    }

    private void reactTo(Frame frame) throws IOException {
        if (frame.type() == Frame.RST_STREAM) {

            throw frame.number(0) == CANCEL
                    ? Status.CANCELLED
                            .withDescription("it has cancelled the call")
                            .asRuntimeException()
                    : Status.INTERNAL.withDescription("it has reset the call").asRuntimeException();
        }
        if (frame.type() == Frame.PING && !frame.has(Frame.ACK)) {
            send(new Frame(Frame.PING, Frame.ACK, 0, frame.payload()));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            LOG.debug("a socket does not close", e);
        }
    }
}
