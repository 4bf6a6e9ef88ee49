package io.annealdb.cli.command;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code --start} and {@code --end}: points of which time. */
final class TimeOptions {
    private static final long SECOND = 1_000_000_000;

    @Option(
            names = "--start",
            paramLabel = "T",
            converter = TimeConverter.class,
            description = "Only points from then on, as 2026-01-31 or 2026-01-31T12:00:00Z.")
    private Optional<Instant> start = Optional.empty();

    @Option(
            names = "--end",
            paramLabel = "T",
            converter = TimeConverter.class,
            description = "Only points before that.")
    private Optional<Instant> end = Optional.empty();

    /** As they would be typed; empty for all time. */
    Stream<String> asOptions() {
        return Stream.concat(
                start.stream().map(time -> "--start " + time),
                end.stream().map(time -> "--end " + time));
    }

    /** ns, included. */
    long minTime() {
        return start.map(TimeOptions::nanos).orElse(Long.MIN_VALUE);
    }

    /** ns, included. */
    long maxTime() {
        return end.map(time -> nanos(time) - 1).orElse(Long.MAX_VALUE);
    }

    private static long nanos(Instant time) {
        return Math.addExact(
                Math.multiplyExact(time.getEpochSecond(), SECOND), (long) time.getNano());
    }
}
