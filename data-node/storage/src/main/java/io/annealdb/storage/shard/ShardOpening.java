package io.annealdb.storage.shard;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.cache.RowCache;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.Quarantine;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.ShardLog;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.FieldTypes;
import io.annealdb.storage.shard.state.Manifest;
import io.annealdb.storage.shard.state.SettlingKeeper;
import io.annealdb.storage.shard.state.ShardCondition;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardFiles;
import io.annealdb.storage.shard.state.ShardServices;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.write.IncomingRows;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes or finds a shard in its two folders. Whatever is gone or broken there is said through the
 * shard's health, durably before anything is changed on disk. If that cannot be said, or if a later
 * version wrote what is there, the shard is not opened, and nothing of it is changed.
 */
public final class ShardOpening {
    private static final String GONE = "was gone when the node started";
    private static final String JOURNAL_ENDS = "the newest segments of the journal are gone";

    private final ShardSpec spec;
    private final ShardServices services;
    private final Directory directory;
    private final String dataFolder;
    private final String logFolder;
    private final FoundFiles foundFiles;
    private final List<String> damage = new ArrayList<>();
    private final ShardCondition condition;
    private final boolean again;
    private SettlingKeeper keeper;
    private ShardHealth known;
    private boolean missing;
    private boolean lossNoted;
    private Optional<DeleteLog> deleteLog = Optional.empty();

    /** No manifest says which log of deletes counts. */
    private boolean orphaned;

    /**
     * @param again whether this process has had the shard open before, and so has looked at what
     *     its condition means
     */
    ShardOpening(ShardSpec spec, ShardServices services, ShardCondition condition, boolean again) {
        this.spec = spec;
        this.services = services;
        this.condition = condition;
        this.again = again;
        this.directory = services.root();
        this.dataFolder = ShardFolders.dataFolder(spec);
        this.logFolder = ShardFolders.logFolder(spec);
        this.foundFiles = new FoundFiles(directory, dataFolder);
    }

    /** A shard that this folder never held: empty, but for the deletes kept for its database. */
    public LocalShard create(List<Delete> keptDeletes) throws IOException {
        directory.makeFolder(dataFolder);
        SettlingKeeper keeper = SettlingKeeper.create(directory, dataFolder);
        DeleteLog deletes = DeleteLog.create(directory, dataFolder, spec.grid(), keptDeletes);
        ShardLog log = ShardLog.create(directory, logFolder, 1, services.syncs());
        Manifest manifest = new Manifest(1, 1, 0, services.journal().place(), List.of());
        manifest.replace(directory, dataFolder);
        return new LocalShard(made(manifest, log, deletes, keeper, true));
    }

    /**
     * A shard without folders: new, or all that it has is in the journal.
     *
     * @param journal place of its first rows there, or of any before
     */
    public LocalShard begin(long journal) throws IOException {
        known = condition.health();
        long place = withinJournal(journal);
        ShardState shard =
                made(
                        new Manifest(1, 1, 0, place, List.of()),
                        ShardLog.unbegun(directory, logFolder, 1, services.syncs()),
                        DeleteLog.unbegun(directory, dataFolder, spec.grid()),
                        SettlingKeeper.unbegun(directory, dataFolder),
                        false);
        replayJournal(shard);
        if (place < journal) {
            shard.makeFoldersAlone();
            condition.damaged(JOURNAL_ENDS);
        }
        return new LocalShard(shard);
    }

    /**
     * A journal that has lost its newest segments uses their places again: new rows there must not
     * be taken for such as are in files.
     */
    private long withinJournal(long place) {
        return Math.min(place, services.journal().endFor(spec.id()));
    }

    private ShardState made(
            Manifest manifest,
            ShardLog log,
            DeleteLog deletes,
            SettlingKeeper keeper,
            boolean hasFolders) {
        return new ShardState(
                spec,
                services,
                new ShardFiles(directory, dataFolder, manifest, List.of()),
                log,
                deletes,
                new FieldTypes(services.fields()),
                keeper,
                condition,
                hasFolders);
    }

    /** Rows that no file has yet; they are replayed again until a flush has written them. */
    private void replayJournal(ShardState shard) throws IOException {
        long from = shard.files().journal();
        String lost = services.journal().lost(spec.id(), from);
        for (Journal.Found found : shard.journaled().found(from)) {
            try {
                Rows rows = RowsCodec.decode(found.rows(), 0, found.rows().length);
                new IncomingRows(shard, rows).replay();
            } catch (MalformedException | IllegalArgumentException e) {
                lost = "a record cannot be read: " + e.getMessage();
            }
        }
        if (!lost.isEmpty() && isLogDamageNew()) {
            shard.makeFoldersAlone();
            shard.keeper().lost();
            shard.condition().damaged("rows of it in the journal are lost: " + lost);
        }
    }

