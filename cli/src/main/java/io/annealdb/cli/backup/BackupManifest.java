package io.annealdb.cli.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.ImageProto;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What belongs to one backup.
 *
 * @param version of this form
 * @param begun UTC; all that was acknowledged before is in it
 * @param image the cluster's metadata then, an ImageProto
 * @param missing shards that no owner could give, each with the reason
 * @param part what alone was asked for, in words; empty: everything
 */
public record BackupManifest(
        int version,
        String cluster,
        String begun,
        String ended,
        byte[] image,
        List<StoredShard> shards,
        List<String> missing,
        String part) {
    public static final int VERSION = 3;

    private static final String FOLDER = "backups";
    private static final String SUFFIX = ".json";
    private static final byte[] NOTHING = {};

    private static final ObjectMapper JSON =
            new ObjectMapper().configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

    public BackupManifest {
        part = part == null ? "" : part;
    }

    /**
     * One shard.
     *
     * @param start of its time, ns; end likewise, excluded
     * @param deletes each as DeleteCodec writes it: the files may hold what they hide
     * @param owner the node whose files these are; 0: of version 1, which does not say it
     * @param root what files and deletes come to, as ShardRoot writes it; empty if that is not
     *     known
     */
    public record StoredShard(
            long id,
            String database,
            String policy,
            long start,
            long end,
            List<StoredFile> files,
            @JsonSerialize(contentUsing = RepeatedDeletes.Writer.class)
                    @JsonDeserialize(contentUsing = RepeatedDeletes.Reader.class)
                    List<byte[]> deletes,
            int owner,
            byte[] root) {
        public StoredShard {
            root = root == null ? new byte[0] : root;
        }

        @JsonIgnore
        public long bytes() {
            return files.stream().mapToLong(StoredFile::bytes).sum();
        }

        private StoredShard outline() {
            return new StoredShard(id, database, policy, start, end, files, List.of(), 0, NOTHING);
        }
    }

    /** A block file, which goes by what it holds. */
    public record StoredFile(long bytes, int crc32c) {
        private static final String FILES = "files";
        private static final Pattern PATH = Pattern.compile(FILES + "/[0-9a-f]{8}-[0-9]+\\.block");

        static String folder() {
            return FILES;
        }

        /** Where it lies in the store. */
        @JsonIgnore
        public String path() {
            return FILES + "/" + String.format(Locale.ROOT, "%08x-%d.block", crc32c, bytes);
        }

        /** False for what something else has put into the folder. */
        static boolean isPath(String path) {
            return PATH.matcher(path).matches();
        }

        static StoredFile ofPath(String path) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            int dash = name.indexOf('-');
            return new StoredFile(
                    Long.parseLong(name.substring(dash + 1, name.indexOf('.'))),
                    Integer.parseUnsignedInt(name.substring(0, dash), 16));
        }
    }

    /** The name of the backup: when it began. */
    @JsonIgnore
    public String name() {
        return begun;
    }

    @JsonIgnore
    public long bytes() {
        return shards.stream().mapToLong(StoredShard::bytes).sum();
    }

    @JsonIgnore
    public ClusterImage clusterImage() throws IOException {
        try {
            return ClusterImage.fromProto(ImageProto.parseFrom(image));
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("the metadata of backup " + begun + " cannot be read", e);
        }
    }

    /**
     * Without metadata, deletes and roots: which files it has of which shards.
     *
     * @param shared shards of other outlines; most are the same from one backup to the next
     */
    BackupManifest outline(Map<StoredShard, StoredShard> shared) {
        List<StoredShard> outlines =
                shards.stream()
                        .map(shard -> shared.computeIfAbsent(shard.outline(), first -> first))
                        .toList();
        return new BackupManifest(version, cluster, begun, ended, NOTHING, outlines, missing, part);
    }

    /** All of it, where this is an {@link #outline}. */
    public BackupManifest complete(BackupStore store) throws IOException {
        return image == NOTHING ? read(store, path()) : this;
    }

    void save(BackupStore store) throws IOException {
        byte[] json = JsonChecksum.add(JSON.writeValueAsBytes(this));
        try (BackupStore.Upload file = store.put(path(), json.length)) {
            file.write(json);
            file.finish();
        }
    }

    @JsonIgnore
    String path() {
        return pathOf(begun);
    }

    static String pathOf(String name) {
        return FOLDER + "/" + name.replace(":", "") + SUFFIX;
    }

    /** Where manifests lie in the store. */
    static String folder() {
        return FOLDER;
    }

    /** Of all backups of a store, the newest last. */
    static List<String> paths(BackupStore store) throws IOException {
        return store.list(FOLDER).stream().filter(path -> path.endsWith(SUFFIX)).toList();
    }

    /**
     * @throws DamagedException if the file is not what was written
     */
    static BackupManifest read(BackupStore store, String path) throws IOException {
        byte[] json;
        try (InputStream in = store.open(path)) {
            json = in.readAllBytes();
        }
        if (!JsonChecksum.isRightOrAbsent(json)) {
            throw new DamagedException(path, "it fails its checksum");
        }
        BackupManifest manifest;
        try {
            manifest = JSON.readValue(json, BackupManifest.class);
        } catch (JsonProcessingException e) {
            throw new DamagedException(path, e.getOriginalMessage());
        } catch (CharConversionException e) {
            throw new DamagedException(path, "it is no JSON");
        }
        if (manifest != null && manifest.version > VERSION) {
            throw new IOException(path + " is of a later release; use that one to read it.");
        }
        if (manifest == null || !manifest.isComplete()) {
            throw new DamagedException(path, "parts of it are missing");
        }
        return manifest;
    }

    @JsonIgnore
    private boolean isComplete() {
        return Stream.of(cluster, begun, image, shards, missing).allMatch(Objects::nonNull);
    }

    /** A manifest is not what was written. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1;

        DamagedException(String path, String why) {
            super(path + " is damaged: " + why);
        }
    }
}
