package io.annealdb.cli.command;

import io.annealdb.cli.backup.BackupManifest;
import io.annealdb.cli.backup.BackupStore;
import io.annealdb.cli.backup.RestoreScope;
import io.annealdb.cli.backup.StoredBackups;
import io.annealdb.cli.context.CommandFailure;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Parameters;

/** Where backups lie, and which of them is meant. */
final class BackupOptions {
    @Parameters(
            index = "0",
            paramLabel = "FROM",
            converter = BackupPlace.Converter.class,
            description = BackupPlace.DESCRIPTION)
    private BackupPlace place;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "BACKUP",
            description = "Which one, as backup list names it (default: the newest of everything).")
    private Optional<String> name = Optional.empty();

    BackupPlace place() {
        return place;
    }

    BackupStore store() {
        return place.store();
    }

    boolean isNamed() {
        return name.isPresent();
    }

    BackupManifest chosen() throws IOException {
        return chosen(RestoreScope.ALL);
    }

    BackupManifest chosen(RestoreScope wanted) throws IOException {
        BackupStore store = store();
        if (name.isPresent()) {
            return named(StoredBackups.namedIn(store, name.get()), name.get()).complete(store);
        }
        StoredBackups all = StoredBackups.recentIn(store);
        if (all.whole().isEmpty() && all.damaged().isEmpty()) {
            throw CommandFailure.failed("there is no backup in " + place + ".");
        }
        return newest(all, wanted).complete(store);
    }

    private BackupManifest named(StoredBackups all, String wanted) {
        String why = all.damageOf(wanted).orElse("there is no backup " + wanted + " in " + place);
        return all.named(wanted)
                .orElseThrow(() -> CommandFailure.failed(why + "; anneal backup list names them."));
    }

    /** An older backup is never taken in the place of a damaged one without being asked for. */
    private static BackupManifest newest(StoredBackups all, RestoreScope wanted) {
        Optional<BackupManifest> newest = all.newest(wanted);
        if (newest.isEmpty()) {
            throw CommandFailure.failed(String.join("; ", all.damaged().values()) + ".");
        }
        Optional<String> damage = all.damageAfter(newest.get());
        if (damage.isPresent()) {
            throw CommandFailure.failed(
                    damage.get()
                            + ". Name another backup; the newest whole one is "
                            + newest.get().name()
                            + ".");
        }
        return newest.get();
    }
}
