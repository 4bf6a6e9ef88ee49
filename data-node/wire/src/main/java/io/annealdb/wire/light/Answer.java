package io.annealdb.wire.light;

import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;

/**
 * All that a server has sent for a unary call.
 *
 * @param headers empty where it has ended the call at once
 */
record Answer(
        Optional<Metadata> headers, Optional<byte[]> message, Status status, Metadata trailers) {}
