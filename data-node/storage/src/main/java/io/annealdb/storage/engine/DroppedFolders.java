package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.ChecksummedFile;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.shard.ShardFolders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shards that were dropped and may be brought back: {@code dropped/<shard>/data} and {@code …/wal},
 * never read here, and {@code …/held}, which says what the shard was, and whether it comes or goes.
 *
 * <pre>
 *   held: data/…, wal/… ── noted as coming, moved, struck from shards.log ──▶ dropped/
 *         ▲                                                                     │
 *         └──────────── noted as going, moved, entered in shards.log ───────────┘
 * </pre>
 *
 * What a crash cuts short on either way, the next start finishes. Any thread.
 */
final class DroppedFolders {
    private static final Logger LOG = LoggerFactory.getLogger(DroppedFolders.class);
    private static final String FOLDER = "dropped";
    private static final String NOTE = "held";
    private static final LogFormat FORMAT = new LogFormat("ANDR", 1);
    private static final int GOES = 1;

    /** It was empty, and had no folders yet. */
    private static final int NO_FOLDERS = 2;

    /**
     * @param goes whether it is on its way back
     * @param at when it came, millis since 1970
     */
    private record Note(boolean goes, long at, ShardList.Entry entry) {}

    private final Directory root;
    private final MeasuredFolders measured;
    private final Map<ShardId, Note> notes = new TreeMap<>(); // under this object's lock

    /** Those whose note is damaged: kept as they are until they are given up. */
    private final Set<ShardId> unreadable = new TreeSet<>(); // the same

    /** Folders without a note, of which the disk has refused to remove the rest; the same. */
    private final Set<ShardId> leftovers = new TreeSet<>();

    private DroppedFolders(Directory root) {
        this.root = root;
        this.measured = new MeasuredFolders(root);
    }

    /**
     * Finds what is here, and finishes what was cut short.
     *
     * @param held changed where a shard was on its way
     */
    static DroppedFolders open(Directory root, ShardList held) throws IOException {
        DroppedFolders dropped = new DroppedFolders(root);
        for (String name : root.list(FOLDER)) {
            if (name.chars().allMatch(Character::isDigit)) {
                dropped.find(new ShardId(Long.parseLong(name)));
            }
        }
        for (Note note : List.copyOf(dropped.notes.values())) {
            ShardId id = note.entry().spec().id();
            if (note.goes()) {
                dropped.moveBack(note.entry().spec());
                held.put(note.entry());
                dropped.remove(id);
            } else if (held.entry(id).isPresent()) {
                dropped.moveHere(note.entry().spec());
                held.remove(id);
            }
        }
        return dropped;
    }

    private void find(ShardId id) throws IOException {
        String path = folder(id) + "/" + NOTE;
        if (!root.exists(path)) {
            root.remove(folder(id)); // a removal, or the first step here, was cut short
            return;
        }
        try {
            notes.put(id, decode(ChecksummedFile.read(root, path, FORMAT)));
        } catch (DamagedException | MalformedException e) {
            LOG.error(
                    "{} is damaged ({}): shard {} cannot be brought back from this node, only from"
                            + " others. Its files stay beside it until its time is over.",
                    path,
                    e.getMessage(),
                    id);
            unreadable.add(id);
        }
    }

    private static String folder(ShardId id) {
        return FOLDER + "/" + id;
    }

    /** Those that are not on their way back. */
    synchronized Set<ShardId> ids() {
        Set<ShardId> all = new TreeSet<>(unreadable);
        notes.forEach((id, note) -> {
            if (!note.goes()) {
                all.add(id);
            }
        });
        return all;
    }

    synchronized boolean holds(ShardId id) {
        return notes.containsKey(id);
    }

    /** Takes the two folders of a shard that is closed, and that {@link ShardList} still names. */
    synchronized void take(ShardList.Entry entry, long nowMillis) throws IOException {
        ShardId id = entry.spec().id();
        if (!notes.containsKey(id)) {
            root.remove(folder(id)); // of an earlier drop: it must not be taken for this one's
            unreadable.remove(id);
        }
        leftovers.remove(id);
        root.makeFolder(folder(id));
        note(new Note(false, nowMillis, entry));
        moveHere(entry.spec());
        measured.forget(folder(id));
    }

