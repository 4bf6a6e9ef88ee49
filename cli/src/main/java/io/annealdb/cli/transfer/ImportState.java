package io.annealdb.cli.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.annealdb.transfer.lines.Tally;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * How far an import has come, in a file: the shards, or parts of a file, that are stored, and what
 * they hold. So the same command goes on where one before it was interrupted. Format:
 * docs/format/import-state.md.
 */
final class ImportState implements Closeable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VERSION = 2;

    private final Path file;
    private final TreeMap<Long, Long> done = new TreeMap<>(); // what each part was then
    private final Set<String> damaged = new LinkedHashSet<>();
    private final Set<String> refused = new LinkedHashSet<>();
    private final TallyFile tally;

    /** False while another import has the file, as that of another pipe: this one saves nothing. */
    private final boolean saves;

    private ImportState(Path file, Optional<TallyFile> locked) {
        this.file = file;
        this.tally = locked.orElseGet(() -> TallyFile.temporary(file));
        this.saves = locked.isPresent();
    }

    /** As an earlier run has left it. */
    static ImportState open(Path file) throws IOException {
        ImportState state = new ImportState(file, TallyFile.lock(file));
        try {
            if (state.saves && Files.exists(file)) {
                state.load(read(file));
            } else {
                state.clear();
            }
            return state;
        } catch (IOException | RuntimeException e) {
            state.close();
            throw e;
        }
    }

    private static JsonNode read(Path file) throws IOException {
        try {
            return JSON.readTree(file.toFile());
        } catch (JsonProcessingException e) {
            throw new IOException(
                    file + " is nothing that an import has left. Name another, or remove it.", e);
        }
    }

    private void load(JsonNode saved) throws IOException {
        JsonNode end = saved.path("tally");
        if (saved.path("version").asInt() > VERSION
                || !tally.resume(
                        new TallyFile.End(
                                end.path("bytes").asLong(), end.path("crc32c").asLong()))) {
            clear();
            return;
        }
        saved.path("parts")
                .forEachEntry((part, count) -> done.put(Long.parseLong(part), count.asLong()));
        saved.path("damaged").forEach(what -> damaged.add(what.asText()));
        saved.path("refused").forEach(why -> refused.add(why.asText()));
        for (JsonNode day : saved.path("days")) { // version 1 has them here
            Tally.Name name =
                    new Tally.Name(
                            day.path(0).asText(), day.path(1).asText(), day.path(2).asText());
            tally.day(name, day.path(3).asLong() * Tally.DAY)
                    .add(
                            new Tally.Day(
                                    day.path(4).asLong(),
                                    day.path(5).asDouble(),
                                    day.path(6).asDouble()));
        }
    }

    /**
     * Begins anew if a part was another when it was stored: then the source has changed.
     *
     * @param content tells one from another
     */
    void check(long part, long content) throws IOException {
        if (done.getOrDefault(part, content) != content) {
            clear();
        }
    }

    /** Begins anew. */
    void clear() throws IOException {
        done.clear();
        damaged.clear();
        refused.clear();
        tally.clear();
    }

    /** What a part was when it was stored; empty if it was not. */
    OptionalLong contentOf(long part) {
        return isDone(part) ? OptionalLong.of(done.get(part)) : OptionalLong.empty();
    }

    boolean isDone(long part) {
        return done.containsKey(part);
    }

    /** Of the parts that are stored, and of those that this run has read since. */
    TallyFile tally() {
        return tally;
    }

    /**
     * What could not be read, of this run and those before; to be added to. A part that is read
     * again says it again.
     */
    Set<String> damaged() {
        return damaged;
    }

    /** The cluster has refused lines; saved with the next parts, whichever they were of. */
    void noteRefused(List<String> reasons) {
        refused.addAll(reasons);
    }

    /** Of this run and those before. */
    List<String> refused() {
        return List.copyOf(refused);
    }

    /**
     * Parts are stored in the cluster. Durable on return.
     *
     * @param parts as {@link #check} takes them
     * @param end of the tally just after these parts
     */
    void finished(Map<Long, Long> parts, TallyFile.End end) throws IOException {
        done.putAll(parts);
        if (saves) {
            tally.fsync();
            save(end);
        }
    }

    private void save(TallyFile.End end) throws IOException {
        ObjectNode out = JSON.createObjectNode().put("version", VERSION);
        ObjectNode stored = out.putObject("parts");
        done.forEach((part, content) -> stored.put(Long.toString(part), content));
        damaged.forEach(out.putArray("damaged")::add);
        refused.forEach(out.putArray("refused")::add);
        out.putObject("tally").put("bytes", end.offset()).put("crc32c", end.crc32c());
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        Files.write(next, JSON.writeValueAsBytes(out));
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The next import of the source begins anew. */
    void forget() throws IOException {
        if (saves) {
            Files.deleteIfExists(file);
            tally.delete();
        }
    }

    @Override
    public void close() throws IOException {
        tally.close();
    }
}
