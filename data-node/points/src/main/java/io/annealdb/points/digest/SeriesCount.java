package io.annealdb.points.digest;

import io.annealdb.points.SeriesKey;

/**
 * How much a series has in a window.
 *
 * @param points different times; at least one
 * @param first time of the first point, ns
 * @param last time of the last point, ns
 */
public record SeriesCount(SeriesKey series, long points, long values, long first, long last) {}
