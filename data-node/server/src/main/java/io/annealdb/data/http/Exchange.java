package io.annealdb.data.http;

import io.annealdb.data.account.Access;
import io.annealdb.data.http.answer.AnswerBuffer;
import io.annealdb.data.http.answer.AnswerFormat;
import io.annealdb.data.http.answer.CsvAnswer;
import io.annealdb.data.http.answer.Epoch;
import io.annealdb.data.http.answer.JsonAnswer;
import io.annealdb.data.http.answer.MsgpackAnswer;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.query.Spill;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.NanoTime;

/** One request and the reply to it. For one thread at a time. */
final class Exchange {
    /** InfluxDB cuts the header there; the body says all. */
    private static final int ERROR_HEADER_CHARS_MAX = 1024;

    /** How much of a body that nobody wants is read, so that the connection can go on. */
    private static final int UNWANTED_BYTES_MAX = 256 * 1024;

    private final Request request;
    private final Response response;
    private final Callback callback;
    private final String id;
    private final Parameters query;
    private PacedBody body; // null until somebody reads it
    private PrefetchedBody prefetched; // null unless an event loop has read of it
    private boolean passedOver;
    private Access access;
    private Function<AnswerBuffer, AnswerFormat> errorFormat;

    Exchange(Request request, Response response, Callback callback, String id) {
        this.request = request;
        this.response = response;
        this.callback = callback;
        this.id = id;
        this.query = Parameters.parse(request.getHttpURI().getQuery());
        // Silence counts against a client that is waited for, not against one that waits.
        request.addIdleTimeoutListener(silent -> false);
        this.errorFormat =
                switch (QueryEndpoint.accepted(header("Accept"))) {
                    case "csv" -> buffer -> new CsvAnswer(buffer, Epoch.RFC3339);
                    case "msgpack" ->
                            buffer ->
                                    new MsgpackAnswer(
                                            buffer,
                                            Epoch.RFC3339,
                                            Integer.MAX_VALUE,
                                            () -> Spill.NONE);
                    default -> buffer -> new JsonAnswer(buffer, Epoch.RFC3339, false);
                };
    }

    String id() {
        return id;
    }

    /** Lets the sender do what they may. */
    void admit(Access what) {
        access = what;
    }

    /**
     * @throws IllegalStateException if nobody has asked who sends the request
     */
    Access access() {
        if (access == null) {
            throw new IllegalStateException("it is not known who sends " + path());
        }
        return access;
    }

    String method() {
        return request.getMethod();
    }

    String path() {
        return Request.getPathInContext(request);
    }

    /** The address that the request comes from. */
    String sender() {
        return Request.getRemoteAddr(request);
    }

    /** The parameters of the URL. */
    Parameters query() {
        return query;
    }

    /** Empty if the request does not have it. */
    String header(String name) {
        String value = request.getHeaders().get(name);
        return value == null ? "" : value;
    }

    /** -1 if it is not announced. */
    long contentLength() {
        return request.getLength();
    }

    InputStream body() {
        if (body == null) {
            body =
                    new PacedBody(
                            prefetched == null
                                    ? Request.asInputStream(request)
                                    : prefetched.stream(),
                            NanoTime::now);
        }
        return body;
    }

    /** The body, if all of it has arrived; {@link #body} still has it. Does not block. */
    Optional<byte[]> prefetchBody() {
        prefetched = new PrefetchedBody(request);
        return prefetched.whole();
    }

    /** Calls a listener if the connection breaks while the request is served. */
    void onBroken(Runnable listener) {
        request.addFailureListener(failure -> listener.run());
    }

    /**
     * Reads the request to its end.
     *
     * @return says whether the client has closed its connection; for any thread, while the request
     *     is served
     */
    BooleanSupplier clientGone() throws IOException {
        passOverBody();
        EndPoint connection = request.getConnectionMetaData().getConnection().getEndPoint();
        return () -> ClosedConnections.isClosed(connection);
    }

    void setHeader(String name, String value) {
        response.getHeaders().put(new HttpField(name, value));
    }

    /** A client that still sends would not see a reply to which the connection is closed. */
    private void passOverBody() throws IOException {
        if (passedOver) {
            return;
        }
        passedOver = true;
        if (body == null && !header("Expect").isEmpty()) {
            closeAfterReply();
            return;
        }
        InputStream rest = body();
        int passed = 1;
        try {
            if (rest.read() < 0) {
                return;
            }
            byte[] unwanted = new byte[4096];
            for (int read = 0; read >= 0; read = rest.read(unwanted)) {
                passed += read;
                if (passed > UNWANTED_BYTES_MAX) {
                    closeAfterReply();
                    return;
                }
            }
        } catch (Refusal tooSlow) {
            closeAfterReply();
        }
    }

