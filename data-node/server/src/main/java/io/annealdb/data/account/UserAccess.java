package io.annealdb.data.account;

import io.annealdb.image.account.Privilege;
import io.annealdb.image.account.UserInfo;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.query.ast.Statement;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What one user may do, by this node's image at the time of the check: a body may take hours to
 * arrive. What that image forbids is looked up in the newest: a privilege may just have been
 * granted through another node.
 */
final class UserAccess implements Access {
    private final UserInfo user;
    private final Supplier<Optional<UserInfo>> here;
    private final Supplier<Optional<UserInfo>> atMeta;

    /**
     * @param here the same user in this node's image; empty if the credentials are not valid there
     * @param atMeta likewise, as meta knows them
     */
    UserAccess(
            UserInfo user, Supplier<Optional<UserInfo>> here, Supplier<Optional<UserInfo>> atMeta) {
        this.user = user;
        this.here = here;
        this.atMeta = atMeta;
    }

    @Override
    public String user() {
        return user.name();
    }

    private void check(Consumer<UserInfo> rules) {
        try {
            rules.accept(here.get().orElseThrow(UserAccess::withdrawn));
        } catch (AccessRefusedException refused) {
            rules.accept(atMeta.get().orElseThrow(UserAccess::withdrawn));
        }
    }

    private static AccessRefusedException withdrawn() {
        return AccessRefusedException.unknown(Accounts.WRONG);
    }

    @Override
    public void checkQuery(List<Statement> statements, String database) {
        check(who -> checkQuery(who, statements, database));
    }

    private static void checkQuery(UserInfo user, List<Statement> statements, String database) {
        if (user.admin()) {
            return;
        }
        for (Statement statement : statements) {
            for (Right right : RequiredRights.of(statement, database)) {
                if (!right.isHeldBy(user)) {
                    throw AccessRefusedException.notAllowed(
                            "error authorizing query: "
                                    + user.name()
                                    + " not authorized to execute statement '"
                                    + statement
                                    + "', requires "
                                    + right);
                }
            }
        }
    }

    @Override
    public void checkWrite(String database) {
        check(who -> checkWrite(who, database));
    }

    private static void checkWrite(UserInfo user, String database) {
        if (!user.may(Privilege.WRITE, database)) {
            throw AccessRefusedException.notAllowed(
                    "\""
                            + user.name()
                            + "\" user is not authorized to write to database \""
                            + database
                            + "\"");
        }
    }

    @Override
    public void checkAdmin() {
        check(UserAccess::checkAdmin);
    }

    private static void checkAdmin(UserInfo user) {
        if (!user.admin()) {
            throw AccessRefusedException.notAllowed(
                    "\"" + user.name() + "\" user is not authorized, requires admin privilege");
        }
    }

    @Override
    public boolean sees(String database) {
        return user.may(Privilege.READ, database) || user.may(Privilege.WRITE, database);
    }
}
