package io.annealdb.storage;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One shard's copy on this node. Whatever returns from a write is on disk. A shard that is {@link
 * ShardHealth#MISSING} or {@link ShardHealth#DAMAGED} takes writes and deletes like any other; only
 * readers must look at its health first. All methods may be called from any thread.
 */
public interface Shard {
    ShardSpec spec();

    ShardHealth health();

    /** Why the shard is not whole, for the operator; empty if it is. */
    String trouble();

    /**
     * Notes that a whole copy may miss what other owners have: it is {@link ShardHealth#DAMAGED}
     * until repair has filled it. Durable.
     */
    void markIncomplete(String why) throws IOException;

    /**
     * Ends {@link ShardHealth#MISSING} or {@link ShardHealth#DAMAGED}: repair has seen to it.
     * Durable.
     *
     * @param losses those that repair has seen to, as {@link #losses} told them before
     * @return false if there was another since: then nothing changes
     */
    boolean markWhole(int losses) throws IOException;

    /**
     * How often this copy has lost something since it was opened: a ring that began before the last
     * time has not seen to that.
     */
    int losses();

    /**
     * A fresh write, all rows under one stamp. At or below the fence or what has settled, nothing
     * is written and the answer is {@link FreshOutcome.Shadowed} (rules.md R2). Types are checked
     * as InfluxDB checks them, against the fields that the shard's measurement has: rows in
     * conflict are left out and named. If the shard holds a value under a higher stamp, or a delete
     * that hides a row, nothing is written and the answer is {@link FreshOutcome.Shadowed}
     * (rules.md S3).
     *
     * @throws IOException if the disk refused; then nothing was acknowledged
     */
    default FreshOutcome writeFresh(Rows rows) throws IOException {
        return writeFresh(List.of(FreshWrite.first(rows))).get(0);
    }

    /**
     * Several fresh writes, which one fsync serves; what is said of {@link #writeFresh(Rows)} holds
     * for each by itself. What comes into the shard during the call need not shadow them.
     *
     * @return an outcome for each
     * @throws IOException if the disk refused one of them; then none was acknowledged, and some may
     *     be stored
     */
    List<FreshOutcome> writeFresh(List<FreshWrite> writes) throws IOException;

    /**
     * Rows that are stamped and acknowledged already, as repair brings them: always stored
     * (rules.md S5).
     */
    void store(Rows rows) throws IOException;

    /**
     * Rows as {@link #store(Rows)} takes them, but of which nobody knows how long they were on
     * their way: what has settled in its cell here is left out. It is there, or a delete has hidden
     * it that is forgotten by now (rules.md R2).
     *
     * @return those that were stored
     */
    Rows storeUnsettled(Rows rows) throws IOException;

    /**
     * Rows as {@link #store(Rows)} takes them, from a hint queue or after their batch. Not stored
     * at or below what has settled, nor, while it stands, at or below a fence; either is looked at
     * in the same moment in which the rows are taken, so that nothing slips in below a fence that
     * has been set (rules.md R2).
     */
    LateOutcome storeLate(Rows rows) throws IOException;

    /**
     * A fresh delete; shadowed if its stamp is not above every stamp that the shard holds, the
     * fence and what has settled; a stamp above the answer is above all three.
     */
    FreshOutcome deleteFresh(Delete delete) throws IOException;

    /**
     * A delete that was acknowledged already: always stored, and applied. Storing it twice is once.
     */
    void store(Delete delete) throws IOException;

    /** A delete that comes late, under the terms of {@link #storeLate(Rows)}. */
    LateOutcome storeLate(Delete delete) throws IOException;

    /** How far this copy has settled with the other owners. */
    Settling settling();

    /**
     * The deletes that have not settled here: what owners compare and exchange. A delete has
     * settled once each cell of which it may hide something has, at its stamp or above.
     */
    List<Delete> deletes();

    /**
     * The deletes that have settled neither here nor with an owner that has settled so far: what
     * one of the two may have purged is not sent back to it.
     */
    List<Delete> deletesAbove(SettledCells others);

    /** A consistent state to read; close it. Writes that come later are not in it. */
    ShardView view() throws IOException;

    /**
     * Waits until {@link #view} would not have to: it waits for whoever appends to the shard's log.
     *
     * @return false if that takes longer than the timeout
     */
    boolean awaitReadable(Duration timeout);

    /**
     * Sums over what a view shows now. For a shard that did not change since the last call: no
     * read.
     */
    DigestGrid digest() throws IOException;

    /** {@link #view()} and {@link #digest()} of one moment, also while the shard is written to. */
    SummedView summedView() throws IOException;

    /**
     * Whether only rows have come since the last digest, so that the next one is quick. Waits for
     * no digest.
     */
    boolean isSummed();

    /** {@link #digest()} with {@link #deletes()}, as one value. */
    ShardRoot root() throws IOException;

    /** The root for a comparison with such an owner: with {@link #deletesAbove}. */
    ShardRoot root(SettledCells others) throws IOException;

    /**
     * The root over all cells but some, with those of {@link #deletes()} that may hide something in
     * one of the others. Of owners without those cells: equal roots are equal content, whatever is
     * written above R.
     */
    ShardRoot rootLeavingOut(CellSet leftOut) throws IOException;

    /**
     * The root of what is stamped at or below a clock value. Of owners that nothing so old is on
     * its way to: equal roots are equal content, whatever is written meanwhile.
     *
     * @return empty if that is not known without a read: where something above it is in files or
     *     has overwritten a value, or a delete is above it
     */
    Optional<ShardRoot> rootAt(long hlc) throws IOException;

    /** Writes the cache into a block file; the log behind it is dropped. */
    void flush() throws IOException;

    /**
     * Flushes and merges all files into one, without what deletes hide; a large one stays beside a
     * few late points, and the heap may have room for groups alone. In the same switch of the
     * manifest settled deletes go, unless the cache has meanwhile taken a row that one of them
     * hides (rules.md D3). Runs by itself when settled deletes are worth the rewriting.
     */
    void compactFully() throws IOException;

    /**
     * Begins to drop values for good.
     *
     * @param witnesses how many must name a value, 1 or more
     */
    Forgetting forgetting(int witnesses) throws IOException;

    /** Flushes, then pins the files that the manifest names, for a copy to another node. */
    PinnedFiles pinFiles() throws IOException;

    /**
     * Begins to take files of another owner beside what this shard has; an intake that was open
     * ends.
     */
    FileIntake receiveFiles() throws IOException;

    /**
     * Ends the intake that is open, if there is one; its whole files are part of the shard then.
     */
    void endIntake() throws IOException;

    /** To read again what is on disk, and find what has rotted there. */
    ShardScrub scrub();

    /** Bytes on disk of files and log. */
    long bytes();

    /** Rows in files and cache, rows that overwrite each other counted apart. */
    long rowCount();

    /** The highest stamp of any row or delete held; {@link Stamp#NONE} if none. */
    Stamp highestStamp();

    /** Counts block reads since opening: what tests assert a compare not to need. */
    long blocksRead();
}
