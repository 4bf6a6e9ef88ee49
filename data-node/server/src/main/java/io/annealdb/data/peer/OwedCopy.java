package io.annealdb.data.peer;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;

/** An owner's copy of a shard that has a debt: it may miss points until a repair. */
public record OwedCopy(ShardId shard, NodeId owner) {}
