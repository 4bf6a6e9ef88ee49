package io.annealdb.image.decide;

import io.annealdb.image.MetaRecord;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.image.account.Privilege;
import io.annealdb.image.account.UserInfo;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.DropUser;
import io.annealdb.proto.GrantAdmin;
import io.annealdb.proto.GrantPrivilege;
import io.annealdb.proto.SetOperatorLogin;
import io.annealdb.proto.SetPassword;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Decisions about users and their privileges: InfluxDB's, in InfluxDB's words. */
final class AccountDecisions {
    private static final int NAME_LENGTH_MAX = 255;

    private AccountDecisions() {}

    /** The same hash again is the same command again. */
    static void create(DecisionDraft draft, CreateUser asked) {
        String name = asked.getName();
        if (name.isEmpty()) {
            throw Refusal.because("username required");
        }
        if (name.length() > NAME_LENGTH_MAX) {
            throw Refusal.because("name too long");
        }
        PasswordHash password = PasswordHash.parse(asked.getPassword());
        UserInfo known = draft.image().user(name).orElse(null);
        if (known == null) {
            draft.add(
                    new MetaRecord.UserSet(
                            new UserInfo(name, password, asked.getAdmin(), new TreeMap<>())));
        } else if (!known.password().equals(password) || known.admin() != asked.getAdmin()) {
            throw Refusal.because("user already exists");
        }
    }

    static void drop(DecisionDraft draft, DropUser asked) {
        UserInfo user = userOf(draft, asked.getName());
        keepAnAdmin(draft, user);
        draft.add(new MetaRecord.UserDropped(user.name()));
        if (draft.image().rules() >= MetaRules.DROPPED_GRANTS) {
            draft.image().dropped().stream()
                    .filter(dropped -> dropped.grants().containsKey(user.name()))
                    .map(dropped -> new MetaRecord.SetAside(dropped.withoutGrantOf(user.name())))
                    .forEach(draft::add);
        }
    }

    static void setPassword(DecisionDraft draft, SetPassword asked) {
        PasswordHash password = PasswordHash.parse(asked.getPassword());
        change(draft, userOf(draft, asked.getUser()), user -> user.with(password));
    }

    static void grantAdmin(DecisionDraft draft, GrantAdmin asked) {
        UserInfo user = userOf(draft, asked.getUser());
        if (asked.getRevoke()) {
            keepAnAdmin(draft, user);
        }
        change(draft, user, old -> old.asAdmin(!asked.getRevoke()));
    }

    static void setOperatorLogin(DecisionDraft draft, SetOperatorLogin asked) {
        if (draft.image().rules() < MetaRules.OPERATORS) {
            throw Refusal.because(
                    "A meta node runs an older release that takes commands from anybody. Run one"
                            + " release on all of them first.");
        }
        if (asked.getRequired() && draft.image().users().stream().noneMatch(UserInfo::admin)) {
            throw Refusal.because(
                    "There is no admin who could log in. Make one first: anneal user add NAME"
                            + " --admin.");
        }
        if (asked.getRequired() != draft.image().operatorLogin()) {
            draft.add(new MetaRecord.OperatorLoginSet(asked.getRequired()));
        }
    }

    /** Where operators must log in, nobody could change anything any more without one. */
    private static void keepAnAdmin(DecisionDraft draft, UserInfo leaving) {
        boolean last =
                leaving.admin()
                        && draft.image().users().stream().filter(UserInfo::admin).count() == 1;
        if (last && draft.image().operatorLogin()) {
            throw Refusal.because(
                    leaving.name()
                            + " is the last admin, and operators must log in. Make another admin"
                            + " first, or run: anneal operators --require-login false.");
        }
    }

    /** A grant takes the place of the one before: WRITE after READ is WRITE alone. */
    static void grant(DecisionDraft draft, GrantPrivilege asked) {
        UserInfo user = userOf(draft, asked.getUser());
        String database = PolicyDecisions.databaseOf(draft.image(), asked.getDatabase()).name();
        Privilege privilege = Privilege.valueOf(asked.getPrivilege().name());
        Privilege after = asked.getRevoke() ? user.on(database).without(privilege) : privilege;
        change(draft, user, old -> old.with(database, after));
    }

    private static void change(DecisionDraft draft, UserInfo user, UnaryOperator<UserInfo> change) {
        UserInfo changed = change.apply(user);
        if (!changed.equals(user)) {
            draft.add(new MetaRecord.UserSet(changed));
        }
    }

    private static UserInfo userOf(DecisionDraft draft, String name) {
        return draft.image().user(name).orElseThrow(() -> Refusal.because("user not found"));
    }
}
