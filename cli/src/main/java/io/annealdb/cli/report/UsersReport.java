package io.annealdb.cli.report;

import io.annealdb.cli.terminal.Table;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.account.UserInfo;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Users and what they may do, in the order of their creation. */
public record UsersReport(List<User> users) {
    public record User(String name, boolean admin, List<Grant> grants) {}

    /**
     * @param privilege read, write, all; none for what is left of one that was revoked
     */
    public record Grant(String database, String privilege) {}

    public static UsersReport of(ClusterImage image) {
        return new UsersReport(image.users().stream().map(UsersReport::user).toList());
    }

    private static User user(UserInfo user) {
        return new User(
                user.name(),
                user.admin(),
                user.privileges().entrySet().stream()
                        .map(grant ->
                                new Grant(
                                        grant.getKey(),
                                        grant.getValue().name().toLowerCase(Locale.ROOT)))
                        .toList());
    }

    /** One of them; nobody if they are gone. */
    public UsersReport only(String name) {
        return new UsersReport(users.stream().filter(user -> user.name().equals(name)).toList());
    }

    public void print(Terminal terminal) {
        Table table = new Table().words("USER").words("ADMIN").words("GRANTS");
        for (User user : users) {
            table.row(
                    user.name(),
                    user.admin() ? "yes" : "no",
                    user.grants().stream()
                            .map(grant -> grant.privilege() + " on " + grant.database())
                            .collect(Collectors.joining(", ")));
        }
        table.print(terminal);
    }
}
