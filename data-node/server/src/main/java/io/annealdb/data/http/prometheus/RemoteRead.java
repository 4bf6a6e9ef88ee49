package io.annealdb.data.http.prometheus;

import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.proto.prometheus.Matcher;
import io.annealdb.proto.prometheus.ReadRequest;
import io.annealdb.proto.prometheus.Selection;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Source;
import java.util.List;

/** Selections to statements: {@code SELECT value FROM metric WHERE labels, time}. */
public final class RemoteRead {
    private static final long NS_PER_MS = 1_000_000;

    /** The name under which conditions speak of the measurement. */
    private static final String MEASUREMENT = "_name";

    private RemoteRead() {}

    /**
     * @param bytesMax of the message unpacked
     * @return one a selection
     * @throws MalformedMessageException if the body is no such message
     * @throws MessageTooLargeException if it is larger unpacked
     */
    public static List<SelectStatement> statements(byte[] packed, int length, int bytesMax) {
        try {
            return ReadRequest.parseFrom(SnappyBlock.unpack(packed, length, bytesMax))
                    .getSelectionsList()
                    .stream()
                    .map(RemoteRead::statement)
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("no read request of Prometheus: " + e.getMessage());
        }
    }

    private static SelectStatement statement(Selection selection) {
        Expr condition =
                and(
                        time(Operator.GTE, first(selection.getStartMs())),
                        time(Operator.LTE, last(selection.getEndMs())));
        String metric = null;
        String metrics = ".*"; // so that only those which can match are planned
        for (Matcher matcher : selection.getMatchersList()) {
            boolean named =
                    metric == null
                            && matcher.getLabel().equals(RemoteWrite.METRIC)
                            && matcher.getKind() == Matcher.Kind.EQUAL
                            && !matcher.getValue().isEmpty();
            if (named) {
                metric = matcher.getValue();
            } else {
                condition = and(condition, matches(matcher));
            }
            if (matcher.getLabel().equals(RemoteWrite.METRIC)
                    && matcher.getKind() == Matcher.Kind.MATCHES) {
                metrics = whole(matcher.getValue()).pattern();
            }
        }
        return new SelectStatement(
                List.of(new SelectStatement.Field(new Expr.VarRef(RemoteWrite.FIELD), null)),
                null,
                List.of(
                        new Source.Measurement(
                                null, null, metric, metric == null ? metrics : null)),
                condition,
                List.of(),
                new Fill.Null(),
                true,
                false,
                0,
                0,
                0,
                0,
                null);
    }

    private static Expr and(Expr left, Expr right) {
        return new Expr.Binary(Operator.AND, left, right);
    }

    private static Expr time(Operator operator, long ns) {
        return new Expr.Binary(operator, new Expr.VarRef("time"), new Expr.IntegerLiteral(ns));
    }

    /** Saturates: Prometheus asks for all of time too. */
    private static long first(long ms) {
        return Math.max(Long.MIN_VALUE / NS_PER_MS, Math.min(ms, Long.MAX_VALUE / NS_PER_MS - 1))
                * NS_PER_MS;
    }

    /** The last ns of a ms. */
    private static long last(long ms) {
        return first(ms) + NS_PER_MS - 1;
    }

    private static Expr matches(Matcher matcher) {
        Expr label =
                matcher.getLabel().equals(RemoteWrite.METRIC)
                        ? new Expr.VarRef(MEASUREMENT)
                        : new Expr.VarRef(matcher.getLabel(), DataType.TAG);
        Expr text = new Expr.StringLiteral(matcher.getValue());
        return switch (matcher.getKind()) {
            case EQUAL -> new Expr.Binary(Operator.EQ, label, text);
            case NOT_EQUAL -> new Expr.Binary(Operator.NEQ, label, text);
            case MATCHES -> new Expr.Binary(Operator.MATCHES, label, whole(matcher.getValue()));
            case NOT_MATCHES ->
                    new Expr.Binary(Operator.NOT_MATCHES, label, whole(matcher.getValue()));
            case UNRECOGNIZED ->
                    throw new MalformedMessageException(
                            "no such way to match labels: " + matcher.getKindValue());
        };
    }

    /** An expression has to match a whole value. */
    private static Expr.Regex whole(String pattern) {
        try {
            return new Expr.Regex("^(?:" + pattern + ")$");
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException(e.getMessage());
        }
    }
}
