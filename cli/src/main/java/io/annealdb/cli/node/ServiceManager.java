package io.annealdb.cli.node;

import java.io.IOException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies systemd that a node serves, as sd_notify(3) does: by a datagram to the socket that
 * {@code NOTIFY_SOCKET} names. The node sends it itself: a program that did so for it might be gone
 * before systemd looks up the sender.
 */
public final class ServiceManager {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);

    private static final String VARIABLE = "NOTIFY_SOCKET";

    private ServiceManager() {}

    /** Says that the node has started, if somebody waits for that. */
    public static void ready(Map<String, String> environment) {
        String socket = environment.getOrDefault(VARIABLE, "");
        if (socket.isEmpty()) {
            return;
        }
        try {
            UnixDatagrams.send(socket, "READY=1");
        } catch (IOException | RuntimeException | LinkageError e) {
            LOG.warn(
                    "The service manager could not be notified at {} that the node has started: {}. Let"
                            + " its unit have Type=exec.",
                    socket,
                    e.toString());
        }
    }
}
