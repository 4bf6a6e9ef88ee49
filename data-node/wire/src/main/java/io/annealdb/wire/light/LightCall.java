package io.annealdb.wire.light;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * A unary call, made by a thread of its own once its request is complete. What the node has
 * certainly not processed is made again over gRPC's channel, which knows what to make of it.
 */
final class LightCall<Q, A> extends ClientCall<Q, A> {
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final Http2Exchange exchange;
    private final Supplier<ClientCall<Q, A>> full;

    /**
     * Completed by the answer, the deadline or a cancel, whichever is first. Empty: not processed.
     */
    private final CompletableFuture<Optional<Answer>> outcome = new CompletableFuture<>();

    /** Of the call that is made instead. */
    private final CompletableFuture<Status> cancelled = new CompletableFuture<>();

    private Listener<A> listener;
    private Metadata headers;
    private Q request;

    LightCall(
            MethodDescriptor<Q, A> method,
            CallOptions options,
            Http2Exchange exchange,
            Supplier<ClientCall<Q, A>> full) {
        this.method = method;
        this.options = options;
        this.exchange = exchange;
        this.full = full;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        this.listener = listener;
        this.headers = headers;
        Executor callbacks = options.getExecutor() == null ? Runnable::run : options.getExecutor();
        outcome.orTimeout(nanosLeft(), TimeUnit.NANOSECONDS)
                .whenComplete((answer, failure) -> {
                    exchange.close();
                    callbacks.execute(() -> end(answer, failure));
                });
    }

    private long nanosLeft() {
        return options.getDeadline().timeRemaining(TimeUnit.NANOSECONDS);
    }

    @Override
    public void request(int messages) {
        // There is one, and each stub asks for it at once.
    }

    @Override
    public void sendMessage(Q message) {
        request = message;
    }

    @Override
    public void halfClose() {
        Thread calling = new Thread(this::call, "call");
        calling.setDaemon(true);
        calling.start();
    }

    private void call() {
        try (InputStream message = method.streamRequest(request)) {
            outcome.complete(
                    exchange.call(
                            method.getFullMethodName(),
                            headers,
                            message.readAllBytes(),
                            this::nanosLeft));
        } catch (IOException | RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    @Override
    public void cancel(String message, Throwable cause) {
        cancelled.complete(Status.CANCELLED.withDescription(message).withCause(cause));
        outcome.cancel(false);
    }

    private void end(Optional<Answer> answer, Throwable failure) {
        if (failure != null) {
            listener.onClose(status(failure), new Metadata());
        } else if (answer.isPresent()) {
            listener.onClose(deliver(answer.get()), answer.get().trailers());
        } else {
            callInFull();
        }
    }

    private Status status(Throwable failure) {
        if (failure instanceof CancellationException) {
            return cancelled.join();
        }
        // A server cancels a call at its deadline, which may be noticed before the timer fires.
        if (failure instanceof TimeoutException || options.getDeadline().isExpired()) {
            return Status.DEADLINE_EXCEEDED.withDescription("no answer in time");
        }
        return failure instanceof IOException
                ? Status.UNAVAILABLE.withDescription(failure.getMessage()).withCause(failure)
                : Status.fromThrowable(failure);
    }

    private Status deliver(Answer answer) {
        try {
            answer.headers().ifPresent(listener::onHeaders);
            if (answer.message().isPresent()) {
                listener.onMessage(
                        method.parseResponse(new ByteArrayInputStream(answer.message().get())));
            }
            return answer.status();
        } catch (RuntimeException e) {
            return Status.CANCELLED.withDescription("the answer cannot be read").withCause(e);
        }
    }

    private void callInFull() {
        ClientCall<Q, A> call;
        try {
            call = full.get();
        } catch (RuntimeException e) {
            listener.onClose(
                    Status.UNAVAILABLE.withDescription(e.getMessage()).withCause(e),
                    new Metadata());
            return;
        }
        call.start(listener, headers);
        call.request(2); // as stubs do, to notice a second answer
        call.sendMessage(request);
        call.halfClose();
        cancelled.thenAccept(why -> call.cancel(why.getDescription(), why.getCause()));
    }
}
