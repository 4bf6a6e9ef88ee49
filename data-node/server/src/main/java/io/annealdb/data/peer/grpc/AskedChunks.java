package io.annealdb.data.peer.grpc;

import io.annealdb.proto.ScanChunk;
import io.annealdb.wire.ReplyQueue;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;

/**
 * Chunks of a streaming answer, asked for one by one. A peer whose first chunk is empty says every
 * few seconds that it goes on; one that falls silent after that is not waited for.
 */
public final class AskedChunks<Q> implements ClientResponseObserver<Q, ScanChunk> {
    private final ReplyQueue<ScanChunk> events = new ReplyQueue<>();
    private final Duration silenceMax;
    private ClientCallStreamObserver<Q> call;
    private boolean tells;

    public AskedChunks(Duration silenceMax) {
        this.silenceMax = silenceMax;
    }

    /** Does not wait any longer for the first chunk than for the others. */
    AskedChunks<Q> fromTheStart() {
        tells = true;
        return this;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> begun) {
        call = begun;
        begun.disableAutoRequestWithInitial(1);
    }

    @Override
    public void onNext(ScanChunk chunk) {
        events.onNext(chunk);
    }

    @Override
    public void onError(Throwable trouble) {
        events.onError(trouble);
    }

    @Override
    public void onCompleted() {
        events.onCompleted();
    }

    /**
     * The next chunk, which may be empty; null at the end.
     *
     * @throws StatusRuntimeException if the call fails, or the peer has fallen silent
     */
    public ScanChunk next() {
        ReplyQueue.Event<ScanChunk> event;
        try {
            event = events.next(tells ? silenceMax.toMillis() : Long.MAX_VALUE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
        if (event == null) {
            throw Status.DEADLINE_EXCEEDED
                    .withDescription("silent for " + silenceMax)
                    .asRuntimeException();
        }
        if (event.end() != null) {
            if (event.end().isOk()) {
                return null;
            }
            throw event.end().asRuntimeException();
        }
        tells |= event.reply().getRunsCount() == 0;
        call.request(1);
        return event.reply();
    }
}
