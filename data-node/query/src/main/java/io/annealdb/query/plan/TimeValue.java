package io.annealdb.query.plan;

import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What {@code time} is compared with, reduced to a constant: {@code now() - 1h}, {@code
 * '2000-01-01' + 5m}, {@code 1000}.
 */
final class TimeValue {
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
    private static final Pattern DATE_TIME = Pattern.compile("\\d{4}-\\d{2}-\\d{2}.*");

    /**
     * As programs write times: read without a formatter, whose code would take longer to warm up.
     */
    private static final Pattern SECOND =
            Pattern.compile("\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z");

    /** {@code 2000-01-01 00:00:00.5}, or RFC 3339. */
    private static final Pattern MOMENT =
            Pattern.compile(
                    "(?<date>.{10})(?: (?=[^Z+-]+$)|T(?=.*[Z+-]))(?<hour>\\d{1,2})"
                            + "(?<rest>:\\d{2}:\\d{2}(?:\\.\\d{1,9})?)"
                            + "(?<offset>Z|[+-]\\d{2}:\\d{2})?");

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX");
    private static final long NS = 1_000_000_000L;

    private TimeValue() {}

    /**
     * The expression with {@code now()} evaluated and constants folded; what cannot be folded
     * stays.
     *
     * @param zone of dates that are written without an offset
     */
    static Expr reduce(Expr expr, long now, ZoneId zone) {
        if (expr instanceof Expr.Paren paren) {
            return reduce(paren.inner(), now, zone);
        }
        if (expr instanceof Expr.Call call && isNow(call)) {
            return new Expr.TimeLiteral(now);
        }
        if (!(expr instanceof Expr.Binary binary)) {
            return expr;
        }
        Expr left = reduce(binary.left(), now, zone);
        Expr right = reduce(binary.right(), now, zone);
        try {
            Expr folded =
                    fold(binary.operator(), dated(left, right, zone), dated(right, left, zone));
            return folded == null ? new Expr.Binary(binary.operator(), left, right) : folded;
        } catch (ArithmeticException e) {
            throw new QueryException("time " + binary + " overflows time literal");
        }
    }

    static boolean isNow(Expr.Call call) {
        return call.name().equals("now") && call.arguments().isEmpty();
    }

    /** A text that is a date is a time where the other side can be reckoned with times. */
    private static Expr dated(Expr side, Expr other, ZoneId zone) {
        boolean reckoned =
                other instanceof Expr.DurationLiteral
                        || other instanceof Expr.TimeLiteral
                        || other instanceof Expr.StringLiteral;
        return reckoned && side instanceof Expr.StringLiteral text && isTime(text.value())
                ? new Expr.TimeLiteral(parse(text.value(), zone))
                : side;
    }

    private static Expr fold(Operator operator, Expr left, Expr right) {
        if (left instanceof Expr.TimeLiteral time) {
            if (right instanceof Expr.DurationLiteral span) {
                return shifted(operator, time.ns(), span.ns());
            }
            if (right instanceof Expr.IntegerLiteral span) {
                return shifted(operator, time.ns(), span.value());
            }
            if (right instanceof Expr.TimeLiteral other && operator == Operator.SUB) {
                return new Expr.DurationLiteral(Math.subtractExact(time.ns(), other.ns()));
            }
            return null;
        }
        if (right instanceof Expr.TimeLiteral time) {
            if (operator != Operator.ADD) {
                return null;
            }
            return left instanceof Expr.DurationLiteral || left instanceof Expr.IntegerLiteral
                    ? fold(operator, time, left)
                    : null;
        }
        if (left instanceof Expr.IntegerLiteral time
                && right instanceof Expr.DurationLiteral span) {
            return operator == Operator.MUL
                    ? new Expr.DurationLiteral(Math.multiplyExact(time.value(), span.ns()))
                    : shifted(operator, time.value(), span.ns());
        }
        return Constants.fold(operator, left, right);
    }

    private static Expr shifted(Operator operator, long time, long span) {
        return switch (operator) {
            case ADD -> new Expr.TimeLiteral(nanos(moment(time).plusNanos(span)));
            case SUB -> new Expr.TimeLiteral(nanos(moment(time).minusNanos(span)));
            default -> null;
        };
    }

    private static ZonedDateTime moment(long ns) {
        return Instant.ofEpochSecond(Math.floorDiv(ns, NS), Math.floorMod(ns, NS))
                .atZone(ZoneOffset.UTC);
    }

    static boolean isTime(String text) {
        return DATE_TIME.matcher(text).matches();
    }

    /** Nanoseconds of a date, a date and time, or RFC 3339. */
    static long parse(String text, ZoneId zone) {
        try {
            if (SECOND.matcher(text).matches()) {
                return nanos(second(text).atZone(ZoneOffset.UTC));
            }
            if (DATE.matcher(text).matches()) {
                return nanos(inZone(LocalDate.parse(text).atStartOfDay(), zone));
            }
            Matcher parts = MOMENT.matcher(text);
            if (!parts.matches()) {
                throw new DateTimeException(text);
            }
            String hour = parts.group("hour").length() == 1 ? "0" : "";
            LocalDateTime moment =
                    LocalDate.parse(parts.group("date"))
                            .atTime(
                                    LocalTime.parse(
                                            hour + parts.group("hour") + parts.group("rest")));
            String offset = parts.group("offset");
            return nanos(
                    offset == null ? inZone(moment, zone) : moment.atZone(ZoneOffset.of(offset)));
        } catch (DateTimeException e) {
            throw new QueryException("invalid timestamp string", e);
        }
    }

    /** An hour that the clocks skip or repeat is resolved as Go does. */
    private static ZonedDateTime inZone(LocalDateTime moment, ZoneId zone) {
        ZoneOffset guess = zone.getRules().getOffset(moment.toInstant(ZoneOffset.UTC));
        return moment.atZone(zone.getRules().getOffset(moment.toInstant(guess)));
    }

    private static LocalDateTime second(String text) {
        return LocalDateTime.of(
                number(text, 0, 4),
                number(text, 5, 7),
                number(text, 8, 10),
                number(text, 11, 13),
                number(text, 14, 16),
                number(text, 17, 19));
    }

    private static int number(String text, int from, int to) {
        return Integer.parseInt(text, from, to, 10);
    }

    /** InfluxDB keeps the outermost nanoseconds for itself. */
    private static long nanos(ZonedDateTime moment) {
        boolean later = moment.toEpochSecond() > 0;
        try {
            long seconds = moment.toEpochSecond();
            long ns =
                    seconds < 0 // so that the product of the least second fits
                            ? Math.addExact(
                                    Math.multiplyExact(seconds + 1, NS), moment.getNano() - NS)
                            : Math.addExact(Math.multiplyExact(seconds, NS), moment.getNano());
            if (ns > Long.MIN_VALUE + 2 && ns < Long.MAX_VALUE) {
                return ns;
            }
        } catch (ArithmeticException e) {
            // Told below, as what is barely outside.
        }
        throw new QueryException(
                "time "
                        + SECONDS.format(moment)
                        + (later ? " overflows" : " underflows")
                        + " time literal");
    }
}
