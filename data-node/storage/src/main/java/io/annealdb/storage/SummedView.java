package io.annealdb.storage;

import io.annealdb.points.digest.DigestGrid;

/** A view, to be closed, and the sums of exactly what it shows. */
public record SummedView(ShardView view, DigestGrid sums) {}