    /**
     * Moves a shard to where another spec of it belongs.
     *
     * @return to be entered into the list; {@link #remove} ends it
     */
    synchronized ShardList.Entry giveBack(ShardSpec as) throws IOException {
        Note here = notes.get(as.id());
        ShardList.Entry entry =
                new ShardList.Entry(
                        as, here.entry().health(), here.entry().trouble(), here.entry().journal());
        moveHere(here.entry().spec()); // what did not come in full
        note(new Note(true, here.at(), entry));
        moveBack(as);
        return entry;
    }

    private void note(Note note) throws IOException {
        ShardId id = note.entry().spec().id();
        ChecksummedFile.replace(root, folder(id), NOTE, FORMAT, encode(note));
        notes.put(id, note);
    }

    private void moveHere(ShardSpec spec) throws IOException {
        moveHere(ShardFolders.dataFolder(spec), folder(spec.id()) + "/data");
        moveHere(ShardFolders.logFolder(spec), folder(spec.id()) + "/wal");
    }

    private void moveHere(String from, String to) throws IOException {
        if (root.exists(to)) {
            root.remove(from); // made after the move, and empty
            forceMove(from, to); // it may not have come so far
        } else {
            move(from, to);
        }
    }

    private void moveBack(ShardSpec spec) throws IOException {
        moveBack(folder(spec.id()) + "/data", ShardFolders.dataFolder(spec));
        moveBack(folder(spec.id()) + "/wal", ShardFolders.logFolder(spec));
    }

    private void moveBack(String from, String to) throws IOException {
        if (root.exists(from)) {
            root.remove(to); // of a making that was cut short
            move(from, to);
        } else if (root.exists(to)) {
            forceMove(from, to);
        }
    }

    private void move(String from, String to) throws IOException {
        if (root.exists(from)) {
            root.makeFolder(parent(to));
            root.rename(from, to);
            forceMove(from, to);
        }
    }

    private void forceMove(String from, String to) throws IOException {
        root.forceFolder(parent(to));
        if (root.exists(parent(from))) {
            root.forceFolder(parent(from));
        }
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    /** Gives a shard up for good; or, once it was given back, what is left of it here. */
    synchronized void remove(ShardId id) throws IOException {
        if (notes.containsKey(id) || unreadable.contains(id)) {
            root.remove(folder(id) + "/" + NOTE); // first: what is left then is nothing
            notes.remove(id);
            unreadable.remove(id);
            leftovers.add(id);
            measured.forget(folder(id));
        }
        for (ShardId left : List.copyOf(leftovers)) {
            removeRest(left);
        }
    }

    /** Tried again at the next removal, and at the next start. */
    private void removeRest(ShardId id) {
        try {
            root.forceFolder(folder(id));
            root.remove(folder(id));
            leftovers.remove(id);
        } catch (IOException e) {
            LOG.warn("{} is not removed yet: {}", folder(id), e.toString());
        }
    }

    /** The bytes that each takes on disk. */
    Map<ShardId, Long> bytes() throws IOException {
        Map<ShardId, Long> all = new TreeMap<>();
        for (ShardId id : ids()) {
            all.put(id, measured.bytes(folder(id)));
        }
        return all;
    }

    /** Those that may give way, by the time that they have been here. */
    synchronized List<ShardId> oldestFirst() {
        return notes.values().stream()
                .filter(note -> !note.goes())
                .sorted(Comparator.comparingLong(Note::at))
                .map(note -> note.entry().spec().id())
                .toList();
    }

    synchronized boolean isEmpty() {
        return notes.isEmpty();
    }

    /** The folder has a new id, so that nobody knows what is missing in it (rules.md O2). */
    synchronized void distrust(String why) throws IOException {
        for (Note note : new ArrayList<>(notes.values())) {
            ShardSpec spec = note.entry().spec();
            note(
                    new Note(
                            note.goes(),
                            note.at(),
                            new ShardList.Entry(spec, ShardHealth.MISSING, why)));
        }
    }

    private static byte[] encode(Note note) {
        ByteWriter out = new ByteWriter(128);
        out.writeByte((note.goes() ? GOES : 0) | (note.entry().hasFolders() ? 0 : NO_FOLDERS));
        out.writeLong(note.at());
        byte[] entry = ShardList.encode(note.entry());
        out.writeBytes(entry, 0, entry.length);
        return out.toBytes();
    }

    private static Note decode(byte[] payload) {
        ByteReader in = new ByteReader(payload, 0, payload.length);
        int state = in.readByte();
        long at = in.readLong();
        return new Note((state & GOES) != 0, at, ShardList.decode(in, (state & NO_FOLDERS) == 0));
    }
}
