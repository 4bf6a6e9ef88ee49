package io.annealdb.data.http;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A line of one query at once. */
@Timeout(30)
class QueryLineTest {
    private static final List<Statement> SELECT = InfluxQl.parse("SELECT v FROM m", Map.of());

    private final QueryLine line = new QueryLine(1, 2, 20);
    private final CountDownLatch reads = new CountDownLatch(1);

    @Test
    void longTextsAreBoundedTogether() {
        QueryLine wide = new QueryLine(3, 0, 20);
        int all = Math.toIntExact(QueryLine.CHARACTERS_MAX);
        for (int round = 0; round < 2; round++) {
            try (QueryLine.Turn alone = wide.awaitUnparsed(all + 1)) {
                assertThatThrownBy(() -> wide.awaitUnparsed(1))
                        .hasMessageStartingWith("too many long queries");
                wide.await(SELECT).close();
                alone.close();
            }
        }
    }

    /** Of a client that reads nothing until the test says so. */
    private static OutputStream blocked(CountDownLatch begun, CountDownLatch reads) {
        return new OutputStream() {
            @Override
            public void write(int one) {
                begun.countDown();
                awaitUninterruptibly(reads);
            }

            @Override
            public void write(byte[] bytes, int from, int count) {
                write(0);
            }
        };
    }

    private CompletableFuture<Void> answerOneWhoDoesNotRead() {
        return answerOneWhoWaitsFor(reads);
    }

    private CompletableFuture<Void> answerOneWhoWaitsFor(CountDownLatch reads) {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Void> answered =
                CompletableFuture.runAsync(
                        () -> {
                            try (QueryLine.Turn turn = line.await(SELECT);
                                    OutputStream client =
                                            turn.to(blocked(begun, reads), () -> {})) {
                                client.write(new byte[10]);
                            } catch (IOException e) {
                                throw new AssertionError(e);
                            }
                        },
                        task -> new Thread(task).start());
        awaitUninterruptibly(begun);
        return answered;
    }

    private CompletableFuture<QueryLine.Turn> next() {
        return CompletableFuture.supplyAsync(
                () -> line.await(SELECT), task -> new Thread(task).start());
    }

    @Test
    void aQueryWhoseClientDoesNotReadLetsOthersRun() {
        CompletableFuture<Void> stuck = answerOneWhoDoesNotRead();
        CompletableFuture<QueryLine.Turn> next = next();
        line.checkClients();
        assertThat(next).as("it may just have begun to send").isNotDone();
        line.checkClients();
        QueryLine.Turn running = next.join();
        reads.countDown();
        assertThat(stuck).as("it goes on in its turn").isNotDone();
        running.close();
        stuck.join();
        line.await(SELECT).close();
    }

    @Test
    void aClientThatReadsAgainDoesNotWaitForThoseThatDoNot() {
        CountDownLatch readsFirst = new CountDownLatch(1);
        List<CompletableFuture<Void>> stuck = new ArrayList<>();
        for (CountDownLatch latch : List.of(readsFirst, reads, reads)) {
            stuck.add(answerOneWhoWaitsFor(latch));
            line.checkClients();
            line.checkClients();
        }
        readsFirst.countDown();
        assertThat(stuck.get(0)).succeedsWithin(Duration.ofSeconds(20));
        reads.countDown();
        stuck.forEach(CompletableFuture::join);
    }

    @Test
    void howManyAreSuspendedIsBounded() {
        List<CompletableFuture<Void>> stuck = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            stuck.add(answerOneWhoDoesNotRead());
            line.checkClients();
            line.checkClients();
        }
        CompletableFuture<QueryLine.Turn> next = next();
        line.checkClients();
        assertThat(next).isNotDone();
        reads.countDown();
        next.join().close();
        stuck.forEach(CompletableFuture::join);
    }

    @Test
    void aQueryWhoseClientHasGoneWhileItWaitedIsCancelledAtOnce() {
        AtomicInteger cancelled = new AtomicInteger();
        QueryLine.Turn first = line.await(SELECT);
        first.cancelWhen(() -> true, cancelled::incrementAndGet);
        assertThat(cancelled).as("short queries are spared the look").hasValue(0);

        CompletableFuture<QueryLine.Turn> next = new CompletableFuture<>();
        Thread waits = new Thread(() -> next.complete(line.await(SELECT)));
        waits.start();
        while (waits.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        first.close();
        next.join().cancelWhen(() -> true, cancelled::incrementAndGet);
        assertThat(cancelled).hasValue(1);
    }
}
