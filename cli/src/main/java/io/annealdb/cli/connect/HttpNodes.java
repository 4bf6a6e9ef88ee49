package io.annealdb.cli.connect;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The HTTP addresses of data nodes, any of which will do. A request to a frozen one takes a minute
 * to fail, so a node that has not answered is passed over until it answers a ping. Any thread may
 * use it.
 */
public final class HttpNodes {
    private static final Duration PING_MAX = Duration.ofSeconds(2);

    private final InfluxHttp http;
    private final List<String> addresses;

    /** With the last ping of each. */
    private final Map<String, CompletableFuture<Boolean>> silent = new ConcurrentHashMap<>();

    public HttpNodes(InfluxHttp http, List<String> addresses) {
        this.http = http;
        this.addresses = List.copyOf(addresses);
    }

    /** The node whose turn it is, or the next that is not silent. */
    public String inTurn(int turn) {
        for (int skipped = 0; skipped < addresses.size(); skipped++) {
            String address = at(turn + skipped);
            if (silent.computeIfPresent(address, this::pingAgain) == null) {
                return address;
            }
        }
        return at(turn);
    }

    private String at(int turn) {
        return addresses.get(Math.floorMod(turn, addresses.size()));
    }

    /** Null if the last was answered. */
    private CompletableFuture<Boolean> pingAgain(String address, CompletableFuture<Boolean> last) {
        if (!last.isDone()) {
            return last;
        }
        return last.join() ? null : http.ping(address, PING_MAX);
    }

    /** A request to it has had no answer. */
    public void failed(String address) {
        silent.computeIfAbsent(address, first -> http.ping(address, PING_MAX));
    }

    /** Finds those that are silent already; it waits for their pings. */
    public void pingAll() {
        addresses.forEach(this::failed);
        List.copyOf(silent.values()).forEach(CompletableFuture::join);
    }

    /** As {@link InfluxHttp#open}, through the first node that answers. */
    public StreamedAnswer open(String influxQl, Map<String, String> parameters) throws IOException {
        IOException last = new IOException("the cluster has no data node yet. Start one.");
        for (String address : respondingFirst()) {
            try {
                return http.open(address, influxQl, parameters);
            } catch (IOException away) {
                failed(address);
                last = away;
            }
        }
        throw last;
    }

    private List<String> respondingFirst() {
        if (addresses.size() < 2) {
            return addresses;
        }
        String first = inTurn(0);
        for (int left = addresses.size(); left > 1 && !http.ping(first, PING_MAX).join(); left--) {
            failed(first);
            first = inTurn(0);
        }
        List<String> order = new ArrayList<>(addresses);
        Collections.rotate(order, -order.indexOf(first));
        return order;
    }
}
