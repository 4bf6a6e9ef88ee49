package io.annealdb.data.image;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import java.util.Optional;

/** The view of a cluster that never changes, and has no meta service to ask. */
public record FixedClusterView(ClusterImage image) implements ClusterView {
    @Override
    public ClusterImage linearizable() {
        return image;
    }

    @Override
    public Optional<DatabaseInfo> database(String name) {
        return image.database(name);
    }
}
