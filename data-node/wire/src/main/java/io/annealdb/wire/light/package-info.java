/**
 * A few unary gRPC calls without gRPC's transport, which takes a command longer to load than all
 * else that it does. Servers see ordinary calls.
 *
 * <pre>
 *   stub ─▶ {@link LightChannel} ─▶ {@link LightCall} ─▶ {@link Http2Exchange} ══ a socket a call ══▶ node
 *               │ streams, many calls   │ large, or not processed
 *               └───────────────────────┴─▶ gRPC's own channel, opened when first needed
 * </pre>
 *
 * Read {@link LightChannel} first.
 */
package io.annealdb.wire.light;
