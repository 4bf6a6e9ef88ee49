package io.annealdb.data.query;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * How the shards of one statement are read, and what came of it. A shard that no whole owner can be
 * read of is noted, never passed over: missing is not empty (rules.md O2). Once sealed, nothing may
 * become incomplete any more. For one thread, {@link #counted} aside.
 */
final class ShardReadings {
    private final QueryRequest request;
    private final RunningQuery query;
    private final UnaryOperator<String> named;
    private final QueryMemory.Room room;
    private final SortedMap<ShardId, String> incomplete = new TreeMap<>();
    private final Set<ShardId> onlyDebts = new HashSet<>();
    private final Set<NodeId> unreachable;
    private final Set<String> notes = new LinkedHashSet<>();
    private boolean sealed;

    /**
     * @param named gives a message that has numbers of nodes with their names
     */
    ShardReadings(QueryRequest request, RunningQuery query, UnaryOperator<String> named) {
        this(request, query, named, new HashSet<>());
    }

    /**
     * @param unreachable shared by statements that ask at the same time, and wait once for a node
     */
    ShardReadings(
            QueryRequest request,
            RunningQuery query,
            UnaryOperator<String> named,
            Set<NodeId> unreachable) {
        this.unreachable = unreachable;
        this.named = named;
        this.request = request;
        this.query = query;
        this.room = query.room().statement(query::check);
    }

    ReadMode mode() {
        return request.mode();
    }

    /** The query that reads. */
    RunningQuery query() {
        return query;
    }

    /** What the statement may hold in memory. */
    QueryMemory.Room room() {
        return room;
    }

    /**
     * An answer of one copy, with what it holds in memory; that is given back if the copy fails.
     *
     * @param copy notifies how many more bytes of heap its answer takes, or fewer
     */
    <A> A counted(Function<Holding, A> copy) {
        QueryMemory.Room attempt = room.part();
        try {
            return copy.apply(holding(attempt));
        } catch (RuntimeException e) {
            attempt.close();
            throw e;
        }
    }

    /** Counts what a part of the statement holds, and ends it when it is to end. */
    private Holding holding(QueryMemory.Room part) {
        return Holding.of(
                bytes -> {
                    if (bytes >= 0) {
                        query.check();
                    }
                    part.take(bytes);
                },
                room::spill);
    }

    /**
     * Notes that a shard is not read from a whole owner.
     *
     * @param reason ends the sentence "shard 7: …"
     * @throws QueryException if the client wants all or nothing, or has read the headers already
     */
    void noteIncomplete(ShardId shard, String reason) {
        String why = named.apply(reason);
        if (request.requireComplete()) {
            throw new QueryException("shard " + shard + ": " + why + "; complete answer required");
        }
        if (sealed && !incomplete.containsKey(shard)) {
            throw new QueryException("shard " + shard + ": " + why + "; query again");
        }
        incomplete.put(shard, why);
        onlyDebts.remove(shard);
    }

    /** As {@link #noteIncomplete}, for a copy that is read and whole but for a debt. */
    void noteDebt(ShardId shard, String reason) {
        if (!incomplete.containsKey(shard)) {
            noteIncomplete(shard, reason);
            onlyDebts.add(shard);
        }
    }

    boolean missesOnlyDebts() {
        return onlyDebts.containsAll(incomplete.keySet());
    }

    /**
     * Notes that others may have made groups of a policy without this node.
     *
     * @throws QueryException if the client wants all or nothing
     */
    void noteUnknownGroups(String policy) {
        String why =
                "this node reaches neither meta nor all data nodes, so it may not know the newest"
                        + " shard groups of policy "
                        + policy;
        if (request.requireComplete()) {
            throw new QueryException(why + "; complete answer required");
        }
        note(why + "; ask another node");
    }

    SortedMap<ShardId, String> incomplete() {
        return Collections.unmodifiableSortedMap(incomplete);
    }

    /** Something that the client gets to know beside the answer. */
    void note(String text) {
        notes.add(text);
    }

    Set<String> notes() {
        return Collections.unmodifiableSet(notes);
    }

    void seal() {
        sealed = true;
    }

    /** A node that did not answer is not asked again in this statement. */
    void noteUnreachable(NodeId node) {
        unreachable.add(node);
    }

    boolean reachable(NodeId node) {
        return !unreachable.contains(node);
    }
}
