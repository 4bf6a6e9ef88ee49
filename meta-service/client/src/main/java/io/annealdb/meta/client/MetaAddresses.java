package io.annealdb.meta.client;

import io.annealdb.wire.HostName;
import java.util.ArrayList;
import java.util.List;

/**
 * Where meta nodes are called: at the configured addresses, and at those that the cluster image
 * names, since others may have been added. Any thread may use it.
 */
final class MetaAddresses {
    private final List<String> configured;
    private final boolean local;
    private volatile List<String> all;
    private volatile String preferred;
    private long newestVersion; // under this object's lock

    /**
     * @param configured {@code host:port}; at least one
     */
    MetaAddresses(List<String> configured) {
        if (configured.isEmpty()) {
            throw new IllegalArgumentException("no address of a meta node");
        }
        this.configured = List.copyOf(configured);
        this.local = configured.stream().anyMatch(HostName::isLoopback);
        this.all = this.configured;
        this.preferred = configured.get(0);
    }

    /**
     * Takes the addresses of an image. A loopback address in it is of another machine, unless this
     * one calls meta there itself. An older image than the newest takes no address away.
     */
    synchronized void learn(long version, List<String> named) {
        List<String> known = new ArrayList<>(version < newestVersion ? all : configured);
        newestVersion = Math.max(newestVersion, version);
        for (String address : named) {
            if (!known.contains(address) && (local || !HostName.isLoopback(address))) {
                known.add(address);
            }
        }
        if (!known.equals(all)) {
            all = List.copyOf(known);
        }
    }

    List<String> all() {
        return all;
    }

    /** The one to call first. */
    String preferred() {
        return preferred;
    }

    /** All, the preferred one first. */
    List<String> inOrder() {
        List<String> known = all;
        int first = Math.max(0, known.indexOf(preferred));
        List<String> order = new ArrayList<>(known.subList(first, known.size()));
        order.addAll(known.subList(0, first));
        return order;
    }

    void answered(String address) {
        preferred = address;
    }

    /** The next one is called first from now on, unless another has answered meanwhile. */
    synchronized void failed(String address) {
        if (address.equals(preferred)) {
            List<String> known = all;
            preferred = known.get((known.indexOf(address) + 1) % known.size());
        }
    }
}
