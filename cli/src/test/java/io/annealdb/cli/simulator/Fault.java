package io.annealdb.cli.simulator;

/** What can go wrong. Of the histories of a run, at least one in twenty must have had each. */
enum Fault {
    /** The caller hears nothing, the other side neither. */
    REQUEST_LOST,
    /** Done over there, but the caller does not hear of it. */
    REPLY_LOST,
    /** Done over there twice. */
    DELIVERED_TWICE,
    /** Done over there long after the caller has given up. */
    DELIVERED_LATE,
    /** A message has overtaken another on the same way. */
    OUT_OF_ORDER,
    /** Two nodes do not reach each other for a while, one way or both. */
    CUT_OFF,
    /** A node that is down is called. */
    CALLED_WHILE_DOWN,
    /** The power goes between two events. */
    CRASHED,
    /** The power goes in the middle of a call, at a call to the disk. */
    CRASHED_IN_A_CALL,
    /** The power goes while a node starts. */
    CRASHED_AT_START,
    /** A node stops as it should, and starts again. */
    STOPPED,
    /** A node stands still for up to 30 s, and goes on as if nothing had been. */
    FROZEN,
    /** Meta answers nobody for a while. */
    META_AWAY,
    /** Meta does not hear one node for a while. */
    META_UNREACHABLE,
    /** Meta has done it, but the node does not hear of it. */
    META_REPLY_LOST,
    /** The folders of a shard, or one of the two, are gone when its node starts. */
    SHARD_LOST,
    /** A block file is gone when its node starts. */
    FILE_LOST,
    /** A bit of a block file is another one. */
    BIT_FLIPPED,
    /** A bit of another file of the data folder has flipped when its node starts. */
    FILE_DAMAGED,
    /** A bit of a hint flips while it waits. */
    HINT_DAMAGED,

    /** A database is dropped and made anew while a node is out of reach. */
    DATABASE_DROPPED,
    /** A shard is dropped, or past its retention, while a ring goes around it. */
    SHARD_DROPPED,
    /** The clients' database, or its retention policy, is dropped by mistake and brought back. */
    UNDROPPED,
    /** Meta starts on a folder as it was some time ago, until somebody recovers the metadata. */
    OLD_METADATA,
    /** The wall clock of the meta node that leads is weeks off for a while. */
    LEADER_CLOCK_JUMPED,
    /** The whole data folder is gone when its node starts. */
    EMPTIED,
    /** A node starts on a disk as it was some time ago. */
    OLD_BACKUP,
    /** The disk refused, because it is full. */
    DISK_FULL,
    /** An fsync has failed, and no later one writes what it was to write. */
    FSYNC_FAILED,
    /** A node writes without hints. */
    HINTS_OFF,
    /** A file or a folder could not be opened, for want of descriptors. */
    NO_DESCRIPTOR,
    /** No thread could be made for a task: it waited for one. */
    NO_THREAD,
    /** A queue was full, or hints were off: a debt. */
    DEBT_NOTED,
    /** Wall clocks lie more than a second apart. */
    CLOCKS_APART,
    /** A wall clock was set forward or back. */
    CLOCK_SET,
    /** The wall clocks of one node, several or all jump by up to a day, either way, and back. */
    CLOCKS_JUMPED,
    /** A node has seen that its wall clock is off, and says so. */
    CLOCK_NAMED,
    /** An owner refused a fresh value for its type. */
    TYPE_CONFLICT,
    /** In the end a shard holds several types of one field. */
    TYPES_MIXED,
    /** A ring was begun while all this goes on. */
    RING_IN_THE_STORM,
    /** An operator has let two owners exchange a shard without a job. */
    PAIR_EXCHANGED,
    /** Background repair has started a job. */
    REPAIRED_UNASKED,
    /** An owner was behind the others, so it was reset before it gave anything. */
    OWNER_RESET,
    /** A shard is copied or moved to another node, or taken from one. */
    OWNERS_CHANGED,
    /** All shards of a node are moved by one job, which may be cancelled on its way. */
    NODE_DRAINED,
    /** One job goes over all shards, the rings of a batch in step. */
    DATABASE_REPAIRED,
    /** A dead node is removed with its loss. */
    NODE_REMOVED,
    /** A node that came back without meta exchanges a shard with a living owner. */
    REUNITED
}
