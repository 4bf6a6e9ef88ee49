/**
 * Regular expressions whose matching takes time in proportion to the text, whatever the expression:
 * one that tries its ways one after another may take years, and whoever sends it stops a node.
 *
 * <pre>
 *   from a log, a peer ─▶ PatternParser ───┐
 *   in a statement ─▶ query.regex.GoParser ─┴▶ {@link PatternNode} ─▶ Program ─▶ Automaton, made as far as texts need it
 * </pre>
 *
 * {@link io.annealdb.points.regex.TextPattern} is the door. A list of texts ({@link LiteralList})
 * is a set instead.
 */
package io.annealdb.points.regex;
