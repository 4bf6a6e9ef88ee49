/** Bytes read eight at a time, for parsers and searches. It needs no other package. */
package io.annealdb.points.words;
