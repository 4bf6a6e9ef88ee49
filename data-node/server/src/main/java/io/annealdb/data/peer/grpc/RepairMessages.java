package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.VerifiedCopy;
import io.annealdb.points.SeriesKey;
import io.annealdb.proto.FileProto;
import io.annealdb.proto.HopDifferenceProto;
import io.annealdb.proto.SeriesDifferenceProto;
import io.annealdb.proto.SeriesPoints;
import io.annealdb.proto.VerifyReply;
import io.annealdb.repair.compare.HopDifference;
import io.annealdb.repair.job.HopFound;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.ring.Hop;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Differences, reports and files as messages. */
final class RepairMessages {
    private RepairMessages() {}

    /** What a reset has come to, in the form of a hop that sent so many points nowhere. */
    static HopReport ended(Hop towards, ResetReport reset) {
        return new HopReport(
                towards,
                HopPhase.VERIFIED,
                HopFound.NOTHING,
                reset.pointsDropped(),
                reset.pointsDropped(),
                0,
                false,
                reset.metadataBytes(),
                0,
                0,
                0,
                0,
                0,
                "");
    }

    static VerifyReply encode(VerifiedCopy verified) {
        return VerifyReply.newBuilder()
                .setFiles(verified.files())
                .setBlocks(verified.blocks())
                .setBytes(verified.bytes())
                .addAllDamage(verified.damage())
                .build();
    }

    static SortedMap<SeriesKey, long[]> points(List<SeriesPoints> points) {
        SortedMap<SeriesKey, long[]> decoded = new TreeMap<>();
        for (SeriesPoints each : points) {
            byte[] key = each.getSeries().toByteArray();
            decoded.put(
                    SeriesKey.ofCanonical(key, 0, key.length),
                    each.getTimesList().stream().mapToLong(Long::longValue).sorted().toArray());
        }
        return decoded;
    }

    static HopDifferenceProto encode(HopDifference difference) {
        HopDifferenceProto.Builder out =
                HopDifferenceProto.newBuilder()
                        .setMissingShard(difference.missingShard())
                        .setMissingPoints(difference.missingPoints())
                        .setMissingValues(difference.missingValues())
                        .setStalePoints(difference.stalePoints())
                        .setMissingDeletes(difference.missingDeletes())
                        .setStart(difference.start())
                        .setEnd(difference.end());
        difference
                .series()
                .forEach(series ->
                        out.addSeries(
                                SeriesDifferenceProto.newBuilder()
                                        .setSeries(series.series().toString())
                                        .setMissingPoints(series.missingPoints())
                                        .setStalePoints(series.stalePoints())
                                        .setStart(series.start())
                                        .setEnd(series.end())));
        return out.build();
    }

    static PinnedFile file(FileProto file) {
        return new PinnedFile(file.getName(), file.getBytes(), file.getCrc32C());
    }

    static FileProto encode(PinnedFile file) {
        return FileProto.newBuilder()
                .setName(file.name())
                .setBytes(file.bytes())
                .setCrc32C(file.crc32c())
                .build();
    }
}
