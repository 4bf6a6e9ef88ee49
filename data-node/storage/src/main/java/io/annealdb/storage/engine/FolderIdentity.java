package io.annealdb.storage.engine;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.TooNewException;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.Quarantine;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which data folder this is, and which shards it has held. The two belong together: a folder whose
 * list of shards is lost cannot say what it lacks, so it takes a new id, and meta, which knows the
 * old one, names every shard that must be missing (rules.md O2).
 */
final class FolderIdentity implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FolderIdentity.class);
    private static final String ID_NAME = "node.id";
    private static final LogFormat FORMAT = new LogFormat("ANID", 1);

    private final Directory root;
    private final UUID id;
    private final ShardList shards;

    private FolderIdentity(Directory root, UUID id, ShardList shards) {
        this.root = root;
        this.id = id;
        this.shards = shards;
    }

    static FolderIdentity open(Directory root) throws IOException {
        root.makeFolder("");
        UUID id = root.exists(ID_NAME) ? readId(root) : null;
        ShardList shards = root.exists(ShardList.NAME) ? readList(root) : null;
        if (id == null || shards == null) {
            if (shards == null) {
                if (id != null) { // the old id must never be found beside an empty list
                    root.remove(ID_NAME);
                    root.forceFolder("");
                }
                shards = ShardList.create(root);
            }
            holdAsMissing(root, shards);
            id = UUID.randomUUID();
            writeId(root, id);
        }
        return new FolderIdentity(root, id, shards);
    }

    /** Meta will know this folder as a new one: so what it holds from before is missing (O2). */
    private static void holdAsMissing(Directory root, ShardList shards) throws IOException {
        String why = "the id of its data folder was lost";
        for (ShardList.Entry entry : shards.entries()) {
            shards.put(new ShardList.Entry(entry.spec(), ShardHealth.MISSING, why));
        }
        DroppedFolders.open(root, shards).distrust(why);
    }

    private static UUID readId(Directory root) throws IOException {
        try {
            return storedId(root);
        } catch (DamagedException | MalformedException e) {
            setAside(root, ID_NAME, e);
            return null;
        }
    }

    private static UUID storedId(Directory root) throws IOException {
        byte[] payload = ChecksummedFile.read(root, ID_NAME, FORMAT);
        ByteReader in = new ByteReader(payload, 0, payload.length);
        return new UUID(in.readLong(), in.readLong());
    }

    private static ShardList readList(Directory root) throws IOException {
        try {
            return ShardList.open(root);
        } catch (DamagedException e) {
            setAside(root, ShardList.NAME, e);
            return null;
        }
    }

    private static void setAside(Directory root, String name, RuntimeException why)
            throws IOException {
        LOG.error(
                "{} is damaged ({}); it is set aside as {}. The folder takes a new id, so that meta"
                        + " names the shards that it should hold; repair will look at each.",
                name,
                why.getMessage(),
                Quarantine.take(root, "", name));
    }

    private static void writeId(Directory root, UUID id) throws IOException {
        ByteWriter out = new ByteWriter(16);
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
        ChecksummedFile.replace(root, "", ID_NAME, FORMAT, out.toBytes());
    }

    /** Whether neither file is there: the folder was emptied, or its volume is not mounted. */
    boolean isGone() throws IOException {
        return !root.exists(ID_NAME) && !root.exists(ShardList.NAME);
    }

    /**
     * Reads both files again, and writes anew what is damaged or gone: without them the next start
     * would count every shard as missing.
     */
    void repair() throws IOException {
        if (shards.repair()) {
            LOG.warn("{} was damaged or removed, and is written anew.", ShardList.NAME);
        }
        if (!isIdWhole()) {
            writeId(root, id);
            LOG.warn("{} was damaged or removed, and is written anew.", ID_NAME);
        }
    }

    private boolean isIdWhole() throws IOException {
        try {
            return root.exists(ID_NAME) && storedId(root).equals(id);
        } catch (DamagedException | MalformedException | TooNewException e) {
            return false;
        }
    }

    UUID id() {
        return id;
    }

    ShardList shards() {
        return shards;
    }

    @Override
    public void close() throws IOException {
        shards.close();
    }
}
