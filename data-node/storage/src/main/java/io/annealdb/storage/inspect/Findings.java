package io.annealdb.storage.inspect;

import io.annealdb.storage.TooNewException;
import io.annealdb.storage.block.BadBlock;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gathers what a {@link FileReport} says. */
final class Findings {
    private final String path;
    private final FileKind kind;
    private int version;
    private long bytes;
    private final Map<String, Object> holds = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final List<FileReport.Damage> damage = new ArrayList<>();
    private boolean tooNew;

    Findings(String path, FileKind kind) {
        this.path = path;
        this.kind = kind;
    }

    void version(int version) {
        this.version = version;
    }

    void bytes(long bytes) {
        this.bytes = bytes;
    }

    void holds(String name, Object what) {
        holds.put(name, what);
    }

    /** First and last time of what is in the file. */
    void holdsTimes(long minTime, long maxTime) {
        holds("start", instant(minTime));
        holds("end", instant(maxTime));
    }

    private static Instant instant(long nanos) {
        return Instant.ofEpochSecond(
                Math.floorDiv(nanos, 1_000_000_000L), Math.floorMod(nanos, 1_000_000_000L));
    }

    void note(String what) {
        notes.add(what);
    }

    void damaged(String what) {
        damage.add(new FileReport.Damage(what, Optional.empty()));
    }

    /**
     * @throws IOException the failure itself, if it says nothing against the file's bytes
     */
    void unreadable(IOException failure) throws IOException {
        Inspector.requireBadRead(failure);
        if (damage.isEmpty()) {
            damaged("it cannot be read: " + failure.getMessage());
        }
    }

    /** A later version wrote it: nobody can say here whether it is whole. */
    void tooNew(TooNewException e) {
        tooNew = true;
        damaged(e.getMessage());
    }

    void damaged(BadBlock block) {
        damage.add(new FileReport.Damage(block.toString(), Optional.of(block)));
    }

    private String advice() {
        if (damage.isEmpty()) {
            return "";
        }
        return tooNew
                ? "Start the newer AnnealDB; this one reads and changes nothing of the file."
                : Advice.on(kind, path);
    }

    FileReport report() {
        return new FileReport(path, kind.words, version, bytes, holds, notes, damage, advice());
    }
}
