package io.annealdb.image;

import io.annealdb.image.account.Privilege;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DroppedProto;
import io.annealdb.proto.PrivilegeProto;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What was dropped, as messages. */
final class DroppedCodec {
    private DroppedCodec() {}

    static DroppedProto encode(DroppedInfo dropped) {
        DroppedProto.Builder out =
                DroppedProto.newBuilder()
                        .setId(dropped.id())
                        .setKind(DroppedProto.Kind.valueOf(dropped.kind().name()))
                        .setWhy(dropped.why())
                        .setAt(dropped.at())
                        .setUntil(dropped.until())
                        .setRemains(ImageCodec.encode(dropped.remains(), true))
                        .setOnlyShard(dropped.only().map(ShardId::value).orElse(0L));
        dropped.queries().forEach(query -> out.addQueries(ContinuousQueryCodec.encode(query)));
        dropped.subscriptions()
                .forEach(each -> out.addSubscriptions(SubscriptionCodec.encode(each)));
        dropped.grants()
                .forEach((user, privilege) ->
                        out.putGrants(user, PrivilegeProto.valueOf(privilege.name()).getNumber()));
        dropped.certificates().forEach(each -> out.addCertificates(CertificateCodec.encode(each)));
        return out.build();
    }

    static DroppedInfo decode(DroppedProto dropped) {
        SortedMap<String, Privilege> grants = new TreeMap<>();
        dropped.getGrantsMap()
                .forEach((user, privilege) ->
                        grants.put(
                                user,
                                Privilege.valueOf(PrivilegeProto.forNumber(privilege).name())));
        return new DroppedInfo(
                dropped.getId(),
                DroppedInfo.Kind.valueOf(dropped.getKind().name()),
                dropped.getWhy(),
                dropped.getAt(),
                dropped.getUntil(),
                ImageCodec.decode(dropped.getRemains()),
                Optional.of(dropped.getOnlyShard()).filter(id -> id > 0).map(ShardId::new),
                dropped.getQueriesList().stream().map(ContinuousQueryCodec::decode).toList(),
                dropped.getSubscriptionsList().stream().map(SubscriptionCodec::decode).toList(),
                grants,
                dropped.getCertificatesList().stream().map(CertificateCodec::decode).toList());
    }
}
