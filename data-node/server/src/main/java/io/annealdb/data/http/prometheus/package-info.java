/**
 * What Prometheus writes to a remote storage, and reads back: messages to points, selections to
 * statements, answers to messages.
 *
 * <pre>
 *   write: {@link RemoteWrite} ─▶ rows: metric = measurement, labels = tags, field {@code value}
 *   read:  {@link RemoteRead} ─▶ SELECT value …, read series by series ─▶ {@link RemoteSeries} ─▶ message
 *   {@link SnappyBlock} packs and unpacks both
 * </pre>
 */
package io.annealdb.data.http.prometheus;
