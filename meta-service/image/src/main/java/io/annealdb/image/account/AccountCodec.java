package io.annealdb.image.account;

import io.annealdb.proto.GrantProto;
import io.annealdb.proto.PrivilegeProto;
import io.annealdb.proto.UserProto;
import java.util.SortedMap;
import java.util.TreeMap;

/** Users as messages. */
public final class AccountCodec {
    private AccountCodec() {}

    public static UserProto encode(UserInfo user) {
        UserProto.Builder out =
                UserProto.newBuilder()
                        .setName(user.name())
                        .setPassword(user.password().text())
                        .setAdmin(user.admin());
        user.privileges()
                .forEach((database, privilege) ->
                        out.addGrants(
                                GrantProto.newBuilder()
                                        .setDatabase(database)
                                        .setPrivilege(PrivilegeProto.valueOf(privilege.name()))));
        return out.build();
    }

    public static UserInfo decode(UserProto user) {
        SortedMap<String, Privilege> privileges = new TreeMap<>();
        user.getGrantsList()
                .forEach(grant ->
                        privileges.put(
                                grant.getDatabase(),
                                Privilege.valueOf(grant.getPrivilege().name())));
        return new UserInfo(
                user.getName(),
                PasswordHash.parse(user.getPassword()),
                user.getAdmin(),
                privileges);
    }
}
