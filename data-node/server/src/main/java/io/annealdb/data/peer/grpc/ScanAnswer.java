package io.annealdb.data.peer.grpc;

import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.peer.WorkProgress;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.ScanChunk;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Sends runs in chunks, as fast as they are taken. An empty chunk comes first, and then every few
 * seconds while the work goes on without a full one: so the caller can tell long work from a disk
 * that does not answer.
 */
final class ScanAnswer {
    static final int CHUNK_BYTES = 512 << 10;

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(5);

    private final ServerCallStreamObserver<ScanChunk> stream; // written to under the lock of this
    private final ReadyGate gate = new ReadyGate();
    private final Scheduler scheduler;
    private final WorkProgress progress = new WorkProgress();
    private boolean over;

    /** To be made in the thread that the call came in. */
    ScanAnswer(ServerCallStreamObserver<ScanChunk> stream, Scheduler scheduler) {
        this.stream = stream;
        this.scheduler = scheduler;
        stream.setOnReadyHandler(gate::changed);
        stream.setOnCancelHandler(gate::changed);
        stream.onNext(ScanChunk.getDefaultInstance());
    }

    /** The work has got on by a bit. */
    void goesOn() {
        progress.checkpoint();
    }

    private synchronized void tell() {
        if (!over && stream.isReady() && progress.poll()) {
            stream.onNext(ScanChunk.getDefaultInstance());
        }
    }

    private synchronized void send(ScanChunk.Builder chunk) {
        stream.onNext(chunk.build());
        chunk.clear();
    }

    private synchronized void fail(Status why) {
        over = true;
        if (!stream.isCancelled()) {
            stream.onError(why.asRuntimeException());
        }
    }

    private synchronized void complete() {
        over = true;
        stream.onCompleted();
    }

    /** Sends all, then ends the call; it fails as the source does. */
    void send(Supplier<EncodedRuns> source) {
        progress.begin();
        Scheduler.Task telling = scheduler.every(SIGN_OF_LIFE, this::tell);
        try (EncodedRuns runs = source.get()) {
            ScanChunk.Builder chunk = ScanChunk.newBuilder();
            long bytes = 0;
            while (!stream.isCancelled() && runs.hasNext()) {
                byte[] run = runs.next();
                goesOn();
                chunk.addRuns(UnsafeByteOperations.unsafeWrap(run));
                bytes += run.length;
                if (bytes >= CHUNK_BYTES || runs.pauses()) {
                    if (!gate.await(stream, stream::isCancelled, 0)) {
                        return;
                    }
                    send(chunk);
                    bytes = 0;
                }
            }
            if (stream.isCancelled()) {
                return;
            }
            if (bytes > 0) {
                send(chunk);
            }
            complete();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(Status.UNAVAILABLE.withDescription("the node stops"));
        } catch (RuntimeException | Error e) {
            fail(Failures.status(e));
        } finally {
            telling.cancel();
        }
    }
}
