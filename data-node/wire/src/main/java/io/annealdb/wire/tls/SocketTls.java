package io.annealdb.wire.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts TLS on sockets that are connected. Who closes one closes the other. */
public final class SocketTls {
    private static final Logger LOG = LoggerFactory.getLogger(SocketTls.class);

    /** Of each record of a handshake. */
    private static final int FIRST_BYTE = 22;

    private final ClusterTls tls;
    private final RefusalLog refusals;

    /**
     * @param port what callers want, in words
     */
    public SocketTls(ClusterTls tls, String port) {
        this.tls = tls;
        this.refusals = new RefusalLog(port);
    }

    /** Whether to call a node that takes TLS, or takes none. */
    public boolean calls(boolean takesTls) {
        return takesTls || tls.mode() != TlsMode.ONLY;
    }

    /**
     * The caller's side.
     *
     * @param protocols that it offers to speak (ALPN)
     * @throws IOException if the node is none of the cluster
     */
    public Socket calling(Socket connected, InetSocketAddress node, String... protocols)
            throws IOException {
        SSLSocket secured =
                (SSLSocket)
                        tls.context()
                                .getSocketFactory()
                                .createSocket(
                                        connected, node.getHostString(), node.getPort(), true);
        SSLParameters parameters = parameters(secured);
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(protocols);
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        opened(secured, connected);
        return secured;
    }

    /**
     * The side that is called.
     *
     * @param first the byte that the caller has sent, and that was read
     * @return the same socket if the caller speaks in clear, and may
     * @throws IOException if the caller is refused
     */
    public Socket called(Socket accepted, int first) throws IOException {
        if (first != FIRST_BYTE) {
            if (tls.mode() == TlsMode.ONLY) {
                refusals.refused(accepted.getRemoteSocketAddress(), PlainRefusal.WORDS);
                throw new IOException("a caller in clear");
            }
            return accepted;
        }
        SSLSocket secured =
                (SSLSocket)
                        tls.context()
                                .getSocketFactory()
                                .createSocket(
                                        accepted,
                                        new ByteArrayInputStream(new byte[] {FIRST_BYTE}),
                                        true);
        secured.setUseClientMode(false);
        SSLParameters parameters = parameters(secured);
        parameters.setNeedClientAuth(true);
        secured.setSSLParameters(parameters);
        try {
            secured.startHandshake();
            opened(secured, accepted);
            return secured;
        } catch (IOException e) {
            refusals.refused(accepted.getRemoteSocketAddress(), e);
            throw e;
        }
    }

    /** To close the secured one would wait for a write that a frozen peer blocks. */
    private void opened(SSLSocket secured, Socket plain) {
        tls.opened(secured.getSession(), () -> !plain.isClosed(), () -> close(plain));
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a socket does not close", e);
        }
    }

    private static SSLParameters parameters(SSLSocket socket) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {ClusterTls.PROTOCOL});
        return parameters;
    }
}
