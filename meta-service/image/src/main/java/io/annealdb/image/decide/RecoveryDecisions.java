package io.annealdb.image.decide;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.history.History.Verdict;
import io.annealdb.image.history.Recovery;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.RecoverCluster;
import java.util.zip.DataFormatException;

/**
 * The metadata is rebuilt from an image that a data node has held. What came after that image, on
 * either side, is given up; numbers that may have been given out there are skipped, so that none is
 * given out twice.
 */
public final class RecoveryDecisions {
    /** An entry of the log may have 4 MiB. */
    private static final int COMMAND_BYTES_MAX = 3 << 20;

    private RecoveryDecisions() {}

    /**
     * For an image that may be older than what some data node knows. A node that has got a shard
     * since would else remove its copy, perhaps the only one, by the former owners' certificate.
     */
    public static ClusterImage withoutCertificates(ClusterImage image) {
        return ClusterImage.fromProto(image.toProto().toBuilder().clearCertificates().build());
    }

    /**
     * The command that makes an image the cluster's. That of a very large one is without
     * certificates and ended jobs: background repair certifies anew.
     */
    public static RecoverCluster command(ClusterImage image, long id) {
        ImageProto whole = image.toProto();
        ByteString packed = Deflated.of(whole.toByteArray());
        if (packed.size() > COMMAND_BYTES_MAX) {
            ImageProto.Builder less = whole.toBuilder().clearCertificates().clearRepairs();
            image.repairs().stream()
                    .filter(job -> !job.state().ended())
                    .forEach(job -> less.addRepairs(RepairCodec.encode(job)));
            packed = Deflated.of(less.build().toByteArray());
        }
        return RecoverCluster.newBuilder().setImage(packed).setId(id).build();
    }

    static void recover(DecisionDraft draft, RecoverCluster asked) {
        ClusterImage image = draft.image();
        if (image.rules() < MetaRules.SET_ASIDE) {
            throw Refusal.because(
                    "Some meta nodes run an older AnnealDB, which cannot recover, or have not"
                            + " answered yet. Run this version on all of them, and try again in"
                            + " ten seconds.");
        }
        if (image.history().recoveries().stream().anyMatch(r -> r.id() == asked.getId())) {
            return;
        }
        ClusterImage held = read(asked);
        boolean foreign = !held.clusterId().equals(image.clusterId());
        if (foreign && !image.dataNodes().isEmpty()) {
            throw Refusal.because(
                    "These meta nodes are of cluster %s, which has %d data nodes of its own, the image is of cluster %s. Look at the addresses; a lost meta service is recovered on empty meta folders."
                            .formatted(
                                    image.clusterId(), image.dataNodes().size(), held.clusterId()));
        }
        if (!foreign && knows(image, held)) {
            throw Refusal.because(
                    "There is nothing to recover: the meta service knows all that this image"
                            + " says.");
        }
        Recovery recovery =
                new Recovery(
                        asked.getId(),
                        foreign ? image.clusterId() : "",
                        held.next().shard(),
                        held.next().orHigher(image.next()).skipping().shard());
        draft.add(new MetaRecord.Recovered(image.recoveredFrom(held, recovery, draft.reign())));
    }

    /** Whether an image has come by another one, or has given it up already. */
    public static boolean knows(ClusterImage image, ClusterImage other) {
        Verdict verdict = image.history().on(other.point(), image.version());
        return verdict == Verdict.HOLDS || verdict == Verdict.GAVE_UP;
    }

    private static ClusterImage read(RecoverCluster asked) {
        try {
            return ClusterImage.fromProto(ImageProto.parseFrom(Deflated.inflate(asked.getImage())));
        } catch (DataFormatException | InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("its image cannot be read: " + e.getMessage(), e);
        }
    }
}
