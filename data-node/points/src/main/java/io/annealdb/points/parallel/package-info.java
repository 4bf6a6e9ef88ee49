/**
 * Work that several threads share, on an answer or a start. Who wants the results never waits for a
 * thread to become free: what nobody has begun, he does himself, so a busy node is no slower than
 * with one thread.
 *
 * <p>{@link io.annealdb.points.parallel.SharedWork} is for parts that are all needed at once,
 * {@link io.annealdb.points.parallel.WorkAhead} for pieces that leave one after another. {@link
 * io.annealdb.points.parallel.GroupedWork} is for many small pieces that cost less together, and
 * for which nobody waits in a thread. {@link io.annealdb.points.parallel.ParallelCalls} is for
 * calls that mostly wait.
 */
package io.annealdb.points.parallel;
