package io.annealdb.data.http.answer;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * What a row of JSON begins with: its bracket and its time. Rows that follow each other have most
 * of it in common: the same time, or another one of the same day. For one thread.
 */
final class RowTime {
    private static final int CLOCK_FROM = "[\"1970-01-01T".length();
    private static final int CLOCK_TO = CLOCK_FROM + "00:00:00".length();

    private final Epoch epoch;
    private final TextBuffer text = new TextBuffer(64);
    private ZoneId zone;
    private long writtenNs;

    /** The local day whose date is written, and the zone's offset then, in seconds and as text. */
    private long writtenDay;

    private int writtenOffset;
    private String offsetText;

    RowTime(Epoch epoch) {
        this.epoch = epoch;
    }

    void begin(ZoneId shownIn) {
        zone = shownIn;
        text.clear();
        writtenDay = Long.MIN_VALUE;
    }

    void write(long ns, TextBuffer out) {
        if (ns != writtenNs || text.size() == 0) {
            writtenNs = ns;
            if (epoch.isText()) {
                show(ns);
            } else {
                text.clear();
                text.put('[');
                text.putNumber(epoch.count(ns));
            }
        }
        out.put(text.bytes(), 0, text.size());
    }

    private void show(long ns) {
        long seconds = Math.floorDiv(ns, Epoch.NS_PER_S);
        int offset =
                zone instanceof ZoneOffset fixed
                        ? fixed.getTotalSeconds()
                        : zone.getRules()
                                .getOffset(Instant.ofEpochSecond(seconds))
                                .getTotalSeconds();
        long day = Math.floorDiv(seconds + offset, Epoch.S_PER_DAY);
        if (day == writtenDay && offset == writtenOffset) {
            setClock(
                    (int) (seconds + offset - day * Epoch.S_PER_DAY),
                    (int) (ns - seconds * Epoch.NS_PER_S));
            text.putAscii(offsetText);
        } else {
            String whole = Epoch.rfc3339(ns, zone);
            text.clear();
            text.putAscii("[\"");
            text.putAscii(whole);
            writtenDay = day;
            writtenOffset = offset;
            offsetText = offset == 0 ? "Z" : whole.substring(whole.length() - "+00:00".length());
        }
        text.put('"');
    }

    /** Ends the text with it. */
    private void setClock(int second, int nanos) {
        text.truncate(CLOCK_TO);
        set(CLOCK_FROM, second / 3600);
        set(CLOCK_FROM + 3, second / 60 % 60);
        set(CLOCK_FROM + 6, second % 60);
        if (nanos != 0) {
            text.putNumber(Epoch.NS_PER_S + nanos); // with its leading zeros, after a 1
            text.bytes()[CLOCK_TO] = '.';
            while (text.bytes()[text.size() - 1] == '0') {
                text.truncate(text.size() - 1);
            }
        }
    }

    private void set(int at, int number) {
        byte[] bytes = text.bytes();
        bytes[at] = (byte) ('0' + number / 10);
        bytes[at + 1] = (byte) ('0' + number % 10);
    }
}