    /**
     * A shard comes to rest without rows in a log, so it loses none there. To count the same loss
     * at each opening would void the repair that is under way.
     */
    private boolean isLogDamageNew() {
        return !again || known == ShardHealth.WHOLE;
    }

    /** Whether anything of a shard lies in the folders that it would have. */
    public boolean leftovers() throws IOException {
        return ShardFolders.leftovers(directory, spec);
    }

    /** A shard of {@link #leftovers}: whoever made them may have failed before their last fsync. */
    public LocalShard adopt(List<Delete> keptDeletes) throws IOException {
        directory.forceFolder(dataFolder);
        return open(keptDeletes);
    }

    /** A shard that this folder has held, in the condition that it was kept in. */
    public LocalShard open(List<Delete> keptDeletes) throws IOException {
        try {
            return openFolders(keptDeletes);
        } catch (IOException | RuntimeException e) {
            if (lossNoted && (missing || !damage.isEmpty())) {
                // What showed the loss may be cleared away: the next opening would find none.
                condition.lossKept(lostHealth(), lostWhy());
            }
            throw e;
        }
    }

    private LocalShard openFolders(List<Delete> keptDeletes) throws IOException {
        known = condition.health();
        missing =
                !directory.exists(dataFolder)
                        || !directory.exists(logFolder)
                        || directory.list(dataFolder).isEmpty()
                        || !ShardLog.anySegment(directory, logFolder);
        keeper = SettlingKeeper.open(directory, dataFolder);
        if (missing || known != ShardHealth.WHOLE && !again) {
            noteLoss();
        }
        directory.makeFolder(dataFolder);
        Manifest manifest = manifest();
        List<ShardFile> opened = new ArrayList<>();
        try {
            return open(manifest, opened, keptDeletes);
        } catch (IOException | RuntimeException e) {
            opened.forEach(file -> file.file().retire(() -> {}));
            if (deleteLog.isPresent()) {
                deleteLog.get().close();
            }
            throw e;
        }
    }

    private LocalShard open(Manifest manifest, List<ShardFile> opened, List<Delete> keptDeletes)
            throws IOException {
        OpeningObserver observer = new OpeningObserver();
        for (Manifest.Entry entry : manifest.files()) {
            openFile(entry, observer, opened);
        }
        DeleteLog deletes = deletes(manifest, keptDeletes);
        boolean renumbered = orphaned || !deletes.damage().isEmpty();
        int applied = renumbered ? 0 : deletes.kept().size(); // a lost end was never acknowledged
        opened.replaceAll(
                file -> file.withDeletesApplied(Math.min(file.entry().deletesApplied(), applied)));
        long place = withinJournal(manifest.journal());
        if (place < manifest.journal()) {
            damaged(JOURNAL_ENDS);
        }
        Manifest remaining =
                new Manifest(
                        manifest.nextFile(),
                        manifest.firstSegment(),
                        deletes.generation(),
                        place,
                        opened.stream().map(ShardFile::entry).toList());
        if (missing || !remaining.equals(manifest) || !damage.isEmpty()) {
            remaining.replace(directory, dataFolder);
        }
        FieldTypes types = new FieldTypes(services.fields());
        deletes.deletes().forEach(types::take);
        opened.forEach(types::addAll);
        RowCache cache = new RowCache(opened.isEmpty() ? -1 : services.index().highestNumber());
        ShardLog.Opened log =
                openLog(remaining.firstSegment(), new LogReplay(cache, types, this::damaged));
        boolean lost =
                missing
                        || !damage.isEmpty()
                        || !services.journal().lost(spec.id(), place).isEmpty();
        foundFiles.sweep(remaining, lost || known != ShardHealth.WHOLE);
        ShardFiles files = new ShardFiles(directory, dataFolder, remaining, opened);
        ShardState shard =
                new ShardState(
                        spec, services, files, log.log(), deletes, types, keeper, condition, true);
        observer.shard = shard;
        shard.beginWith(cache);
        replayJournal(shard);
        settleHealth(shard);
        if (missing) {
            log.log().beginUnlessThere(); // or each opening would find the same loss
        }
        return new LocalShard(shard);
    }

    /** Said before anything is done about it: a start that is cut short must not forget it. */
    private void damaged(String what) throws IOException {
        damage.add(what);
        if (damage.size() == 1) {
            noteLoss();
        }
    }

    private void noteLoss() throws IOException {
        condition.keepIfRefused();
        keeper.lost();
        if (known == ShardHealth.WHOLE || missing && known != ShardHealth.MISSING) {
            services.owner().keepHealth(spec, lostHealth(), lostWhy());
        }
        lossNoted = true;
    }

