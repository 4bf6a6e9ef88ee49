/** Frames of HTTP/2, for where one is spoken without Netty. */
package io.annealdb.wire.http2;
