package io.annealdb.meta;

import io.annealdb.image.ClusterImage;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the cluster's id into the folder's mark once it is known, and minds that it stays. */
final class ClusterMark {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMark.class);

    private final MetaFolder folder;
    private final Executor executor;
    private volatile FolderMark mark; // changed under this object's lock, like the rest
    private boolean foreign;

    ClusterMark(MetaFolder folder, FolderMark mark, Executor executor) {
        this.folder = folder;
        this.mark = mark;
        this.executor = executor;
    }

    /** Is notified of each image; does not block. */
    synchronized void heard(ClusterImage image) {
        String id = image.clusterId();
        if (id.isEmpty() || id.equals(mark.formerCluster())) {
            foreign = false;
        } else if (id.equals(mark.cluster())
                || mark.cluster().isEmpty()
                || image.history().replaced(mark.cluster())) {
            FolderMark named = id.equals(mark.cluster()) ? mark : mark.ofCluster(id);
            change(named.withFormer(LogOrigin.of(named, image).former()));
            foreign = false;
        } else if (!foreign) {
            foreign = true;
            LOG.error(
                    "The meta folder belongs to cluster {}, but the other meta nodes are of {}."
                            + " Stop this node, and look at [meta] peers and dir.",
                    mark.cluster(),
                    id);
        }
    }

    private void change(FolderMark changed) {
        if (!changed.equals(mark)) {
            mark = changed;
            executor.execute(this::writeNewest);
        }
    }

    /** Known from the folder before there is a leader; of no cluster until that has a name. */
    synchronized LogOrigin origin(ClusterImage image) {
        return LogOrigin.of(mark, image);
    }

    /** The others have removed this node: it does not start on this folder again. */
    synchronized void removed() {
        mark = mark.ofRemoved();
        writeNewest();
    }

    private void writeNewest() {
        try {
            synchronized (folder) {
                folder.mark(mark);
            }
        } catch (IOException e) {
            LOG.warn("The mark of the meta folder cannot be written; trying at the next start.", e);
        }
    }

    /**
     * @throws IOException if an image of another cluster has been found in the folder
     */
    synchronized void refuseForeign() throws IOException {
        if (foreign) {
            throw new IOException(
                    "The meta folder is marked as of cluster "
                            + mark.cluster()
                            + ", but holds the log of another one. Set the folder aside, and start"
                            + " the node without it: "
                            + FolderMark.WITHOUT_FOLDER);
        }
    }
}
