package io.annealdb.image.history;

import io.annealdb.proto.HistoryPointProto;
import io.annealdb.proto.HistoryProto;
import io.annealdb.proto.RecoveryProto;
import io.annealdb.proto.ReignProto;

/** Histories, and places in them, as messages. */
public final class HistoryCodec {
    private HistoryCodec() {}

    public static HistoryProto encode(History history) {
        HistoryProto.Builder out = HistoryProto.newBuilder();
        for (Recovery each : history.recoveries()) {
            out.addRecoveries(
                    RecoveryProto.newBuilder()
                            .setId(each.id())
                            .setReplacedCluster(each.replacedCluster())
                            .setUnknownFrom(each.unknownFrom())
                            .setUnknownTo(each.unknownTo()));
        }
        for (Reign each : history.reigns()) {
            out.addReigns(ReignProto.newBuilder().setId(each.id()).setBegan(each.began()));
        }
        return out.build();
    }

    public static History decode(HistoryProto proto) {
        return new History(
                proto.getRecoveriesList().stream()
                        .map(each ->
                                new Recovery(
                                        each.getId(),
                                        each.getReplacedCluster(),
                                        each.getUnknownFrom(),
                                        each.getUnknownTo()))
                        .toList(),
                proto.getReignsList().stream()
                        .map(each -> new Reign(each.getId(), each.getBegan()))
                        .toList());
    }

    public static HistoryPointProto encode(HistoryPoint point) {
        return HistoryPointProto.newBuilder()
                .setRecovery(point.recovery())
                .setReign(point.reign())
                .setVersion(point.version())
                .build();
    }

    public static HistoryPoint decode(HistoryPointProto proto) {
        return new HistoryPoint(proto.getRecovery(), proto.getReign(), proto.getVersion());
    }
}
