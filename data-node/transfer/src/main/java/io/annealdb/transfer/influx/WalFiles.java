package io.annealdb.transfer.influx;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.annealdb.points.FieldType;
import io.annealdb.transfer.lines.ReadObserver;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a shard's write-ahead log has that is in no TSM file yet, played again in its order.
 * InfluxDB keeps it below some tens of megabytes, so it is held in memory.
 *
 * <pre>
 *   entry     kind 1 │ length 4 │ snappy
 *   1 values          type 1 │ key length 2 │ key │ count 4 │ time 8, value …
 *   2 deleted         a key a line
 *   3 deleted range   first time 8 │ last time 8 │ key length 4 │ key …
 * </pre>
 */
final class WalFiles implements FieldSource {
    private static final int VALUES = 1;
    private static final int DELETED = 2;
    private static final int DELETED_RANGE = 3;

    private static final FieldType[] TYPES = {
        null,
        FieldType.FLOAT,
        FieldType.INTEGER,
        FieldType.BOOLEAN,
        FieldType.STRING,
        FieldType.UNSIGNED
    };

    private final TreeMap<String, LoggedField> fields = new TreeMap<>();
    private Iterator<Map.Entry<String, LoggedField>> rest;
    private Map.Entry<String, LoggedField> at;

    private WalFiles() {}

    /**
     * @param segments in their order
     */
    static WalFiles read(List<Path> segments, ReadObserver observer) {
        WalFiles wal = new WalFiles();
        for (Path segment : segments) {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(segment)))) {
                wal.replay(in);
            } catch (EOFException e) {
                // The last entry of a process that was killed: nobody was told that it is stored.
            } catch (IOException | MalformedInputException | BufferUnderflowException e) {
                observer.damaged(segment + ": " + "its rest cannot be read: " + e.getMessage());
            }
        }
        wal.rest = wal.fields.entrySet().iterator();
        wal.next();
        return wal;
    }

    private void replay(DataInputStream in) throws IOException {
        while (true) {
            int kind = in.read();
            if (kind < 0) {
                return;
            }
            byte[] packed = new byte[in.readInt()];
            in.readFully(packed);
            byte[] unpacked =
                    new byte[new SnappyJavaDecompressor().getUncompressedLength(packed, 0)];
            new SnappyJavaDecompressor()
                    .decompress(packed, 0, packed.length, unpacked, 0, unpacked.length);
            ByteBuffer entry = ByteBuffer.wrap(unpacked);
            switch (kind) {
                case VALUES -> write(entry);
                case DELETED ->
                        new String(unpacked, StandardCharsets.ISO_8859_1)
                                .lines()
                                .forEach(fields::remove);
                case DELETED_RANGE -> delete(entry);
                default -> throw new IOException("an entry of an unknown kind " + kind);
            }
        }
    }

    private void write(ByteBuffer entry) throws IOException {
        while (entry.hasRemaining()) {
            int number = entry.get();
            if (number < 1 || number >= TYPES.length) {
                throw new IOException("values of an unknown type " + number);
            }
            FieldType type = TYPES[number];
            String key = text(entry, entry.getShort() & 0xFFFF);
            LoggedField field = fields.get(key);
            if (field == null || field.type() != type) {
                field = new LoggedField(type);
                fields.put(key, field);
            }
            for (int left = entry.getInt(); left > 0; left--) {
                long time = entry.getLong();
                if (type == FieldType.STRING) {
                    byte[] text = new byte[entry.getInt()];
                    entry.get(text);
                    field.add(time, 0, text);
                } else {
                    long bits = type == FieldType.BOOLEAN ? entry.get() : entry.getLong();
                    field.add(time, bits, null);
                }
            }
        }
    }

    private void delete(ByteBuffer entry) {
        DeletedRange range = new DeletedRange(entry.getLong(), entry.getLong());
        while (entry.hasRemaining()) {
            LoggedField field = fields.get(text(entry, entry.getInt()));
            if (field != null) {
                field.delete(range);
            }
        }
    }

    private static String text(ByteBuffer entry, int length) {
        byte[] bytes = new byte[length];
        entry.get(bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Override
    public String key() {
        return at == null ? null : at.getKey();
    }

    @Override
    public void next() {
        at = rest.hasNext() ? rest.next() : null;
    }

    @Override
    public Values values() {
        LoggedField field = at.getValue();
        return new Values() {
            private boolean given;

            @Override
            public TsmBlock nextBlock() {
                TsmBlock block = given ? null : field.block();
                given = true;
                return block;
            }

            @Override
            public List<DeletedRange> deleted() {
                return List.of();
            }
        };
    }
}
