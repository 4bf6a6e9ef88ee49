package io.annealdb.meta.client.operator;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.account.UserInfo;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.meta.client.account.Credentials;
import io.annealdb.meta.client.account.PasswordMemory;
import io.annealdb.meta.client.account.UserToken;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Finds out who runs a command. Any thread may use it. */
public final class Operators {
    private static final String HOW =
            " Name yourself with --user NAME, and give the password in ANNEAL_PASSWORD; or a token"
                    + " in ANNEAL_TOKEN.";

    private final Supplier<ClusterImage> image;
    private final Optional<UserToken> tokens;
    private final PasswordMemory passwords;
    private final InstantSource clock;

    /**
     * @param sharedSecret signs tokens; empty: none is taken
     * @param random draws what must not be guessed
     */
    public Operators(
            Supplier<ClusterImage> image,
            String sharedSecret,
            InstantSource clock,
            RandomGenerator random) {
        this.image = image;
        this.tokens =
                sharedSecret.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new UserToken(sharedSecret));
        this.passwords = new PasswordMemory(random, 1, clock);
        this.clock = clock;
    }

    /** Whether they must log in for every call. */
    boolean mustLogIn() {
        return image.get().operatorLogin();
    }

    /**
     * Who it is.
     *
     * @param authorization as HTTP's header has it; empty if nothing was given
     * @param address where the call comes from
     * @throws AccessRefusedException with a line that says what to do
     */
    UserInfo of(String authorization, String address) {
        if (authorization.isEmpty()) {
            throw AccessRefusedException.unknown("Operators of this cluster must log in." + HOW);
        }
        Credentials given =
                Credentials.of("", "", authorization)
                        .orElseThrow(() ->
                                AccessRefusedException.unknown(
                                        "The credentials cannot be read." + HOW));
        return given instanceof Credentials.Password pair
                ? byPassword(pair, address)
                : byToken((Credentials.Token) given);
    }

    private UserInfo byPassword(Credentials.Password given, String address) {
        Optional<UserInfo> known = image.get().user(given.user());
        if (known.isEmpty()) {
            passwords.matchesNobody(given.user(), given.password(), address);
        }
        return known.filter(user -> passwords.matches(user.password(), given.password(), address))
                .orElseThrow(() ->
                        AccessRefusedException.unknown(
                                "The cluster knows no such user with this password." + HOW));
    }

    private UserInfo byToken(Credentials.Token given) {
        UserToken known =
                tokens.orElseThrow(() ->
                        AccessRefusedException.unknown(
                                "This node takes no tokens: it has no shared-secret. Set it"
                                        + " in [meta] of meta nodes and in [http] of data"
                                        + " nodes, or log in with --user."));
        String name;
        try {
            name = known.userOf(given.text(), clock.instant());
        } catch (AccessRefusedException e) {
            throw AccessRefusedException.unknown(
                    "The token in ANNEAL_TOKEN is refused: "
                            + e.getMessage()
                            + ". Make one with the shared-secret of the nodes: anneal token USER.");
        }
        return image.get()
                .user(name)
                .orElseThrow(() ->
                        AccessRefusedException.unknown(
                                "The token in ANNEAL_TOKEN names a user who is not there: "
                                        + name
                                        + "."));
    }
}
