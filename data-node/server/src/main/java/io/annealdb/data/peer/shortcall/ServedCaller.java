package io.annealdb.data.peer.shortcall;

import io.annealdb.data.peer.WorkProgress;
import io.annealdb.data.peer.shortcall.Frames.Frame;
import io.annealdb.wire.ClientRequest;
import io.annealdb.wire.Identity;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;

/**
 * Who calls on one connection. Its thread takes questions and answers them one by one; another one
 * looks now and then, and notifies the caller that a long answer gets on.
 *
 * <pre>
 *   IDLE ── a question ─▶ ANSWERING ── at each look but the first: a sign of life, if the work has got on
 *     ▲                       │  └── the caller is gone ─▶ the work ends
 *     └────── the answer ─────┘
 * </pre>
 */
final class ServedCaller {
    /** Of a question; an answer may be longer. */
    static final int QUESTION_BYTES_MAX = 1 << 20;

    /** After the key: the caller takes signs of life. Callers of earlier releases send it alone. */
    static final byte TAKES_SIGNS = 1;

    private final Frames frames;
    private final Runnable disconnect;
    private final Identity identity;
    private final ShortCallServer.Service service;
    private final long idleLooksMax;
    private final Executor writers;
    private final WorkProgress progress = new WorkProgress();
    private boolean takesSigns;
    private volatile boolean answering;
    private volatile boolean asked; // since the last look
    private volatile boolean gone;
    private int looks; // in a row at which it was idle, or answering; for the thread that looks
    private boolean wasAnswering; // as looks

    /**
     * @param disconnect does not wait for a write that a frozen caller blocks, as closing TLS would
     * @param idleLooksMax after more in a row its connection is closed
     * @param writers of signs of life, beside the thread that looks at all callers
     */
    ServedCaller(
            Frames frames,
            Runnable disconnect,
            Identity identity,
            ShortCallServer.Service service,
            long idleLooksMax,
            Executor writers) {
        this.writers = writers;
        this.frames = frames;
        this.disconnect = disconnect;
        this.identity = identity;
        this.service = service;
        this.idleLooksMax = idleLooksMax;
    }

    /** Whether the caller begins with the key. */
    boolean greets(byte[] key) throws IOException {
        byte[] greeting = read(key.length + 1).body();
        takesSigns = greeting.length > key.length && greeting[key.length] == TAKES_SIGNS;
        return MessageDigest.isEqual(
                key, takesSigns ? Arrays.copyOf(greeting, key.length) : greeting);
    }

    private Frame read(int bodyBytesMax) throws IOException {
        Optional<Frame> frame = frames.read(bodyBytesMax);
        return frame.orElseThrow(() -> new IOException("an empty frame"));
    }

    /** Until the caller goes. */
    void serve() throws IOException {
        while (true) {
            Frame question = read(QUESTION_BYTES_MAX);
            asked = true;
            progress.begin();
            answering = true;
            identity.incoming(question.envelope());
            byte[] answer;
            try (ClientRequest.Work work = ClientRequest.begin(question.envelope())) {
                answer = service.answer(question.body(), this::goesOn);
            }
            answering = false;
            frames.write(identity.outgoing(), answer);
        }
    }

    private void goesOn() {
        if (gone) {
            throw new CancellationException("nobody waits for this answer");
        }
        progress.checkpoint();
    }

    /** To be called now and then, by one thread at a time. */
    void look() {
        boolean now = answering;
        looks = now == wasAnswering && (now || !asked) ? looks + 1 : 0;
        asked = false;
        wasAnswering = now;
        if (!now && looks > idleLooksMax) {
            disconnect.run();
        }
        if (now && looks > 0 && takesSigns && progress.poll()) {
            writers.execute(this::writeSignOfLife);
        }
    }

    /** It may wait: earlier answers fill the socket of a caller that is frozen. */
    private void writeSignOfLife() {
        try {
            frames.writeSignOfLife();
        } catch (IOException e) {
            gone = true;
        }
    }
}