    /**
     * From any thread, for a query that waits for its client, and so can neither end nor give back
     * its memory: resets the connection. A client of HTTP/1.0 would take one that is merely closed
     * for the end of the body.
     */
    void abortIfEnded(RunningQuery query) {
        if (!query.isEnded()) {
            return;
        }
        resetOnClose(true);
        endPoint().close();
    }

    private EndPoint endPoint() {
        EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
        while (end instanceof EndPoint.Wrapper encrypted) {
            end = encrypted.unwrap();
        }
        return end;
    }

    private void resetOnClose(boolean reset) {
        try {
            if (endPoint().getTransport() instanceof NetworkChannel socket) {
                socket.setOption(StandardSocketOptions.SO_LINGER, reset ? 0 : -1);
            }
        } catch (IOException e) {
            // It is closed already.
        }
    }

    /** Without chunks only a reset says that a body is cut off, also if the process is killed. */
    private OutputStream resetUnlessWhole(OutputStream out) {
        resetOnClose(true);
        return new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                resetOnClose(false);
                out.close();
            }
        };
    }

    void closeAfterReply() {
        response.getHeaders().put(HttpHeader.CONNECTION, "close");
    }

    boolean replied() {
        return response.isCommitted();
    }

    /** How the refusals of this request are written; by its Accept header if nothing is said. */
    void writeErrorsAs(Function<AnswerBuffer, AnswerFormat> format) {
        errorFormat = format;
    }

    /** A reply without a body. */
    void reply(int status, String contentType) throws IOException {
        passOverBody();
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        if (status != 204) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, 0L);
        }
        Content.Sink.write(response, true, null);
    }

    void reply(int status, String contentType, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try (OutputStream out = open(status, contentType, bytes.length)) {
            if (!method().equals("HEAD")) {
                out.write(bytes);
            }
        }
    }

    void refuse(Refusal refusal) {
        String error = refusal.getMessage();
        // A header has one line of ASCII; the body says it as it is.
        String inHeader = error.replaceAll("\\p{Cntrl}+", " ").replaceAll("\\P{ASCII}", "?");
        setHeader(
                "X-Influxdb-Error",
                inHeader.substring(0, Math.min(inHeader.length(), ERROR_HEADER_CHARS_MAX)));
        String[] contentType = new String[1];
        AnswerBuffer buffer =
                new AnswerBuffer(
                        Integer.MAX_VALUE, bytes -> open(refusal.status(), contentType[0], bytes));
        AnswerFormat format = errorFormat.apply(buffer);
        contentType[0] = format.contentType();
        format.refusal(error);
    }

    /**
     * Begins a reply with a body, compressed if the client accepts that.
     *
     * @param length of the body; -1 if it is not known
     */
    OutputStream open(int status, String contentType, long length) throws IOException {
        passOverBody();
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
        boolean packed =
                status == 200
                        && !response.getHeaders().contains(HttpHeader.CONTENT_ENCODING)
                        && acceptsGzip();
        if (packed) {
            response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
        } else if (length >= 0) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, length);
        } else {
            // Also with "Connection: close": else a body that breaks off looks like a whole one.
            response.getHeaders().put(HttpHeader.TRANSFER_ENCODING, HttpHeaderValue.CHUNKED);
        }
        OutputStream out = Content.Sink.asOutputStream(response);
        if (length < 0
                && request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_0) {
            out = resetUnlessWhole(out);
        }
        return packed ? GzipBody.to(out, length) : out;
    }

    private boolean acceptsGzip() {
        for (String coding : request.getHeaders().getCSV(HttpHeader.ACCEPT_ENCODING, false)) {
            String[] parts = coding.split(";", 2);
            boolean wanted = parts.length == 1 || !parts[1].strip().matches("q=0(\\.0*)?");
            if (parts[0].strip().equalsIgnoreCase("gzip") && wanted) {
                return true;
            }
        }
        return false;
    }

    /** Ends a request whose body is read with a 204. Does not block. */
    void succeededWithoutContent() {
        response.setStatus(204);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
        succeeded();
    }

    void succeeded() {
        callback.succeeded();
    }

    void failed(Throwable failure) {
        callback.failed(failure);
    }
}
