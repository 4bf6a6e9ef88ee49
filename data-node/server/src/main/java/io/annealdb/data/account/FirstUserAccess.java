package io.annealdb.data.account;

import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.query.ast.AccountStatement;
import io.annealdb.query.ast.Statement;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * As long as there is no user, anyone may make the first one, an admin, and nothing else. What
 * stands behind that statement in the same request is done too, as InfluxDB does it.
 */
final class FirstUserAccess implements Access {
    private static final String NO_ADMIN = "create admin user first or disable authentication";

    private final BooleanSupplier hasUsers;

    /**
     * @param hasUsers asked once the statements are there: a body may take hours to arrive
     */
    FirstUserAccess(BooleanSupplier hasUsers) {
        this.hasUsers = hasUsers;
    }

    @Override
    public void checkQuery(List<Statement> statements, String database) {
        if (hasUsers.getAsBoolean()) {
            throw AccessRefusedException.unknown(Accounts.WRONG);
        }
        if (statements.isEmpty()
                || !(statements.get(0) instanceof AccountStatement.CreateUser first
                        && first.admin())) {
            throw AccessRefusedException.notAllowed("error authorizing query: " + NO_ADMIN);
        }
    }

    @Override
    public void checkWrite(String database) {
        throw AccessRefusedException.notAllowed(
                "user is required to write to database \"" + database + "\"");
    }

    @Override
    public void checkAdmin() {
        throw AccessRefusedException.notAllowed(NO_ADMIN);
    }

    @Override
    public boolean sees(String database) {
        return true;
    }
}
