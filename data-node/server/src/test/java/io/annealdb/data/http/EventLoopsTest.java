package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.codahale.metrics.Counter;
import com.google.common.io.Closer;
import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.MetaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Among many small writes, each request gets the reply that it gets alone. */
class EventLoopsTest {
    private static final String LINE = "m v=1 1";

    private final Closer closer = Closer.create();
    private ServedApi api;

    private final class Client {
        private final Socket socket = closer.register(new Socket("127.0.0.1", api.port()));
        private final BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

        Client() throws IOException {
            socket.setSoTimeout(60_000);
        }

        Client send(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return this;
        }

        /** Without its date. */
        String reply() throws IOException {
            StringBuilder reply = new StringBuilder();
            int length = 0;
            for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                reply.append(line.startsWith("Date") ? "" : line + "\n");
                length =
                        line.startsWith("Content-Length")
                                ? Integer.parseInt(line.split(" ")[1])
                                : length;
            }
            for (; length > 0; length--) {
                reply.append((char) in.read());
            }
            return reply.toString();
        }
    }

    private static String write(String query, String body) {
        return "POST /write?%s HTTP/1.1\r\nHost: x\r\nOrigin: o\r\nRequest-Id: r\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(query, body.length(), body);
    }

    private String ask(String request) throws IOException {
        return new Client().send(request).reply();
    }

    private void makeBusy(String credentials) throws IOException {
        api.forget();
        for (int i = 0; i < EventLoops.BUSY_WRITES; i++) {
            new Client().send(write("db=db&rp=slow" + credentials, LINE));
        }
        await().until(() -> api.written.size() == EventLoops.BUSY_WRITES);
        api.forget();
        api.owners = CompletableFuture.completedFuture(null);
    }

    @AfterEach
    void close() throws IOException {
        api.slowPolicy.complete(null);
        closer.close();
        api.close();
    }

    /** With what they have added to the counters. */
    private List<String> repliesOfAllKinds() throws IOException {
        List<String> replies = new ArrayList<>();
        Counter requests = api.metrics.counter("http.write.requests");
        Counter failures = api.metrics.counter("http.write.failures");
        requests.dec(requests.getCount());
        failures.dec(failures.getCount());
        Client client = new Client();
        for (String request :
                List.of(
                        write("db=db", LINE),
                        write("db=db", "m v=1\nbad"),
                        write("db=db", "# nothing"),
                        write("db=db", "m,time=1 v=1"),
                        write("db=none&consistency=x", LINE),
                        write("db=db&consistency=x", LINE),
                        write("db=db&precision=x", LINE),
                        write("", LINE),
                        write("db=db", (LINE + "\n").repeat(10_000)),
                        "GET /ping HTTP/1.1\r\nHost: x\r\nRequest-Id: r\r\n\r\n")) {
            client.send(write("db=db", LINE) + request);
            replies.addAll(List.of(client.reply(), client.reply()));
        }
        for (WriteOutcome outcome :
                List.of(
                        new WriteOutcome.Written(List.of("conflict"), 0),
                        new WriteOutcome.NotEnoughOwners("too few"))) {
            api.outcome = outcome;
            replies.add(ask(write("db=db", LINE)));
        }
        replies.add(
                requests.getCount()
                        + " "
                        + failures.getCount()
                        + " "
                        + (api.written.size() + api.nonBlocking.size()));
        return replies;
    }

    @Test
    void repliesAndCountsAreThoseOfAThread() throws IOException {
        api = new ServedApi();
        List<String> alone = repliesOfAllKinds();
        makeBusy("");

        assertThat(repliesOfAllKinds()).isEqualTo(alone);
        assertThat(api.nonBlocking).hasSizeGreaterThan(3);
    }

    @Test
    void moreWritesWaitThanThereAreThreadsButNotWithoutBound() throws IOException {
        api = new ServedApi();
        makeBusy("");
        api.owners = new CompletableFuture<>();
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < EventLoops.REQUESTS_MAX; i++) {
            clients.add(new Client().send(write("db=db", LINE)));
        }
        await().until(() -> api.nonBlocking.size() == EventLoops.REQUESTS_MAX);

        assertThat(ask(write("db=db", LINE))).contains(" 204 ");
        assertThat(api.written).hasSize(1);
        assertThat(clients.get(0).in.ready()).isFalse();
        clients.remove(0).socket.close();
        api.owners.complete(null);
        for (Client client : clients) {
            assertThat(client.reply()).contains(" 204 ");
        }
        await().until(() ->
                ask(write("db=db", LINE)).contains(" 204 ")
                        && api.nonBlocking.size() > EventLoops.REQUESTS_MAX);
    }

    @Test
    void aBodyThatStallsHoldsUpNobodyAndIsStoredOnlyWhole() throws IOException {
        api = new ServedApi();
        makeBusy("");
        String begin = write("db=db", "m v=1 1234").replace("234", "");
        Client late = new Client().send(begin);
        Client gone = new Client().send(begin);
        gone.socket.shutdownOutput();

        assertThat(gone.in.lines()).noneMatch(line -> line.contains(" 204 "));
        await().until(() ->
                api.metrics.counter("http.write.requests").getCount()
                        == EventLoops.BUSY_WRITES + 2);
        assertThat(ask(write("db=db", LINE))).contains(" 204 ");
        assertThat(late.send("234").reply()).contains(" 204 ");
        assertThat(api.written).extracting(each -> each.rows().time(0)).containsExactly(1234L);
        assertThat(api.nonBlocking).hasSize(1);
    }

    @Test
    void theLimitOfConcurrentWritesHolds() throws IOException {
        api =
                new ServedApi(
                        new HttpLimits(0, 0, EventLoops.BUSY_WRITES + 1, 0, Duration.ofMillis(1)));
        makeBusy("");
        api.owners = new CompletableFuture<>();
        Client last = new Client().send(write("db=db", LINE));
        await().until(() -> api.nonBlocking.size() == 1);

        assertThat(ask(write("db=db", LINE))).contains(" 503 ", "request throttled");
        api.owners.complete(null);
        assertThat(last.reply()).contains(" 204 ");
        assertThat(last.send(write("db=db&precision=x", LINE)).reply()).contains(" 400 ");
        assertThat(last.send(write("db=db", LINE)).reply()).contains(" 204 ");
    }

    @Test
    void onlyThoseWhoMayWriteDo() throws IOException {
        api = new ServedApi(new AccountSettings(true, "", false, true));
        for (String name : List.of("root", "guest")) {
            api.meta.execute(
                    MetaCommand.newBuilder()
                            .setCreateUser(
                                    CreateUser.newBuilder()
                                            .setName(name)
                                            .setPassword(
                                                    PasswordHash.of("right", 1, new Random(1))
                                                            .text())
                                            .setAdmin(name.equals("root")))
                            .build());
        }
        makeBusy("&u=root&p=right");

        for (int again = 0; again < 2; again++) {
            assertThat(ask(write("db=db", LINE))).contains(" 401 ");
            assertThat(ask(write("db=db&u=root&p=wrong", LINE))).contains(" 401 ");
            assertThat(ask(write("db=db&u=guest&p=right", LINE))).contains(" 403 ");
        }
        assertThat(ask(write("db=db&u=root&p=right", LINE))).contains(" 204 ");
        assertThat(api.nonBlocking).hasSize(1);
        assertThat(api.written).isEmpty();
    }

    @Test
    void aConnectionThatALoopHasOpenedMaySendLateAndIsClosedAfterItsReply() throws IOException {
        api = new ServedApi();
        makeBusy("");
        Client late = new Client();
        assertThat(ask(write("db=db", LINE))).contains("204");

        assertThat(late.send(write("db=db", LINE).replace("HTTP/1.1", "HTTP/1.0")).reply())
                .contains("204");
        assertThat(late.in.read()).isEqualTo(-1);
    }
}
