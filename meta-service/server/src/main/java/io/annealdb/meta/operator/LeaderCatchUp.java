package io.annealdb.meta.operator;

import com.google.protobuf.Message;
import io.annealdb.meta.client.operator.Needed;
import io.annealdb.meta.client.operator.OperatorGate;
import io.annealdb.meta.log.NoLeaderException;
import io.annealdb.meta.log.RaftLog;
import io.annealdb.proto.ImageRequest;
import io.annealdb.proto.MetaCommand;
import io.grpc.Status;
import java.util.Optional;

/**
 * What needs a majority anyway is judged by the newest users: a meta node that has just returned
 * would else pass on commands without a login, or with a password of before.
 */
public final class LeaderCatchUp implements OperatorGate.CatchUp {
    private final RaftLog log;

    public LeaderCatchUp(RaftLog log) {
        this.log = log;
    }

    @Override
    public Optional<Status> before(Needed needed, Optional<Message> message) {
        if (!needsMajority(needed, message.orElse(null))) {
            return Optional.empty();
        }
        try {
            log.readLinearizable();
            return Optional.empty();
        } catch (NoLeaderException e) {
            return Optional.of(Status.UNAVAILABLE.withDescription(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(Status.UNAVAILABLE.withDescription("The meta node stops."));
        }
    }

    /** A backup that has failed is counted without the log. */
    private static boolean needsMajority(Needed needed, Message message) {
        if (message instanceof MetaCommand command && command.getNoteBackup().getFailed()) {
            return false;
        }
        return needed.admin() || message instanceof ImageRequest image && image.getLinearizable();
    }
}
