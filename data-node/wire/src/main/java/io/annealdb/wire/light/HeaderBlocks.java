package io.annealdb.wire.light;

import com.twitter.hpack.Decoder;
import com.twitter.hpack.Encoder;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.TimeUnit;

/** gRPC's metadata as the header blocks of one HTTP/2 connection. For one thread. */
final class HeaderBlocks {
    /** As gRPC takes them. */
    static final int BYTES_MAX = 8192;

    /** What HTTP/2 begins with. */
    private static final int TABLE_BYTES = 4096;

    /** gRPC has eight digits for it. */
    private static final long TIMEOUT_MILLIS_MAX = 99_999_999;

    private static final Metadata.Key<String> STATUS = text("grpc-status");
    private static final Metadata.Key<String> MESSAGE = text("grpc-message");

    private final Decoder decoder = new Decoder(BYTES_MAX, TABLE_BYTES);
    private final Encoder encoder = new Encoder(0);

    byte[] request(String scheme, String authority, String method, long nanosLeft, Metadata headers)
            throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        long millis = Math.min(TimeUnit.NANOSECONDS.toMillis(nanosLeft) + 1, TIMEOUT_MILLIS_MAX);
        write(block, ":method", "POST");
        write(block, ":scheme", scheme);
        write(block, ":authority", authority);
        write(block, ":path", "/" + method);
        write(block, "content-type", "application/grpc");
        write(block, "te", "trailers");
        write(block, "grpc-timeout", Math.max(1, millis) + "m");
        for (String name : headers.keys()) {
            if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
                for (byte[] value : headers.getAll(binary(name))) {
                    write(block, name, Base64.getEncoder().withoutPadding().encodeToString(value));
                }
            } else {
                for (String value : headers.getAll(text(name))) {
                    write(block, name, value);
                }
            }
        }
        return block.toByteArray();
    }

    private void write(ByteArrayOutputStream block, String name, String value) throws IOException {
        encoder.encodeHeader(
                block,
                name.getBytes(StandardCharsets.US_ASCII),
                value.getBytes(StandardCharsets.US_ASCII),
                false);
    }

    Metadata read(byte[] block) throws IOException {
        Metadata headers = new Metadata();
        try {
            decoder.decode(
                    new ByteArrayInputStream(block),
                    (name, value, sensitive) ->
                            put(headers, new String(name, StandardCharsets.US_ASCII), value));
        } catch (IllegalArgumentException e) {
            throw new IOException("its answer has a malformed header", e);
        }
        if (decoder.endHeaderBlock()) {
            throw new IOException("its answer has more than " + BYTES_MAX + " bytes of headers");
        }
        return headers;
    }

    private static void put(Metadata headers, String name, byte[] value) {
        if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
            headers.put(binary(name), Base64.getDecoder().decode(value));
        } else if (!name.startsWith(":")) {
            headers.put(text(name), new String(value, StandardCharsets.US_ASCII));
        }
    }

    /** Takes how a call has ended out of its trailers. */
    static Status removeStatus(Metadata trailers) throws IOException {
        String code = trailers.get(STATUS);
        String message = trailers.get(MESSAGE);
        trailers.discardAll(STATUS);
        trailers.discardAll(MESSAGE);
        try {
            return Status.fromCodeValue(Integer.parseInt(code))
                    .withDescription(message == null ? null : percentDecoded(message));
        } catch (IllegalArgumentException e) {
            throw new IOException("its answer is not gRPC", e);
        }
    }

    private static String percentDecoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static Metadata.Key<String> text(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static Metadata.Key<byte[]> binary(String name) {
        return Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER);
    }
}
