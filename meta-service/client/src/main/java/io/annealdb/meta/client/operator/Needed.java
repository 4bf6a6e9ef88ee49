package io.annealdb.meta.client.operator;

import io.annealdb.image.account.Privilege;
import io.annealdb.image.account.UserInfo;
import java.util.Optional;

/**
 * What a call asks of the operator who makes it, where operators must log in.
 *
 * @param admin it changes something, or reads what nobody has granted
 * @param always they must log in for it everywhere
 * @param nodes only nodes make it: it is refused to an operator's certificate
 * @param database that they must be allowed to read; empty: none
 */
public record Needed(boolean admin, boolean always, boolean nodes, Optional<String> database) {
    /** Any user may make it: it shows how the cluster is. */
    public static final Needed LOOK = new Needed(false, false, false, Optional.empty());

    public static final Needed ADMIN = new Needed(true, false, false, Optional.empty());

    /** Without it nobody could get in any more. */
    public static final Needed ADMIN_EVERYWHERE = new Needed(true, true, false, Optional.empty());

    /** Of a caller who shows no operator's certificate, it is an admin's. */
    public static final Needed NODE = new Needed(true, false, true, Optional.empty());

    /** It shows points. */
    public static Needed reading(String database) {
        return new Needed(false, false, false, Optional.of(database));
    }

    /** Why a user may not make the call; empty if they may. */
    Optional<String> refusalOf(UserInfo user) {
        if (user.admin()) {
            return Optional.empty();
        }
        if (admin) {
            return Optional.of(
                    user.name()
                            + " may look at the cluster, and not change it. Log in as an admin, or"
                            + " have one run: anneal grant "
                            + user.name()
                            + " admin.");
        }
        return database.filter(name -> !user.may(Privilege.READ, name))
                .map(name ->
                        "%s may not read database %s. An admin can allow it: anneal grant %s read --db %s."
                                .formatted(user.name(), name, user.name(), name));
    }
}
