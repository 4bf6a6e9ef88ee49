package io.annealdb.data.peer.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.DeleteCodec;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.proto.DeleteInShardsRequest;
import io.annealdb.proto.DeleteRequest;
import io.annealdb.proto.RefusedRowProto;
import io.annealdb.proto.WriteAnswer;
import io.annealdb.proto.WriteReply;
import io.annealdb.proto.WriteReply.Outcome;
import io.annealdb.proto.WriteRequest;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Writes and deletes as messages. */
final class WriteMessages {
    private WriteMessages() {}

    static WriteRequest encode(ShardWrite write) {
        return WriteRequest.newBuilder()
                .setShardId(write.shard().value())
                .setDatabaseId(write.databaseId())
                .setFresh(write.fresh())
                .setRetry(write.retry())
                .setOwnerEpoch(write.ownerEpoch())
                .setRows(UnsafeByteOperations.unsafeWrap(write.encodedRows()))
                .build();
    }

    static ShardWrite decode(WriteRequest request) {
        byte[] rows = request.getRows().toByteArray();
        return new ShardWrite(
                new ShardId(request.getShardId()),
                request.getDatabaseId(),
                RowsCodec.decode(rows, 0, rows.length),
                request.getFresh(),
                request.getRetry(),
                request.getOwnerEpoch());
    }

    static DeleteRequest encode(ShardDelete delete) {
        return target(delete).setDelete(encode(delete.delete())).build();
    }

    /**
     * @param targets of one delete
     */
    static DeleteInShardsRequest encode(List<ShardDelete> targets) {
        DeleteInShardsRequest.Builder out =
                DeleteInShardsRequest.newBuilder().setDelete(encode(targets.get(0).delete()));
        targets.forEach(each -> out.addTargets(target(each)));
        return out.build();
    }

    private static ByteString encode(Delete delete) {
        return UnsafeByteOperations.unsafeWrap(DeleteCodec.encode(delete));
    }

    private static DeleteRequest.Builder target(ShardDelete delete) {
        DeleteRequest.Builder out =
                DeleteRequest.newBuilder()
                        .setDatabaseId(delete.databaseId())
                        .setFresh(delete.fresh())
                        .setRetry(delete.retry())
                        .setKeepForDatabase(delete.shard().isEmpty())
                        .setShardsBelow(delete.shardsBelow())
                        .setOwnerEpoch(delete.ownerEpoch());
        delete.shard().ifPresent(shard -> out.setShardId(shard.value()));
        return out;
    }

    static ShardDelete decode(DeleteRequest request) {
        return decode(request, delete(request.getDelete()));
    }

    static List<ShardDelete> decode(DeleteInShardsRequest request) {
        Delete delete = delete(request.getDelete());
        return Each.map(request.getTargetsList(), target -> decode(target, delete));
    }

    private static Delete delete(ByteString encoded) {
        return DeleteCodec.decode(encoded.toByteArray(), 0, encoded.size());
    }

    private static ShardDelete decode(DeleteRequest target, Delete delete) {
        return new ShardDelete(
                target.getKeepForDatabase()
                        ? Optional.empty()
                        : Optional.of(new ShardId(target.getShardId())),
                target.getDatabaseId(),
                delete,
                target.getFresh(),
                target.getRetry(),
                target.getShardsBelow(),
                target.getOwnerEpoch());
    }

    static WriteReply encode(ReplicaReply reply) {
        WriteReply.Builder out = WriteReply.newBuilder();
        if (reply instanceof ReplicaReply.Stored stored) {
            out.setOutcome(Outcome.STORED).setLaterEpoch(stored.laterEpoch());
            stored.refused().forEach(refused -> out.addRefused(encode(refused)));
        } else if (reply instanceof ReplicaReply.Shadowed shadowed) {
            out.setOutcome(Outcome.SHADOWED).setClock(shadowed.clock());
        } else if (reply instanceof ReplicaReply.ClockAhead ahead) {
            out.setOutcome(Outcome.CLOCK_AHEAD).setClock(ahead.clock());
        } else if (reply instanceof ReplicaReply.NotOwner) {
            out.setOutcome(Outcome.NOT_OWNER);
        } else {
            out.setOutcome(Outcome.DROPPED);
        }
        return out.build();
    }

    /**
     * @param written is complete
     */
    static WriteAnswer answer(CompletableFuture<ReplicaReply> written) {
        try {
            return WriteAnswer.newBuilder().setWritten(encode(written.join())).build();
        } catch (CompletionException e) {
            Status why = Failures.status(e.getCause());
            return WriteAnswer.newBuilder()
                    .setFailure(why.getCode().value())
                    .setWhy(String.valueOf(why.getDescription()))
                    .build();
        }
    }

    /**
     * @throws PeerException if the node has not stored it, and says why
     */
    static ReplicaReply decode(NodeId node, WriteAnswer answer) {
        if (answer.getFailure() != 0) {
            throw Failures.peer(node, answer.getFailure(), answer.getWhy());
        }
        if (!answer.hasWritten()) {
            throw new MalformedException("no answer to a write");
        }
        return decode(answer.getWritten());
    }

    private static RefusedRowProto encode(RefusedRow refused) {
        return RefusedRowProto.newBuilder()
                .setRow(refused.row())
                .setReason(refused.reason())
                .build();
    }

    static ReplicaReply decode(WriteReply reply) {
        return switch (reply.getOutcome()) {
            case STORED -> new ReplicaReply.Stored(refused(reply), reply.getLaterEpoch());
            case SHADOWED -> new ReplicaReply.Shadowed(reply.getClock());
            case CLOCK_AHEAD -> new ReplicaReply.ClockAhead(reply.getClock());
            case NOT_OWNER -> new ReplicaReply.NotOwner();
            case DROPPED -> new ReplicaReply.Dropped();
            case UNRECOGNIZED -> throw new MalformedException("unknown outcome of a write");
        };
    }

    private static List<RefusedRow> refused(WriteReply reply) {
        return Each.map(
                reply.getRefusedList(),
                refused -> new RefusedRow(refused.getRow(), refused.getReason()));
    }
}
