package io.annealdb.meta.client.account;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.util.concurrent.UncheckedExecutionException;
import io.annealdb.image.account.PasswordHash;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Compares passwords with their hashes: slowly once, from memory afterwards. Right and wrong ones
 * are remembered by a digest under a key that dies with the process. What is remembered is of one
 * hash: a user with another password is another question. Any thread may use it.
 */
public final class PasswordMemory {
    private static final int REMEMBERED_MAX = 10_000;
    private static final int KEY_BYTES = 32;

    /** So that guesses cannot take all threads of the HTTP server. */
    private static final int WAITING_MAX = 32;

    /** Made when first needed: it loads the JDK's cryptography providers. */
    private final Supplier<HashFunction> digest;

    private final Cache<HashCode, Boolean> answers =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED_MAX).build();
    private final Semaphore waiting = new Semaphore(WAITING_MAX);

    private final WrongGuesses wrong;

    /** So that guesses cannot take all processors. */
    private final Semaphore comparing;

    /**
     * @param random draws what must not be guessed
     * @param comparingMax passwords that are compared at the same time, each on one processor
     */
    public PasswordMemory(RandomGenerator random, int comparingMax, InstantSource clock) {
        wrong = new WrongGuesses(clock);
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        digest = Suppliers.memoize(() -> Hashing.hmacSha256(key));
        comparing = new Semaphore(comparingMax);
    }

    /** For a user who is not there: a guess as any other. */
    public boolean matchesNobody(String user, String password, String address) {
        return matches(PasswordHash.HIDDEN, user + '\0' + password, address);
    }

    /** Whether it is remembered that the two match. */
    public boolean hasAccepted(PasswordHash hash, String password) {
        return Boolean.TRUE.equals(answers.getIfPresent(question(hash, password)));
    }

    /** Whether it is remembered that the two do not match. */
    public boolean hasRefused(PasswordHash hash, String password) {
        return Boolean.FALSE.equals(answers.getIfPresent(question(hash, password)));
    }

    /**
     * Whether the two match.
     *
     * @param address where the password comes from
     * @throws AccessRefusedException if too many wait for an answer, or too many wrong ones have
     *     come from there
     */
    public boolean matches(PasswordHash hash, String password, String address) {
        HashCode question = question(hash, password);
        Boolean known = answers.getIfPresent(question);
        if (known != null) {
            return known;
        }
        wrong.refuseHasty(address);
        if (!waiting.tryAcquire()) {
            throw AccessRefusedException.cannotTell(
                    "too many passwords wait to be checked by this node; try again");
        }
        try {
            boolean right = answers.get(question, () -> compare(hash, password));
            if (!right) {
                wrong.wrong(address);
            }
            return right;
        } catch (ExecutionException | UncheckedExecutionException e) {
            throw new IllegalStateException("a password cannot be compared", e.getCause());
        } finally {
            waiting.release();
        }
    }

    private boolean compare(PasswordHash hash, String password) {
        comparing.acquireUninterruptibly();
        try {
            return hash.matches(password);
        } finally {
            comparing.release();
        }
    }

    private HashCode question(PasswordHash hash, String password) {
        return digest.get().hashString(hash.text() + '\0' + password, StandardCharsets.UTF_8);
    }
}