    private ShardHealth lostHealth() {
        return missing ? ShardHealth.MISSING : ShardHealth.DAMAGED;
    }

    private String lostWhy() {
        return missing ? GONE : String.join("; ", damage);
    }

    /** Files are opened before their shard; they speak to it later. */
    private static final class OpeningObserver implements BlockFile.Observer {
        private volatile ShardState shard;
        private volatile BlockFile.Observer delegate;

        private BlockFile.Observer delegate() {
            if (delegate == null) {
                delegate = shard.watch();
            }
            return delegate;
        }

        @Override
        public void blockRead() {
            delegate().blockRead();
        }

        @Override
        public void damaged(BlockFile file, String why) {
            delegate().damaged(file, why);
        }

        @Override
        public void unindexed(BlockFile file) {
            delegate().unindexed(file);
        }

        @Override
        public boolean allowsSideFile(long bytes) {
            return shard != null && delegate().allowsSideFile(bytes);
        }
    }

    private void settleHealth(ShardState shard) throws IOException {
        if (missing && known != ShardHealth.MISSING) {
            String why = "its folder " + dataFolder + " or " + logFolder + " " + GONE;
            ShardCondition.logLoss(spec, why);
            shard.markMissing(why);
        } else if (!damage.isEmpty()) {
            shard.condition().damaged(String.join("; ", damage));
        }
    }

    private Manifest manifest() throws IOException {
        if (missing && !directory.exists(dataFolder + "/" + Manifest.NAME)) {
            return salvaged();
        }
        try {
            return Manifest.read(directory, dataFolder);
        } catch (DamagedException e) {
            damaged(e.getMessage());
            Quarantine.take(directory, dataFolder, Manifest.NAME);
        } catch (NoSuchFileException | FileNotFoundException e) {
            damaged("the manifest of " + dataFolder + " is gone");
        }
        return salvaged();
    }

    private Manifest salvaged() throws IOException {
        orphaned = true;
        return foundFiles.salvaged(ShardLog.oldestSegment(directory, logFolder).orElse(1));
    }

    private void openFile(Manifest.Entry entry, BlockFile.Observer observer, List<ShardFile> opened)
            throws IOException {
        String path = dataFolder + "/" + entry.name();
        if (!directory.exists(path)) {
            damaged(path + " is gone");
            return;
        }
        try {
            BlockFile file =
                    BlockFile.openStored(directory, path, observer, services.index().numbering());
            if (file.bytes() != entry.bytes()) {
                file.retire(() -> {});
                throw new DamagedException(
                        path + " has " + file.bytes() + " bytes instead of " + entry.bytes());
            }
            opened.add(new ShardFile(file, entry));
        } catch (DamagedException e) {
            damaged(e.getMessage() + " (set aside)");
            Quarantine.take(directory, dataFolder, entry.name());
        }
    }

    private DeleteLog deletes(Manifest manifest, List<Delete> keptDeletes) throws IOException {
        DeleteLog deletes =
                orphaned
                        ? DeleteLog.salvage(directory, dataFolder, spec.grid())
                        : DeleteLog.open(
                                directory,
                                dataFolder,
                                spec.grid(),
                                manifest.deletes(),
                                what -> deletesDamaged(what, manifest));
        deleteLog = Optional.of(deletes);
        if (orphaned || !deletes.damage().isEmpty()) {
            for (Delete kept : keptDeletes) {
                deletes.add(kept);
            }
            deletes.force();
        }
        return deletes;
    }

    /**
     * Deletes get other numbers when their log is written anew. Before that no file may count any
     * as applied: the next opening finds a whole log, and would believe the old numbers.
     */
    private void deletesDamaged(String what, Manifest manifest) throws IOException {
        damaged(what);
        manifest.withNoDeleteApplied().replace(directory, dataFolder);
    }

    private ShardLog.Opened openLog(long firstSegment, LogReplay replay) throws IOException {
        directory.makeFolder(logFolder);
        if (ShardLog.anyBefore(directory, logFolder, firstSegment)) {
            directory.forceFolder(dataFolder); // the manifest that lets them go must not be lost
        }
        ShardLog.Opened opened =
                ShardLog.open(
                        directory, logFolder, firstSegment, services.syncs(), replay::segment);
        if (opened.gone()) {
            missing = true;
        }
        if (!opened.losses().isEmpty() && !missing && isLogDamageNew()) {
            damaged("log " + logFolder + ": " + opened.damage());
        }
        try {
            replay.finish(services.index());
        } catch (IOException | RuntimeException e) {
            opened.log().close();
            throw e;
        }
        return opened;
    }
}
