package io.annealdb.data.account;

import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.account.UserInfo;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.meta.client.account.Credentials;
import io.annealdb.meta.client.account.PasswordMemory;
import io.annealdb.meta.client.account.UserToken;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Finds out who sends a request. The newest image that this node has seen is enough to let somebody
 * in, so users come through while meta is away; before anybody is turned away, meta is asked for a
 * newer one. Any thread may use it.
 */
public final class Accounts {
    static final String WRONG = "authorization failed";

    private final AccountSettings settings;
    private final ClusterView cluster;
    private final InstantSource clock;
    private final SecondLook newest;

    /** For passwords that were refused before: agents repeat them, and would use up the others. */
    private final SecondLook newestAgain;

    private final PasswordMemory passwords;
    private final Optional<UserToken> tokens;
    private final Meter refused;

    /**
     * @param random draws what must not be guessed
     * @param comparingMax passwords that are compared at the same time, each on one processor
     */
    public Accounts(
            AccountSettings settings,
            ClusterView cluster,
            InstantSource clock,
            RandomGenerator random,
            int comparingMax,
            MetricRegistry metrics) {
        this.settings = settings;
        this.cluster = cluster;
        this.clock = clock;
        this.newest = new SecondLook(cluster, clock, SecondLook.QUESTIONS_A_SECOND_MAX);
        this.newestAgain = new SecondLook(cluster, clock, 1);
        this.passwords = new PasswordMemory(random, comparingMax, clock);
        this.tokens =
                settings.sharedSecret().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new UserToken(settings.sharedSecret()));
        this.refused = metrics.meter("http.auth.refused");
    }

    public AccountSettings settings() {
        return settings;
    }

    /**
     * What the sender of a request may do.
     *
     * @param user the parameter {@code u}, empty if there is none; likewise {@code p}
     * @param authorization the header
     * @param address where the request comes from
     * @throws AccessRefusedException if it is not known who they are
     */
    public Access of(String user, String password, String authorization, String address) {
        if (!settings.enabled()) {
            return Access.EVERYTHING;
        }
        if (cluster.image().users().isEmpty() && newest.image().users().isEmpty()) {
            return new FirstUserAccess(() -> !cluster.image().users().isEmpty());
        }
        try {
            Credentials given =
                    Credentials.of(user, password, authorization)
                            .orElseThrow(() ->
                                    AccessRefusedException.unknown(
                                            "unable to parse authentication credentials"));
            UserInfo known =
                    given instanceof Credentials.Password pair
                            ? byPassword(pair, address)
                            : byToken((Credentials.Token) given);
            boolean byToken = given instanceof Credentials.Token;
            Function<ClusterImage, Optional<UserInfo>> same =
                    image ->
                            image.user(known.name())
                                    .filter(now ->
                                            byToken || now.password().equals(known.password()));
            return new UserAccess(
                    known, () -> same.apply(cluster.image()), () -> same.apply(newest.image()));
        } catch (AccessRefusedException e) {
            refused.mark();
            throw e;
        }
    }

    /**
     * As {@link #of} without blocking, also in the checks: by this node's image, and a password
     * that was compared before. Only {@link #of} can turn somebody away.
     */
    public Optional<Access> remembered(String user, String password, String authorization) {
        if (!settings.enabled()) {
            return Optional.of(Access.EVERYTHING);
        }
        if (!(Credentials.of(user, password, authorization).orElse(null)
                instanceof Credentials.Password given)) {
            return Optional.empty();
        }
        Optional<UserInfo> known =
                cluster.image()
                        .user(given.user())
                        .filter(each -> passwords.hasAccepted(each.password(), given.password()));
        return known.map(each -> new UserAccess(each, () -> known, () -> known));
    }

    private UserInfo byPassword(Credentials.Password given, String address) {
        if (given.user().isEmpty()) {
            throw AccessRefusedException.unknown("username required");
        }
        Optional<UserInfo> known = cluster.image().user(given.user());
        boolean repeated =
                known.filter(user -> passwords.hasRefused(user.password(), given.password()))
                        .isPresent();
        return known.filter(user -> isRight(given, user, address))
                .or(() -> newest(repeated ? newestAgain : newest, given, address))
                .orElseThrow(() -> AccessRefusedException.unknown(WRONG));
    }

    private Optional<UserInfo> newest(SecondLook look, Credentials.Password given, String address) {
        Optional<UserInfo> known = look.image().user(given.user());
        if (known.isEmpty()) {
            passwords.matchesNobody(given.user(), given.password(), address);
        }
        return known.filter(user -> isRight(given, user, address));
    }

    private boolean isRight(Credentials.Password given, UserInfo user, String address) {
        return passwords.matches(user.password(), given.password(), address);
    }

    private UserInfo byToken(Credentials.Token given) {
        String name =
                tokens.orElseThrow(() -> AccessRefusedException.unknown("bearer auth disabled"))
                        .userOf(given.text(), clock.instant());
        return cluster.image()
                .user(name)
                .or(() -> newest.image().user(name))
                .orElseThrow(() -> AccessRefusedException.unknown("user not found"));
    }
}
