package io.annealdb.query.partial;

/**
 * Which point a percentile is, as far as values alone say.
 *
 * @param bits of its value, as a column has them
 * @param equalBefore how many points of that value come before it
 */
public record ValueRank(long bits, long equalBefore) {}
