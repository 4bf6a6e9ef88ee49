package io.annealdb.cli.dev;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.wire.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/**
 * {@code D/run/ports.json}: which port each node of a dev cluster has for what. Picked once, kept
 * for the life of the cluster.
 *
 * <pre>
 *   {"meta-1":{"operator":8091,"raft":17035,"http":20114},"data-1":{"http":8086,"rpc":23411}, …}
 * </pre>
 */
public final class PortsFile {
    /** The streaming API: a mapper would add hundreds of classes to each start. */
    private static final JsonFactory JSON = new JsonFactory();

    private final Path file;
    private final Map<String, Map<String, Integer>> ports;

    private PortsFile(Path file, Map<String, Map<String, Integer>> ports) {
        this.file = file;
        this.ports = ports;
    }

    /** Reads the file, or begins an empty one. */
    public static PortsFile open(Path file) {
        if (!Files.exists(file)) {
            return new PortsFile(file, new LinkedHashMap<>());
        }
        try (JsonParser in = JSON.createParser(file.toFile())) {
            return new PortsFile(file, read(in));
        } catch (IOException e) {
            throw CommandFailure.failed(
                    file
                            + " cannot be read: "
                            + firstLine(e)
                            + " Remove it to have ports picked anew.");
        }
    }

    private static Map<String, Map<String, Integer>> read(JsonParser in) throws IOException {
        Map<String, Map<String, Integer>> ports = new LinkedHashMap<>();
        expect(in, JsonToken.START_OBJECT, "an object of nodes");
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            Map<String, Integer> ofNode = new LinkedHashMap<>();
            ports.put(in.currentName(), ofNode);
            expect(in, JsonToken.START_OBJECT, "an object of ports");
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                expect(in, JsonToken.VALUE_NUMBER_INT, "a port number");
                ofNode.put(in.currentName(), in.getIntValue());
            }
        }
        return ports;
    }

    private static void expect(JsonParser in, JsonToken token, String what) throws IOException {
        if (in.nextToken() != token) {
            throw new IOException(
                    "expected " + what + " in line " + in.currentLocation().getLineNr());
        }
    }

    /** Picks free ports where operators and clients find the nodes of a new cluster. */
    public static void pick(DevFolder folder, int metas, int datas, RandomGenerator random)
            throws IOException {
        PortsFile ports = open(folder.ports());
        FreePorts free = new FreePorts(random, ports.all());
        for (int at = 1; at <= metas; at++) {
            ports.set("meta-" + at, "operator", free.next());
        }
        for (int at = 1; at <= datas; at++) {
            ports.set("data-" + at, "http", free.next());
        }
        ports.save();
    }

    /** How many nodes of a kind ({@code data}, {@code meta}) it names. */
    public int nodes(String kind) {
        return (int) ports.keySet().stream().filter(name -> name.startsWith(kind + "-")).count();
    }

    /** The port of a node for a purpose, if it has one. */
    public OptionalInt port(String node, String purpose) {
        Integer port = ports.getOrDefault(node, Map.of()).get(purpose);
        return port == null ? OptionalInt.empty() : OptionalInt.of(port);
    }

    /** Every port that is spoken for. */
    public java.util.Set<Integer> all() {
        java.util.Set<Integer> all = new java.util.HashSet<>();
        ports.values().forEach(ofNode -> all.addAll(ofNode.values()));
        return all;
    }

    public void set(String node, String purpose, int port) {
        ports.computeIfAbsent(node, name -> new LinkedHashMap<>()).put(purpose, port);
    }

    /** Writes it, whole or not at all. */
    public void save() throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try (JsonGenerator out = JSON.createGenerator(Files.newBufferedWriter(next))) {
            out.useDefaultPrettyPrinter().writeStartObject();
            for (Map.Entry<String, Map<String, Integer>> node : ports.entrySet()) {
                out.writeObjectFieldStart(node.getKey());
                for (Map.Entry<String, Integer> port : node.getValue().entrySet()) {
                    out.writeNumberField(port.getKey(), port.getValue());
                }
                out.writeEndObject();
            }
            out.writeEndObject();
            out.writeRaw('\n');
        }
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String firstLine(IOException e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("") + ".";
    }
}
