package io.annealdb.meta;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * Whose a meta folder is: the text of {@code meta.id}, docs/format/meta-folder.md.
 *
 * @param group the id of the Raft group, drawn from the peers that founded it
 * @param peers of the configuration when the folder was new: as {@code name=host:port}, sorted,
 *     with a comma between
 * @param cluster {@code ""} until the cluster has been named
 * @param formerCluster what the log may still begin with, where the metadata of another cluster was
 *     recovered into this folder; else {@code ""}
 * @param removed whether the others have removed this node from the cluster
 */
record FolderMark(
        String name,
        UUID group,
        String peers,
        String cluster,
        String formerCluster,
        boolean removed) {
    /** What becomes of a meta node whose folder was set aside. */
    static final String WITHOUT_FOLDER =
            "it gets the state of the other meta nodes if a majority of them is well. Else, or if"
                    + " there is no other, start all without their folders, and run: anneal meta recover.";

    private static final int FOUNDERS_MAX = 5;
    private static final String FIRST_LINE = "annealdb meta folder 1";

    /**
     * The mark of a new folder, whose node founds a cluster with its peers.
     *
     * @throws IOException if there must be more of them, or fewer
     */
    static FolderMark founding(MetaNodeConfig config) throws IOException {
        int founders = config.peers().size();
        if (founders % 2 == 0 || founders > FOUNDERS_MAX) {
            throw new IOException(
                    "[meta] peers names %d meta nodes: a cluster begins with 1, 3 or 5. To join one that is there, start the meta node while one of the others answers."
                            .formatted(founders));
        }
        String peers = peersOf(config);
        UUID group =
                UUID.nameUUIDFromBytes(("annealdb meta " + peers).getBytes(StandardCharsets.UTF_8));
        return new FolderMark(config.name(), group, peers, "", "", false);
    }

    /** The mark of a new folder, whose node takes part in a group that others have founded. */
    static FolderMark joining(MetaNodeConfig config, UUID group) {
        return new FolderMark(config.name(), group, peersOf(config), "", "", false);
    }

    private static String peersOf(MetaNodeConfig config) {
        return config.peers().stream()
                .map(peer -> peer.name() + "=" + peer.raftAddress())
                .sorted()
                .collect(Collectors.joining(","));
    }

    /**
     * @throws IOException if the folder is not the configured node's, with a line for the operator
     */
    void checkName(MetaNodeConfig config) throws IOException {
        if (!name.equals(config.name())) {
            throw new IOException(
                    "The meta folder "
                            + config.dir()
                            + " is that of meta node "
                            + name
                            + ", not of "
                            + config.name()
                            + ". Set [meta] dir to this node's own folder.");
        }
    }

    /**
     * Before the cluster has a name nobody but the configuration knows its members.
     *
     * @throws IOException if the folder was begun with others, with a line for the operator
     */
    void checkPeers(MetaNodeConfig config) throws IOException {
        if (!peers.equals(peersOf(config))) {
            throw new IOException(
                    "The meta folder "
                            + config.dir()
                            + " belongs to the meta nodes "
                            + peers
                            + ", but [meta] peers says "
                            + peersOf(config)
                            + ". Put the former back, or set [meta] dir to another folder.");
        }
    }

    FolderMark ofCluster(String clusterId) {
        return new FolderMark(name, group, peers, clusterId, cluster, removed);
    }

    FolderMark withFormer(String clusterId) {
        return new FolderMark(name, group, peers, cluster, clusterId, removed);
    }

    FolderMark ofRemoved() {
        return new FolderMark(name, group, peers, cluster, formerCluster, true);
    }

    byte[] format() {
        String body =
                String.join(
                        "\n",
                        FIRST_LINE,
                        "name " + name,
                        "group " + group,
                        "peers " + peers,
                        "cluster " + cluster,
                        (formerCluster.isEmpty() ? "" : "former " + formerCluster + "\n")
                                + (removed ? "removed yes\n" : ""));
        return (body + "crc32c " + checksum(body) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    static FolderMark parse(String text, String file) throws IOException {
        if (text.startsWith("annealdb meta folder ") && !text.startsWith(FIRST_LINE + "\n")) {
            throw new IOException(
                    "The file " + file + " was written by a newer AnnealDB. Run that version.");
        }
        int end = text.lastIndexOf("crc32c ");
        if (!text.startsWith(FIRST_LINE + "\n")
                || end < 0
                || !text.substring(end)
                        .equals("crc32c " + checksum(text.substring(0, end)) + "\n")) {
            throw damaged(file);
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : text.lines().toList()) {
            int space = line.indexOf(' ');
            values.put(line.substring(0, space), line.substring(space + 1));
        }
        if (!values.keySet().containsAll(List.of("name", "group", "peers", "cluster"))) {
            throw damaged(file);
        }
        return new FolderMark(
                values.get("name"),
                UUID.fromString(values.get("group")),
                values.get("peers"),
                values.get("cluster"),
                values.getOrDefault("former", ""),
                values.containsKey("removed"));
    }

    private static IOException damaged(String file) {
        return new IOException(
                "The file "
                        + file
                        + " is damaged. Set this node's folder aside, and start the node without"
                        + " it: "
                        + WITHOUT_FOLDER);
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return String.format("%08x", crc.getValue());
    }
}
