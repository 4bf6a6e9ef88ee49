package io.annealdb.cli.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * How far an import has come, in a file: the shards, or parts of a file, that are stored, and what
 * they hold. So the same command goes on where one before it was interrupted.
 */
final class ImportState {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final TreeMap<Long, Long> done = new TreeMap<>(); // what each part was then
    private final Set<String> damaged = new LinkedHashSet<>();
    private final Set<String> refused = new LinkedHashSet<>();
    private Tally tally = new Tally();

    private ImportState(Path file) {
        this.file = file;
    }

    /** As an earlier run has left it. */
    static ImportState open(Path file) throws IOException {
        ImportState state = new ImportState(file);
        if (Files.exists(file)) {
            try {
                state.load(JSON.readTree(file.toFile()));
            } catch (JsonProcessingException e) {
                throw new IOException(
                        file + " is nothing that an import has left. Name another, or remove it.",
                        e);
            }
        }
        return state;
    }

    private void load(JsonNode saved) {
        saved.path("parts")
                .forEachEntry((part, count) -> done.put(Long.parseLong(part), count.asLong()));
        saved.path("damaged").forEach(what -> damaged.add(what.asText()));
        saved.path("refused").forEach(why -> refused.add(why.asText()));
        for (JsonNode day : saved.path("days")) {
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
    void check(long part, long content) {
        if (done.getOrDefault(part, content) != content) {
            clear();
        }
    }

    /** Begins anew. */
    void clear() {
        done.clear();
        damaged.clear();
        refused.clear();
        tally = new Tally();
    }

    /** What a part was when it was stored; empty if it was not. */
    OptionalLong contentOf(long part) {
        return isDone(part) ? OptionalLong.of(done.get(part)) : OptionalLong.empty();
    }

    boolean isDone(long part) {
        return done.containsKey(part);
    }

    Tally tally() {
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
     */
    void finished(Map<Long, Long> parts, Tally of) throws IOException {
        done.putAll(parts);
        tally.add(of);
        ObjectNode out = JSON.createObjectNode();
        ObjectNode stored = out.putObject("parts");
        done.forEach((part, content) -> stored.put(Long.toString(part), content));
        damaged.forEach(out.putArray("damaged")::add);
        refused.forEach(out.putArray("refused")::add);
        ArrayNode days = out.putArray("days");
        tally.forEach((name, some) ->
                some.forEach((number, day) ->
                        days.addArray()
                                .add(name.database())
                                .add(name.policy())
                                .add(name.measurement())
                                .add(number)
                                .add(day.values())
                                .add(day.sum())
                                .add(day.size())));
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        Files.write(next, JSON.writeValueAsBytes(out));
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** The next import of the source begins anew. */
    void forget() throws IOException {
        Files.deleteIfExists(file);
    }
}
