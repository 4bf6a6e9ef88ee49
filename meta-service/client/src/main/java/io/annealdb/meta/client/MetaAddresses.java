package io.annealdb.meta.client;

import io.annealdb.wire.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where meta nodes are called: at the configured addresses, and at those that the cluster image
 * names, since others may have been added. Any thread may use it.
 */
final class MetaAddresses {
    record Named(String name, String address) {}

    private final List<String> configured;
    private final boolean local;
    private volatile List<String> all;
    private volatile String preferred;
    private volatile List<Named> newest = List.of();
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
    synchronized void learn(long version, List<Named> nodes) {
        List<String> known = new ArrayList<>(version < newestVersion ? all : configured);
        if (version >= newestVersion) {
            newestVersion = version;
            newest = List.copyOf(nodes);
        }
        for (Named node : nodes) {
            String address = node.address();
            if (!known.contains(address) && (local || !HostName.isLoopback(address))) {
                known.add(address);
            }
        }
        if (!known.equals(all)) {
            all = List.copyOf(known);
        }
    }

    /** The meta node that the newest image has at an address, if it has exactly one. */
    Optional<String> nameAt(String address) {
        List<Named> there = newest.stream().filter(node -> node.address().equals(address)).toList();
        return there.size() == 1 ? Optional.of(there.get(0).name()) : Optional.empty();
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

    /** Turns away from the preferred one if it is not among these, and there are any. */
    void preferOneOf(List<String> working) {
        if (!working.isEmpty() && !working.contains(preferred)) {
            preferred = working.get(0);
        }
    }

    /** The next one is called first from now on, unless another has answered meanwhile. */
    synchronized void failed(String address) {
        if (address.equals(preferred)) {
            List<String> known = all;
            preferred = known.get((known.indexOf(address) + 1) % known.size());
        }
    }
}
