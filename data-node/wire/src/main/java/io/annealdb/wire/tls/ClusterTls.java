package io.annealdb.wire.tls;

import com.google.common.base.Throwables;
import io.annealdb.points.time.Scheduler;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Mutual TLS between the members of one cluster: each shows a certificate, and takes those of the
 * cluster's authority alone. What files hold is looked at in each handshake. Any thread may use it.
 */
public final class ClusterTls {
    /** Nobody goes on with an old session, whose certificate may have expired since. */
    public static final int SESSION_SECONDS = 1;

    public static final String PROTOCOL = "TLSv1.3";

    private static final int CONNECT_MILLIS_MAX = 2_000;

    /** A record of a handshake, and an alert. */
    private static final int HANDSHAKE = 22;

    private static final int ALERT = 21;

    private final TlsMode mode;
    private final RenewedKeys keys;
    private final TrustFiles files;
    private final X509ExtendedTrustManager trust;
    private final SSLContext context;
    private final Connections connections = new Connections();
    private final List<Runnable> renewals = new CopyOnWriteArrayList<>();

    private ClusterTls(
            TlsMode mode,
            RenewedKeys keys,
            TrustFiles files,
            X509ExtendedTrustManager trust,
            SSLContext context) {
        this.mode = mode;
        this.keys = keys;
        this.files = files;
        this.trust = trust;
        this.context = context;
    }

    /**
     * @throws IOException if a file cannot be used; the message is for the operator
     */
    public static ClusterTls open(TlsSettings settings) throws IOException {
        RenewedKeys keys = new RenewedKeys(settings.own());
        TrustFiles files = new TrustFiles(settings.authority(), settings.revoked());
        X509ExtendedTrustManager trust = new RenewedTrust(files, true);
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
            context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
            context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
            ClusterTls tls = new ClusterTls(settings.mode(), keys, files, trust, context);
            tls.renewSessions(context.getClientSessionContext());
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IOException("this JDK has no TLS: " + e.getMessage(), e);
        }
    }

    /**
     * From here on looks at the files every few seconds: who is taken no longer loses the
     * connections that are open, and the log warns long before something expires.
     */
    public void watch(Scheduler scheduler, InstantSource clock) {
        TlsWatch watch = new TlsWatch(keys, files, connections, renewals, clock);
        scheduler.every(TlsWatch.EVERY, watch::look);
    }

    /** Has something done when connections are to be opened again, by other files. */
    public void onRenewal(Runnable renewal) {
        renewals.add(renewal);
    }

    /** Has later connections begin with a handshake, and with what the files hold by then. */
    public void renewSessions(SSLSessionContext sessions) {
        onRenewal(() ->
                Collections.list(sessions.getIds()).stream()
                        .map(sessions::getSession)
                        .filter(Objects::nonNull)
                        .forEach(SSLSession::invalidate));
    }

    /** Tells of a connection between nodes after its handshake, whoever has opened it. */
    public void opened(SSLSession session, BooleanSupplier isOpen, Runnable close) {
        chain(session).ifPresent(chain -> connections.add(chain, files::refusal, isOpen, close));
    }

    /** The same for a caller whom {@link #callers} has let in. */
    void openedByCaller(SSLSession session, BooleanSupplier isOpen, Runnable close) {
        chain(session)
                .ifPresent(chain -> connections.add(chain, files::strangeness, isOpen, close));
    }

    /** What the other side has shown; empty if it has shown nothing. */
    public static Optional<X509Certificate[]> chain(SSLSession session) {
        try {
            Certificate[] shown = session.getPeerCertificates();
            return Optional.of(Arrays.copyOf(shown, shown.length, X509Certificate[].class));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Why a caller whom {@link #callers} has let in is refused all the same; cheap. */
    public Optional<String> refusal(X509Certificate... chain) {
        return TrustFiles.revocation(files.known(), chain);
    }

    public TlsMode mode() {
        return mode;
    }

    public X509ExtendedKeyManager keys() {
        return keys;
    }

    /** Takes nodes alone. */
    public X509ExtendedTrustManager trust() {
        return trust;
    }

    /** Takes operators too; each of their calls is to be held against {@link #refusal}. */
    X509ExtendedTrustManager callers() {
        return new RenewedTrust(files, false);
    }

    /** For sockets of the JDK; the others take {@link #keys} and {@link #trust}. */
    public SSLContext context() {
        return context;
    }

    /**
     * Whether to speak TLS to an address: in the mode "both" it is found out by a first message,
     * which takes up to two seconds. Who cannot be reached counts as if he took TLS.
     */
    public boolean speaksTo(InetSocketAddress address) {
        if (mode != TlsMode.BOTH) {
            return mode == TlsMode.ONLY;
        }
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS_MAX);
            socket.setSoTimeout(CONNECT_MILLIS_MAX);
            socket.getOutputStream().write(hello(address));
            InputStream in = socket.getInputStream();
            int first = in.read();
            return first == HANDSHAKE || first == ALERT;
        } catch (IOException e) {
            // Who closes the connection, or waits for more, speaks something else.
            return Throwables.getRootCause(e) instanceof ConnectException;
        }
    }

    private byte[] hello(InetSocketAddress address) throws IOException {
        SSLEngine engine = context.createSSLEngine(address.getHostString(), address.getPort());
        engine.setUseClientMode(true);
        ByteBuffer message = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), message);
        return Arrays.copyOf(message.array(), message.position());
    }
}
