package io.annealdb.wire.light;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.StringValue;
import io.annealdb.wire.http2.Frame;
import io.annealdb.wire.tls.PlainRefusal;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Against gRPC's own server, and against ones that answer badly. */
@Timeout(60)
class LightChannelTest {
    /** It warns of callers that go while it answers. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private static final int ANSWER_BYTES_MAX = 4 << 20;
    private static final Metadata.Key<byte[]> TOKEN =
            Metadata.Key.of("token-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final MethodDescriptor<StringValue, StringValue> METHOD =
            MethodDescriptor.newBuilder(
                            ProtoUtils.marshaller(StringValue.getDefaultInstance()),
                            ProtoUtils.marshaller(StringValue.getDefaultInstance()))
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("test/Do")
                    .build();

    private final AtomicInteger processed = new AtomicInteger();
    private final AtomicInteger fullCalls = new AtomicInteger();
    private final CompletableFuture<Context> silent = new CompletableFuture<>();
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
    private Server server;
    private ManagedChannel full;

    @BeforeEach
    void start() throws IOException {
        GRPC.setLevel(Level.SEVERE);
        server =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .addService(
                                ServerServiceDefinition.builder("test")
                                        .addMethod(METHOD, this::serve)
                                        .build())
                        .build()
                        .start();
        full = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
    }

    @AfterEach
    void stop() throws InterruptedException {
        full.shutdownNow();
        server.shutdownNow().awaitTermination();
    }

    /** Does what the request says; the caller's token comes back in headers and trailers. */
    private ServerCall.Listener<StringValue> serve(
            ServerCall<StringValue, StringValue> call, Metadata headers) {
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(StringValue request) {
                processed.incrementAndGet();
                String[] words = request.getValue().split(" ", 2);
                switch (words[0]) {
                    case "silence" -> silent.complete(Context.current());
                    case "refuse" ->
                            call.close(Status.NOT_FOUND.withDescription(words[1]), token(headers));
                    default -> {
                        call.sendHeaders(token(headers));
                        call.sendMessage(
                                StringValue.of(words[1].repeat(Integer.parseInt(words[0]))));
                        call.close(Status.OK, token(headers));
                    }
                }
            }

            @Override
            public void onCancel() {
                cancelled.complete(null);
            }
        };
    }

    private static Metadata token(Metadata of) {
        Metadata metadata = new Metadata();
        Optional.ofNullable(of.get(TOKEN)).ifPresent(token -> metadata.put(TOKEN, token));
        return metadata;
    }

    private Channel light(int port) {
        return new LightChannel(
                "127.0.0.1:" + port,
                Optional.empty(),
                ANSWER_BYTES_MAX,
                () -> {
                    fullCalls.incrementAndGet();
                    return full;
                });
    }

    private static CallOptions within(long millis) {
        return CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    private static String call(Channel channel, String request) {
        return ClientCalls.blockingUnaryCall(
                        channel, METHOD, within(50_000), StringValue.of(request))
                .getValue();
    }

    private static Status failure(Channel channel, String request) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> call(channel, request))
                .getStatus();
    }

    @Test
    void answersOfAnySizeComeWithTheirHeaders() {
        Metadata sent = new Metadata();
        sent.put(TOKEN, new byte[] {0, -1, 7, -128});
        AtomicReference<Metadata> headers = new AtomicReference<>();
        AtomicReference<Metadata> trailers = new AtomicReference<>();
        Channel channel =
                ClientInterceptors.intercept(
                        light(server.getPort()),
                        MetadataUtils.newAttachHeadersInterceptor(sent),
                        MetadataUtils.newCaptureMetadataInterceptor(headers, trailers));

        for (int times : new int[] {0, 1, 1_000_000}) {
            assertThat(call(channel, times + " ä!")).isEqualTo("ä!".repeat(times));
            assertThat(headers.get().get(TOKEN)).isEqualTo(sent.get(TOKEN));
            assertThat(trailers.get().get(TOKEN)).isEqualTo(sent.get(TOKEN));
        }
        assertThat(fullCalls).hasValue(0);
    }

    @Test
    void aRefusalKeepsItsWords() {
        // HTTP/2 packs long headers by Huffman's code.
        for (String words :
                new String[] {"1 + 1 is 100 % \"größer\"\n", "a long story. ".repeat(200) + "."}) {
            Status status = failure(light(server.getPort()), "refuse " + words);

            assertThat(status.getCode()).isEqualTo(Status.Code.NOT_FOUND);
            assertThat(status.getDescription()).isEqualTo(words);
        }
        assertThat(fullCalls).hasValue(0);
    }

    @Test
    void anAnswerBeyondTheLimitIsRefused() {
        assertThat(failure(light(server.getPort()), ANSWER_BYTES_MAX + " ab").getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void manyCallsLargeRequestsAndCallsWithoutDeadlineGoOverTheFullChannelOnce() {
        Channel channel = light(server.getPort());
        for (int call = 0; call <= LightChannel.CALLS_MAX; call++) {
            assertThat(call(channel, "1 a")).isEqualTo("a");
        }
        String large = "b".repeat(Frame.BYTES_MAX);
        assertThat(call(light(server.getPort()), "1 " + large)).isEqualTo(large);
        ClientCalls.blockingUnaryCall(
                light(server.getPort()), METHOD, CallOptions.DEFAULT, StringValue.of("1 c"));

        assertThat(fullCalls).hasValue(3);
        assertThat(processed).hasValue(LightChannel.CALLS_MAX + 3);
    }

    @Test
    void theServerKnowsTheDeadlineAndLearnsOfACancel() throws Exception {
        Future<StringValue> answer =
                ClientCalls.futureUnaryCall(
                        light(server.getPort()).newCall(METHOD, within(50_000)),
                        StringValue.of("silence"));
        assertThat(silent.get().getDeadline().timeRemaining(TimeUnit.SECONDS)).isBetween(0L, 50L);

        answer.cancel(true);

        assertThat(cancelled).succeedsWithin(50, TimeUnit.SECONDS);
    }

    @Test
    void aServerThatDiesDuringACallIsNotAskedAgain() {
        silent.thenRun(server::shutdownNow);

        assertThat(failure(light(server.getPort()), "silence").getCode())
                .isIn(Status.Code.UNAVAILABLE, Status.Code.CANCELLED);
        assertThat(fullCalls).hasValue(0);
    }

    @Test
    void aServerThatIsFrozenIsWaitedForUntilTheDeadline() throws IOException {
        try (ServerSocket frozen = listening()) {
            assertThatThrownBy(() ->
                            ClientCalls.blockingUnaryCall(
                                    light(frozen.getLocalPort()),
                                    METHOD,
                                    within(100),
                                    StringValue.of("1 a")))
                    .hasMessageStartingWith("DEADLINE_EXCEEDED");
        }
        assertThat(fullCalls).hasValue(0);
    }

    @Test
    void aClosedPortSaysThatNothingWasSent() throws InterruptedException {
        int port = server.getPort();
        server.shutdownNow().awaitTermination();

        Status status = failure(light(port), "1 a");

        assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(status.getCause()).isInstanceOf(ConnectException.class);
    }

    @Test
    void whatAServerHasNotProcessedIsLeftToTheFullChannel() throws IOException {
        byte[][] refusals = {
            PlainRefusal.http2(),
            "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
            afterSettings(Frame.GOAWAY, 0, "0000000000000000"),
            afterSettings(Frame.RST_STREAM, 0, "00000007"),
            {}
        };
        for (byte[] refusal : refusals) {
            try (ServerSocket refusing = answering(refusal)) {
                assertThat(call(light(refusing.getLocalPort()), "2 a")).isEqualTo("aa");
            }
        }
        assertThat(fullCalls).hasValue(refusals.length);
    }

    @Test
    void whatMayHaveBeenProcessedFailsIfItsAnswerIsMalformed() throws IOException {
        byte[][] answers = {
            afterSettings(Frame.GOAWAY, 0, "0000000100000000"),
            afterSettings(Frame.GOAWAY, 0, "00"),
            afterSettings(Frame.DATA, Frame.PADDED, "09"),
            afterSettings(Frame.DATA, Frame.END_STREAM, "0000000000"),
            afterSettings(
                    Frame.HEADERS, Frame.END_HEADERS | Frame.END_STREAM, "8d"), // only :status 404
            afterSettings(Frame.HEADERS, Frame.END_HEADERS, "ff7f"),
            afterSettings(Frame.HEADERS, 0, "88")
        };
        for (byte[] answer : answers) {
            try (ServerSocket odd = answering(answer)) {
                assertThat(failure(light(odd.getLocalPort()), "1 a").getCode())
                        .isEqualTo(Status.Code.UNAVAILABLE);
            }
        }
        assertThat(fullCalls).hasValue(0);
    }

    private static byte[] afterSettings(int type, int flags, String hex) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new Frame(Frame.SETTINGS, 0, 0, new byte[0]).writeTo(bytes);
        new Frame(type, flags, type == Frame.GOAWAY ? 0 : 1, HexFormat.of().parseHex(hex))
                .writeTo(bytes);
        return bytes.toByteArray();
    }

    private static ServerSocket listening() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    /** Sends some bytes to one caller, and nothing after them. */
    private static ServerSocket answering(byte[] bytes) throws IOException {
        ServerSocket socket = listening();
        CompletableFuture.runAsync(() -> {
            try (Socket caller = socket.accept()) {
                caller.getOutputStream().write(bytes);
                caller.shutdownOutput();
                caller.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The caller has gone; the test looks at what it made of the bytes.
            }
        });
        return socket;
    }
}
