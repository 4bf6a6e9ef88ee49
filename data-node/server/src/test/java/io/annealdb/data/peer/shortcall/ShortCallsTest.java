package io.annealdb.data.peer.shortcall;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.data.peer.grpc.ServedCalls.Anybody;
import io.annealdb.proto.Envelope;
import io.grpc.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ShortCallsTest {
    private static final byte[] KEY = "the key".getBytes(UTF_8);
    private static final Duration SIGN_OF_LIFE = Duration.ofMillis(2);
    private static final Duration SILENCE = Duration.ofMillis(20);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final ThreadScheduler threads = new ThreadScheduler("test");
    private ShortCallServer server = serve(0);
    private ShortCalls calls = calls(KEY);

    @AfterEach
    void close() {
        done.countDown();
        calls.close();
        server.close();
        threads.close();
    }

    private ShortCallServer serve(int port) {
        try {
            return ShortCallServer.start(
                    InetAddress.getLoopbackAddress(),
                    port,
                    KEY,
                    Optional.empty(),
                    new Anybody(),
                    (question, goesOn) -> answer(new String(question, UTF_8), goesOn),
                    threads,
                    SIGN_OF_LIFE);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private byte[] answer(String question, Runnable goesOn) {
        asked.add(question);
        while (question.equals("busy") && done.getCount() > 0) {
            Thread.onSpinWait();
        }
        try {
            while (question.startsWith("long") && !done.await(1, TimeUnit.MILLISECONDS)) {
                goesOn.run();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } catch (CancellationException e) {
            ended.countDown();
            throw e;
        }
        return (question + "!").getBytes(UTF_8);
    }

    private ShortCalls calls(byte[] key) {
        return calls(key, true, since -> {});
    }

    private ShortCalls calls(byte[] key, boolean signs, Consumer<Duration> silent) {
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
        return new ShortCalls(
                new ShortCalls.Callee() {
                    @Override
                    public Optional<ShortCalls.Place> find() {
                        return Optional.of(new ShortCalls.Place(address, key, false, signs));
                    }

                    @Override
                    public void silent(Duration since) {
                        silent.accept(since);
                    }
                },
                Optional.empty(),
                new Anybody(),
                threads::execute,
                now::get,
                SILENCE);
    }

    private ShortCalls.Sent sent(String question) {
        return await().until(() -> calls.send(question.getBytes(UTF_8)), Optional::isPresent).get();
    }

    private String asked(String question) throws IOException {
        try (ShortCalls.Sent sent = sent(question)) {
            return new String(sent.answer(), UTF_8);
        }
    }

    @Test
    void aConnectionIsIdleOnlyWithoutCallsBetweenTheLooks() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(port.getInetAddress(), port.getLocalPort());
                Socket accepted = port.accept()) {
            Anybody identity = new Anybody();
            Frames served = new Frames(accepted);
            ServedCaller caller =
                    new ServedCaller(
                            served,
                            served::close,
                            identity,
                            (question, goesOn) -> question,
                            2,
                            Runnable::run);
            threads.execute(() -> assertThatThrownBy(caller::serve));
            Frames frames = new Frames(client);
            for (int call = 0; call < 10; call++) {
                frames.write(identity.outgoing(), KEY);
                assertThat(frames.read(100).orElseThrow().body()).isEqualTo(KEY);
                caller.look();
            }
            assertThat(accepted.isClosed()).isFalse();

            for (int look = 0; look < 3; look++) {
                caller.look();
            }
            assertThat(accepted.isClosed()).isTrue();
        }
    }

    @Test
    void severalAtOnceHaveAConnectionEach() throws IOException {
        try (ShortCalls.Sent one = sent("one");
                ShortCalls.Sent two = sent("two")) {
            assertThat(two.answer()).asString(UTF_8).isEqualTo("two!");
            assertThat(one.answer()).asString(UTF_8).isEqualTo("one!");
        }
    }

    @Test
    void callsInARowShareAConnectionThatIsKept() throws IOException {
        try (ShortCalls.Sent one = sent("one");
                ShortCalls.Sent two = one.sendNext("two".getBytes(UTF_8)).orElseThrow();
                ShortCalls.Sent three = two.sendNext("three".getBytes(UTF_8)).orElseThrow()) {
            await().until(() -> asked.contains("three"));
            assertThat(one.answer()).asString(UTF_8).isEqualTo("one!");
            assertThat(two.answer()).asString(UTF_8).isEqualTo("two!");
            assertThat(three.answer()).asString(UTF_8).isEqualTo("three!");
        }
        try (ShortCalls.Sent next = calls.send("next".getBytes(UTF_8)).orElseThrow()) {
            assertThat(next.answer()).asString(UTF_8).isEqualTo("next!");
        }
    }

    @Test
    void aCallNeverGetsTheAnswerOfTheOneBefore() throws IOException {
        try (ShortCalls.Sent one = sent("one");
                ShortCalls.Sent two = one.sendNext("two".getBytes(UTF_8)).orElseThrow()) {
            assertThatThrownBy(two::answer).isInstanceOf(IOException.class);
            assertThat(one.answer()).asString(UTF_8).isEqualTo("one!");
        }
        assertThat(asked("next")).isEqualTo("next!");
    }

    @Test
    void callsThatASocketHasNoRoomForTakeAnotherConnection() throws IOException {
        String half = "x".repeat(ShortCalls.QUESTION_BYTES_MAX / 2 + 1);
        try (ShortCalls.Sent one = sent(half);
                ShortCalls.Sent two =
                        await().until(() -> one.sendNext(half.getBytes(UTF_8)), Optional::isPresent)
                                .get()) {
            assertThat(two.answer()).asString(UTF_8).isEqualTo(half + "!");
            assertThat(one.answer()).asString(UTF_8).isEqualTo(half + "!");
        }
    }

    @Test
    void longOnesAreWhole() throws IOException {
        String question = "0123456789".repeat(6_000);
        assertThat(asked(question)).isEqualTo(question + "!");
        assertThat(asked("next")).isEqualTo("next!");
    }

    @Test
    void oneThatIsTooLongIsLeftToGrpcAndCostsNoConnection() throws IOException {
        assertThat(asked("first")).isEqualTo("first!");
        assertThat(calls.send(new byte[ShortCalls.QUESTION_BYTES_MAX + 1])).isEmpty();
        try (ShortCalls.Sent next = calls.send("next".getBytes(UTF_8)).orElseThrow()) {
            assertThat(next.answer()).asString(UTF_8).isEqualTo("next!");
        }
    }

    @Test
    void anAnswerThatNobodyTookIsNoneOfTheNextCall() throws IOException {
        sent("left").close();
        assertThat(asked("next")).isEqualTo("next!");
    }

    @Test
    void aServerThatWasAwayIsAskedAgain() throws IOException {
        assertThat(asked("before")).isEqualTo("before!");
        int port = server.port();
        server.close();
        await().until(() -> calls.send(KEY).map(this::fails).orElse(true));
        server = serve(port);
        now.set(now.get().plusSeconds(60));
        assertThat(asked("after")).isEqualTo("after!");
    }

    private boolean fails(ShortCalls.Sent sent) {
        try (sent) {
            sent.answer();
            return false;
        } catch (IOException expected) {
            return true;
        }
    }

    @Test
    void withoutTheKeyNothingIsAnswered() {
        calls.close();
        calls = calls("another".getBytes(UTF_8));
        try (ShortCalls.Sent sent = sent("question")) {
            assertThatThrownBy(sent::answer).isInstanceOf(IOException.class);
        }
    }

    /** As of an earlier release, which gives no sign of life. */
    @Test
    void aNodeThatLivesIsWaitedForAndAskedOnce() throws IOException {
        calls.close();
        List<Duration> silences = new CopyOnWriteArrayList<>();
        calls =
                calls(
                        KEY,
                        false,
                        since -> {
                            silences.add(since);
                            if (silences.size() == 3) {
                                done.countDown();
                            }
                        });
        assertThat(asked("long")).isEqualTo("long!");
        assertThat(asked("next")).isEqualTo("next!");
        assertThat(silences).startsWith(SILENCE, SILENCE.multipliedBy(2), SILENCE.multipliedBy(3));
        assertThat(asked).containsExactly("long", "next");
    }

    @Test
    void aNodeThatDoesNotLiveIsNotWaitedFor() {
        calls.close();
        calls =
                calls(
                        KEY,
                        false,
                        since -> {
                            throw new IllegalStateException("it is dead");
                        });
        try (ShortCalls.Sent sent = sent("long")) {
            assertThatThrownBy(sent::answer).hasMessage("it is dead");
        }
    }

    @Test
    void workThatNobodyWaitsForEnds() throws Exception {
        try (ShortCalls.Sent sent = sent("long")) {
            await().until(() -> asked.contains("long"));
        }
        ended.await();
        assertThat(asked("next")).isEqualTo("next!");
    }

    /** Signs of life do not keep a query that was killed. */
    @Test
    void whoIsToEndDoesNotWait() {
        Context.CancellableContext query = Context.ROOT.withCancellation();
        try (ShortCalls.Sent sent = sent("long")) {
            query.cancel(null);
            assertThatThrownBy(() -> query.call(sent::answer)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aNodeThatIsKilledHalfWayHasNoAnswer() {
        try (ShortCalls.Sent sent = sent("long")) {
            await().until(() -> asked.contains("long"));
            server.close();
            assertThatThrownBy(sent::answer).isInstanceOf(IOException.class);
        }
    }

    @Test
    void onlyWhoTakesSignsOfLifeGetsThem() throws IOException {
        try (Frames before = raw(KEY);
                Frames today = raw("the key\1".getBytes(UTF_8))) {
            before.write(new Anybody().outgoing(), "long before".getBytes(UTF_8));
            today.write(new Anybody().outgoing(), "long today".getBytes(UTF_8));
            for (int sign = 0; sign < 3; sign++) {
                assertThat(today.read(100)).isEmpty();
            }
            done.countDown();
            assertThat(before.read(100).get().body()).asString(UTF_8).isEqualTo("long before!");
        }
    }

    @Test
    void workWithoutACheckpointGivesSignsOfLife() throws IOException {
        try (Frames caller = raw("the key\1".getBytes(UTF_8))) {
            caller.write(new Anybody().outgoing(), "busy".getBytes(UTF_8));
            for (int sign = 0; sign < 5; sign++) {
                assertThat(caller.read(100)).isEmpty();
            }
        }
    }

    /** A connection that has shown the key. */
    private Frames raw(byte[] greeting) throws IOException {
        Frames frames = new Frames(new Socket(InetAddress.getLoopbackAddress(), server.port()));
        frames.write(Envelope.getDefaultInstance(), greeting);
        return frames;
    }
}
