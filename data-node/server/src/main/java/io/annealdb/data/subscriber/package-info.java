/**
 * Subscriptions: a copy of each write to a retention policy goes to other servers, without the
 * writer waiting for it.
 *
 * <pre>
 *   {@link SubscribedWriter} ─▶ {@link Forwarding}, one a subscription ─▶ {@link SendQueue}s ─▶ {@link Destination}s
 * </pre>
 */
package io.annealdb.data.subscriber;
