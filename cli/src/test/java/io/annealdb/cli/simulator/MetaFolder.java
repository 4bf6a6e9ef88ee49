package io.annealdb.cli.simulator;

import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.connect.NewestImage;
import io.annealdb.cli.connect.NewestImage.Held;
import io.annealdb.data.image.ImageCache;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.RecoveryDecisions;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.MetaCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The folder of the meta service. Somebody may put an old copy back: then meta must change nothing
 * until the operator has recovered what data nodes know.
 */
final class MetaFolder {
    private static final String IMAGE_FILE = "image.log";
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final World world;
    private final InMemoryMeta meta;
    private final SimulatedCluster cluster;
    private final Consumer<ClusterImage> watcher;
    private final Chance chance;

    /** What meta knew before an old copy took its place. */
    private Optional<ClusterImage> replaced = Optional.empty();

    private ClusterImage copy = ClusterImage.EMPTY;

    /**
     * @param watcher sees each image, but none of the past
     */
    MetaFolder(SimulatedCluster cluster, Consumer<ClusterImage> watcher) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.meta = cluster.meta;
        this.watcher = watcher;
        this.chance = new Chance(world.seed * 31 + 1);
        meta.watch(0, watcher, lost -> {});
    }

    /** Whether an old copy is there, and nobody has recovered the metadata yet. */
    boolean isOld() {
        return replaced.isPresent();
    }

    /** What the cluster is, whatever meta knows of it. */
    ClusterImage image() {
        return replaced.orElseGet(this::metasImage);
    }

    private ClusterImage metasImage() {
        try {
            return meta.image(true);
        } catch (MetaUnavailableException e) {
            throw world.bug("meta is in memory", e);
        }
    }

    /** Whether most data nodes have all that meta knows on their disks: it can be recovered. */
    boolean isKeptByDataNodes() {
        ClusterImage now = metasImage();
        long keepers =
                cluster.up().stream()
                        .filter(node -> keptOnDisk(node).filter(i -> knows(i, now)).isPresent())
                        .count();
        return keepers > now.dataNodes().size() / 2;
    }

    private static boolean knows(ClusterImage image, ClusterImage other) {
        return RecoveryDecisions.knows(image, other);
    }

    private static Optional<ClusterImage> keptOnDisk(SimulatedNode node) {
        try {
            return Optional.of(ImageCache.read(node.disk(), IMAGE_FILE));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Meta starts on an old copy of its folder, and an operator notices some time later. */
    void putBack(ClusterImage old, Duration noticed) {
        replaced = Optional.of(metasImage());
        copy = old;
        world.struck(Fault.OLD_METADATA, old.point() + " instead of " + image().point());
        meta.restartOn(old);
        checkRefuses();
        world.events.after(noticed, this::recover);
    }

    /** What {@code anneal meta recover} does, until it can. */
    private void recover() {
        checkRefuses();
        ClusterImage now = metasImage();
        if (!now.databases().equals(copy.databases()) || !now.next().equals(copy.next())) {
            throw new BrokenInvariant("meta from the past has changed " + copy + " to " + now);
        }
        NewestImage search = new NewestImage(this::heldAt);
        search.ask(List.of(), now);
        List<Held> newest = search.beyond(now);
        if (newest.size() > 1) {
            throw new BrokenInvariant("data nodes know different histories: " + newest);
        }
        Optional<ClusterImage> found =
                newest.stream().map(Held::image).filter(i -> knows(i, image())).findFirst();
        if (found.isEmpty()) {
            world.note("meta is not recovered yet: no answer from " + search.silent());
            world.events.after(AGAIN, this::recover);
            return;
        }
        meta.watch(image().version(), watcher, lost -> {});
        replaced = Optional.empty();
        cluster.execute(
                MetaCommand.newBuilder()
                        .setRecoverCluster(
                                RecoveryDecisions.command(
                                        found.get(), chance.generator().nextLong() | 1)));
        world.note("meta is recovered: " + image().point());
    }

    /** A node's answer; in calm weather the file of one that does not start without meta, too. */
    private Optional<ClusterImage> heldAt(HostPort address) {
        return cluster.nodes.values().stream()
                .filter(node -> node.toString().equals(address.host()))
                .findFirst()
                .flatMap(node -> {
                    if (node.up() && !node.frozen()) {
                        return Optional.of(node.parts().image());
                    }
                    return world.weather.stormy() ? Optional.empty() : keptOnDisk(node);
                });
    }

    private void checkRefuses() {
        try {
            meta.execute(
                    MetaCommand.newBuilder()
                            .setCreateDatabase(CreateDatabase.newBuilder().setName("late"))
                            .build());
        } catch (MetaUnavailableException e) {
            if (e.answered()) {
                return;
            }
            throw world.bug("meta is in memory", e);
        }
        throw new BrokenInvariant("meta from the past has made a database");
    }
}
