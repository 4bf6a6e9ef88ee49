package io.annealdb.cli.transfer;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.transfer.lines.Tally;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measurements of a {@link TallyFile} in the order of their names, at offsets {@code [from, to)};
 * docs/format/import-state.md. A reader holds one name and a few KiB, so thousands of runs can be
 * merged.
 */
record TallyRun(FileChannel file, long from, long to) {
    private static final int RUN_HEADER_BYTES = Integer.BYTES;
    private static final int ENTRY_HEADER_BYTES = 2 * Integer.BYTES;
    private static final int READ_AHEAD_BYTES = 4 << 10;

    /** A measurement, and where its days are in the file. */
    record Entry(Tally.Name name, Chunk near, long offset, int length) {
        void addTo(Map<Long, Tally.Day> days) {
            ByteReader in = near.covering(offset, length).reader(offset, length);
            for (long number = 0; in.remaining() > 0; ) {
                number += in.readZigzag();
                days.merge(
                        number,
                        new Tally.Day(
                                in.readUnsigned(),
                                Double.longBitsToDouble(in.readLong()),
                                Double.longBitsToDouble(in.readLong())),
                        (known, more) -> {
                            known.add(more);
                            return known;
                        });
            }
        }
    }

    /** Bytes of a run from an offset on. */
    private record Chunk(TallyRun run, long start, byte[] bytes) {
        /** This one if it has these bytes, else one that begins with them. */
        Chunk covering(long offset, int length) {
            if (offset >= start && offset + length <= start + bytes.length) {
                return this;
            }
            int ahead = (int) Math.min(READ_AHEAD_BYTES, run.to - offset);
            return new Chunk(run, offset, read(run.file, offset, Math.max(length, ahead)));
        }

        ByteReader reader(long offset, int length) {
            int from = (int) (offset - start);
            return new ByteReader(bytes, from, from + length);
        }
    }

    /** A run with its header. */
    static ByteBuffer encode(Stream<Tally.Measurement> sorted) {
        ByteWriter out = new ByteWriter(1 << 12);
        out.writeInt(0);
        ByteWriter name = new ByteWriter(64);
        ByteWriter days = new ByteWriter(256);
        sorted.forEachOrdered(each -> {
            encode(each.name(), name);
            encode(each.days(), days);
            out.writeInt(name.size());
            out.writeInt(days.size());
            out.writeBytes(name.array(), 0, name.size());
            out.writeBytes(days.array(), 0, days.size());
        });
        return ByteBuffer.wrap(out.array(), 0, out.size())
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0, out.size() - RUN_HEADER_BYTES);
    }

    private static void encode(Tally.Name name, ByteWriter out) {
        out.clear();
        out.writeText(name.database());
        out.writeText(name.policy());
        out.writeText(name.measurement());
    }

    private static void encode(Map<Long, Tally.Day> days, ByteWriter out) {
        out.clear();
        long previous = 0;
        for (Map.Entry<Long, Tally.Day> day : days.entrySet()) {
            out.writeZigzag(day.getKey() - previous);
            out.writeUnsigned(day.getValue().values());
            out.writeLong(Double.doubleToRawLongBits(day.getValue().sum()));
            out.writeLong(Double.doubleToRawLongBits(day.getValue().size()));
            previous = day.getKey();
        }
    }

    /** The run whose header is at an offset. */
    static TallyRun at(FileChannel file, long offset) {
        long from = offset + RUN_HEADER_BYTES;
        ByteReader header =
                new ByteReader(read(file, offset, RUN_HEADER_BYTES), 0, RUN_HEADER_BYTES);
        return new TallyRun(file, from, from + header.readInt());
    }

    Iterator<Entry> entries() {
        return new AbstractIterator<>() {
            private long offset = from;
            private Chunk chunk = new Chunk(TallyRun.this, from, new byte[0]);

            @Override
            protected Entry computeNext() {
                if (offset == to) {
                    return endOfData();
                }
                ByteReader header = next(ENTRY_HEADER_BYTES);
                int nameBytes = header.readInt();
                int daysBytes = header.readInt();
                ByteReader name = next(nameBytes);
                offset += daysBytes;
                return new Entry(
                        new Tally.Name(name.readText(), name.readText(), name.readText()),
                        chunk,
                        offset - daysBytes,
                        daysBytes);
            }

            private ByteReader next(int length) {
                chunk = chunk.covering(offset, length);
                offset += length;
                return chunk.reader(offset - length, length);
            }
        };
    }

    private static byte[] read(FileChannel file, long offset, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            while (bytes.hasRemaining()) {
                if (file.read(bytes, offset + bytes.position()) < 0) {
                    throw new EOFException(
                            "the file of counts beside the import's state was cut short. Run this again.");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.array();
    }
}
