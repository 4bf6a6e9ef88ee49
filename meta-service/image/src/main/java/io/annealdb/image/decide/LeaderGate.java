package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.Witnesses.Standing;
import io.annealdb.image.history.History.Verdict;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.image.history.HistoryPoint;
import io.annealdb.points.NodeId;
import io.annealdb.proto.DoubtProto;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.proto.UndecidedCommand;

/**
 * What a leader lets into the log. Each command gets the id of the leader's reign; one that it may
 * not decide, since its image may be older than what data nodes know, becomes an entry that changes
 * nothing and says why. Any thread may use it.
 */
public final class LeaderGate {
    private final Witnesses witnesses;
    private volatile long reign;

    /**
     * @param reign an id that no leader had before
     */
    public LeaderGate(long nowMillis, long reign) {
        this.witnesses = new Witnesses(nowMillis);
        this.reign = reign;
    }

    /** The node leads anew. */
    public void elected(long newReign) {
        reign = newReign;
    }

    /** A data node says which image it has. */
    public void reported(NodeId node, HistoryPoint known, ClusterImage image) {
        witnesses.reported(node, known, image);
    }

    public Standing standing(ClusterImage image, long nowMillis) {
        if (image.history().recoveredBy(reign)) {
            witnesses.trust();
        }
        return witnesses.standing(image, nowMillis);
    }

    /** For whoever only asks how it stands; changes nothing. */
    public Standing peek(ClusterImage image, long nowMillis) {
        return witnesses.peek(image, nowMillis);
    }

    /** The command as it enters the log. */
    public MetaCommand admit(MetaCommand command, ClusterImage image, long nowMillis) {
        Standing standing = standing(image, nowMillis);
        boolean admitted =
                switch (standing.state()) {
                    case TRUSTED -> true;
                    case WAITING -> isHarmless(command) || isReturn(command, image);
                    case PAST -> isHarmless(command);
                };
        if (admitted) {
            return command.toBuilder().setReign(reign).build();
        }
        boolean waiting = standing.state() == Witnesses.State.WAITING;
        return undecided(
                command,
                standing.why(),
                waiting ? DoubtProto.NOT_CONFIRMED_YET : DoubtProto.FROM_THE_PAST);
    }

    /** The entry that stands for a command which is not admitted. */
    public static MetaCommand undecided(MetaCommand command, String why, DoubtProto doubt) {
        return MetaCommand.newBuilder()
                .setNow(command.getNow())
                .setUndecided(UndecidedCommand.newBuilder().setWhy(why).setDoubt(doubt))
                .build();
    }

    /** What gives out no number and drops nothing, or ends the doubt. */
    private static boolean isHarmless(MetaCommand command) {
        return switch (command.getCommandCase()) {
            case RECOVER_CLUSTER, RAISE_RULES, REGISTER_META_NODE, REMOVE_META_NODE -> true;
            // A data node of release 4fc5d1e9 would not start without an answer.
            case REGISTER_DATA_NODE -> !command.getRegisterDataNode().hasKnown();
            default -> false;
        };
    }

    /** Whether a data node starts again that knows no more than the image: it may go on at once. */
    private static boolean isReturn(MetaCommand command, ClusterImage image) {
        if (!command.hasRegisterDataNode()) {
            return false;
        }
        RegisterDataNode node = command.getRegisterDataNode();
        HistoryPoint known = HistoryCodec.decode(node.getKnown());
        Verdict verdict = image.history().on(known, image.version());
        return known.version() > 0
                && image.dataNode(node.getName()).isPresent()
                && (verdict == Verdict.HOLDS || verdict == Verdict.GAVE_UP);
    }
}
