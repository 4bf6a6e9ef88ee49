package io.annealdb.meta.log;

import io.annealdb.wire.tls.RefusalLog;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses entries, snapshots and requests for a vote that are for another member (rules.md O6).
 * Ratis does not look: a member that has got the IP address of one that is down would acknowledge
 * entries for both, and two of five would be a majority.
 */
final class RaftAddressee implements ServerInterceptor {
    private final String self;
    private final RefusalLog refusals = new RefusalLog("Raft");

    RaftAddressee(String self) {
        this.self = self;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (refused) {
                    return;
                }
                String wanted = addressee(message);
                refused = !wanted.equals(self);
                if (refused) {
                    refuse(call, wanted);
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    /** What clients ask, any member may answer. */
    private String addressee(Object message) {
        if (message instanceof AppendEntriesRequestProto entries) {
            return addressee(entries.getServerRequest());
        }
        if (message instanceof RequestVoteRequestProto vote) {
            return addressee(vote.getServerRequest());
        }
        return message instanceof InstallSnapshotRequestProto snapshot
                ? addressee(snapshot.getServerRequest())
                : self;
    }

    private static String addressee(RaftRpcRequestProto request) {
        return request.getReplyId().toStringUtf8();
    }

    private void refuse(ServerCall<?, ?> call, String wanted) {
        String why =
                "it calls "
                        + wanted
                        + " at the address of "
                        + self
                        + ". If that lasts, look at DNS and at [meta] peers";
        refusals.refused(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), why);
        call.close(Status.UNAVAILABLE.withDescription(why), new Metadata());
    }
}
