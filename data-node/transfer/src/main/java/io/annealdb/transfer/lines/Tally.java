package io.annealdb.transfer.lines;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import java.io.IOException;
import java.util.NavigableMap;

/** How many values there are of each measurement and day, and what the numbers come to. */
public interface Tally {
    long DAY = 86_400_000_000_000L;

    /**
     * A measurement.
     *
     * @param policy of the database, "" for the default one
     */
    record Name(String database, String policy, String measurement) implements Comparable<Name> {
        public boolean hasPolicyOf(Name other) {
            return database.equals(other.database) && policy.equals(other.policy);
        }

        @Override
        public int compareTo(Name other) {
            int order = database.compareTo(other.database);
            order = order != 0 ? order : policy.compareTo(other.policy);
            return order != 0 ? order : measurement.compareTo(other.measurement);
        }
    }

    /** What a day comes to. */
    final class Day {
        private long values;
        private double sum;
        private double size;

        public Day() {}

        public Day(long values, double sum, double size) {
            this.values = values;
            this.sum = sum;
            this.size = size;
        }

        public long values() {
            return values;
        }

        /** Of integers and floats. */
        public double sum() {
            return sum;
        }

        /**
         * Of their absolute values: how far off a sum may be that was added up in another order.
         */
        public double size() {
            return size;
        }

        public void add(FieldType type, long bits) {
            values++;
            if (type == FieldType.FLOAT) {
                add(Double.longBitsToDouble(bits));
            } else if (type == FieldType.INTEGER || type == FieldType.UNSIGNED) {
                add((double) bits);
            }
        }

        private void add(SeriesColumns.Column[] columns, int from, int to) {
            for (SeriesColumns.Column column : columns) {
                for (int row = from; row < to && column.type() != null; row++) {
                    if (column.has(row)) {
                        add(column.type(), column.bits()[row]);
                    }
                }
            }
        }

        private void add(double number) {
            sum += number;
            size += Math.abs(number);
        }

        public void add(Day other) {
            values += other.values;
            sum += other.sum;
            size += other.size;
        }
    }

    /**
     * Days of a measurement.
     *
     * @param days by their number since 1970; not empty
     */
    record Measurement(Name name, NavigableMap<Long, Day> days) {
        public long values() {
            return days.values().stream().mapToLong(Day::values).sum();
        }
    }

    /** The day of a time, to be added to until the next call. */
    Day day(Name name, long time) throws IOException;

    /**
     * @param run ascending by time
     */
    default void add(Name name, SeriesColumns run) throws IOException {
        long[] times = run.times();
        for (int from = 0; from < times.length; ) {
            long number = Math.floorDiv(times[from], DAY);
            int to = from + 1;
            while (to < times.length && Math.floorDiv(times[to], DAY) == number) {
                to++;
            }
            day(name, times[from]).add(run.columns(), from, to);
            from = to;
        }
    }
}
