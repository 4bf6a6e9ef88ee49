package io.annealdb.image.decide;

/**
 * The rules by which {@link Decisions} makes records of a command. Every meta node decides each
 * entry of the log with its own program; while programs of two releases run side by side, all must
 * come to the same records. So a changed rule has a number, and holds only once {@link
 * ClusterImage#rules} has reached it:
 *
 * <pre>
 *   the leader asks every meta node which rules it knows ─▶ RaiseRules in the log ─▶ image.rules()
 *                                                                                      │
 *                        Decisions: if (image.rules() &gt;= MetaRules.SET_ASIDE) … ◀───────┘
 * </pre>
 *
 * A program that knows fewer rules than the image has must not decide anything: it stops.
 */
public final class MetaRules {
    /** Release 4fc5d1e9, which knows no numbers. */
    public static final int FIRST = 0;

    /** What is dropped is remembered for a while; the image tells its own history. */
    public static final int SET_ASIDE = 1;

    /** Meta nodes are added and removed while the cluster runs. */
    public static final int MEMBERS = 2;

    /** History that is spread thin gets long groups. */
    public static final int LONG_GROUPS = 3;

    /** An owner that goes counts for nothing first, while one more ring brings over what it has. */
    public static final int LAST_RING = 4;

    /** The image tells when the cluster was backed up last. */
    public static final int BACKUPS = 5;

    /** Operators may have to log in. */
    public static final int OPERATORS = 6;

    /** Operators say in which zone a data node is. */
    public static final int ZONES = 7;

    /** Shard groups that are written to may end early. */
    public static final int CUT_GROUPS = 8;

    /**
     * An owner does not go while all that stay are away; undrop goes on without removed nodes;
     * ended jobs are bounded by their shards.
     */
    public static final int LAST_COPIES = 9;

    /** A user's grants on dropped databases go with the user. */
    public static final int DROPPED_GRANTS = 10;

    /**
     * An owner stays unless its last ring succeeds; a shard that a job has finished may be
     * repaired; plans give nothing to full nodes, and may remove extra copies; history may bring
     * the ranges of its groups.
     */
    public static final int SAFE_MOVES = 11;

    /** One command accepts the loss of several shards. */
    public static final int MANY_LOSSES = 12;

    /** The newest that this program decides by. */
    public static final int KNOWN = MANY_LOSSES;

    private MetaRules() {}
}
