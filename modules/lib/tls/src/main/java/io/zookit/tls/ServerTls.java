package io.zookit.tls;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.tls.RequiredLists.Missing;
import io.zookit.tls.SelfCheck.Fault;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Server-side TLS for one port, configured from a plugin's settings. After changed files are reloaded, new connections
 * use them, and existing connections are unaffected. Thread-safe.
 */
public final class ServerTls {
    /** The recommended interval between calls of {@link #refresh}. */
    public static final int REFRESH_MILLIS = 5_000;

    static final String REVERSE_DNS = "ssl.allowReverseDnsLookup";
    static final String SCHEME = "ssl.authProvider";

    private final PortCertificates certificates;
    private final TlsRules rules;
    /** Returns the reverse DNS name of a client; empty if certificates are not matched against such names. */
    private final Optional<Function<InetAddress, String>> reverseDns;

    /** The faults for which changed files are not loaded. */
    private final Set<Fault> blockingFaults;

    private final SelfCheck selfCheck;
    private final AtomicBoolean hasExpiredSession = new AtomicBoolean();
    private volatile boolean hasDownloadedList;
    private volatile Optional<Missing> missingList = Optional.empty();

    private ServerTls(
            Settings settings,
            ServerClock clock,
            String prefix,
            Function<InetAddress, String> names,
            SharedStores shared) {
        this.certificates = PortCertificates.open(settings, clock, prefix, List.of(Direction.INCOMING), false);
        this.rules = certificates.rules();
        this.reverseDns = certificates.hasFiles() && rules.clientNames() && settings.flag(REVERSE_DNS)
                ? Optional.of(names)
                : Optional.empty();
        this.blockingFaults = shared.refused();
        this.selfCheck = shared.selfCheck(rules);
        check(true);
    }

    /**
     * Returns the settings that a plugin declares for TLS. Their names start with {@code ssl.}.
     *
     * @param prefix the prefix of the equivalent ZooKeeper settings; {@code ssl.} for the client port
     */
    public static List<Setting> settings(String prefix) {
        List<Setting> all = new ArrayList<>();
        all.addAll(Direction.INCOMING.declared(prefix));

        all.addAll(TlsRules.declared(prefix));
        all.add(TlsKeys.setting(prefix, REVERSE_DNS));
        all.addAll(Revocation.declared(prefix));
        all.add(TlsKeys.setting(prefix, SuppliedContext.SETTING));
        // Only the client port has a standard key for the scheme.
        Setting scheme = TlsKeys.setting(TlsKeys.PREFIX, SCHEME);
        all.add(new Setting(SCHEME, scheme.defaultValue(), scheme.description(), List.of(TlsKeys.key(prefix, SCHEME))));
        return List.copyOf(all);
    }

    /**
     * Like {@link #open(Settings, ServerClock, String)} for the client port, and for a plugin that also declares {@link SharedStores#settings}.
     *
     * @param ownHosts the hosts in this server's line, if it has one
     */
    public static ServerTls openBesideQuorum(Settings settings, ServerClock clock, List<String> ownHosts) {
        return new ServerTls(
                settings,
                clock,
                TlsKeys.PREFIX,
                InetAddress::getCanonicalHostName,
                SharedStores.read(settings, ownHosts));
    }

    /**
     * Reads the settings and loads the files.
     *
     * @param prefix the prefix of the setting names in messages, as in {@link #settings}
     * @throws SettingException if a setting or file is unusable; the message names it and the problem. The exception
     *     has a cause if the problem is in a file, in which case a retry may succeed
     */
    public static ServerTls open(Settings settings, ServerClock clock, String prefix) {
        // getCanonicalHostName returns a name only if a forward lookup of that name yields the same address.
        return open(settings, clock, prefix, InetAddress::getCanonicalHostName);
    }

    /** Reads the settings and loads the files, with a custom function for reverse DNS lookups. */
    static ServerTls open(Settings settings, ServerClock clock, String prefix, Function<InetAddress, String> names) {
        return new ServerTls(settings, clock, prefix, names, SharedStores.NONE);
    }

    /** Returns whether a handshake may block on remote servers, for a revocation check or a reverse DNS lookup. */
    public boolean mayBlockOnRemoteServers() {
        return reverseDns.isPresent() || checksRevocation();
    }

    private boolean checksRevocation() {
        return certificates.revocation().isEnabled();
    }

    /** Returns a number that increases whenever earlier sessions must no longer be resumed, as after a reload. */
    public long version() {
        return certificates.version();
    }

    /** Returns the current material for another TLS implementation, or empty if the key or the settings need the JDK's. */
    public Optional<ServerMaterial> material() {
        SSLParameters parameters = new SSLParameters();
        rules.applyTo(parameters);
        ServerContext current = certificates.incoming();
        List<String> permitted = List.of(current.context().createSSLEngine().getEnabledProtocols());
        return (rules.isPortable(permitted) && !checksRevocation()) ? current.material(parameters) : Optional.empty();
    }

    /**
     * Creates a server-mode engine for one connection. With revocation checks or reverse DNS lookups, TLS sessions are not resumed.
     *
     * @param client the remote address
     */
    public SSLEngine engine(InetSocketAddress client) {
        InetAddress address = client.getAddress();
        ServerContext current = certificates.incoming();
        SSLContext context = reverseDns
                .map(names -> current.forOneLink(trust -> new PeerTrust(
                        trust, List.of(address.getHostAddress()), () -> List.of(names.apply(address)), true)))
                .orElseGet(() -> checksRevocation() ? current.forOneLink(trust -> trust) : current.context());
        SSLEngine engine = context.createSSLEngine(address.getHostAddress(), client.getPort());
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        (reverseDns.isPresent() ? rules.withoutNames() : rules).applyTo(parameters);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Checks the client's certificate after a handshake, because a resumed one skips the validation. Does not block.
     *
     * @throws SSLException if a certificate has expired or is in the revocation file; the caller must close the connection
     */
    public void verify(SSLSession session) throws SSLException {
        List<X509Certificate> chain = peerCertificates(session);
        if (chain.isEmpty() || !certificates.hasFiles()) {
            return;
        }
        Instant now = health().now();
        // Building the path costs more, and matters only if some certificate is out of date.
        Optional<String> outOfDate = CertificatePath.outOfDate(chain, now)
                .flatMap(any -> CertificatePath.outOfDate(
                        CertificatePath.of(
                                        chain, certificates.incoming().loaded().trusted())
                                .presented(),
                        now));
        if (outOfDate.isPresent()) {
            hasExpiredSession.set(true);
        }
        Optional<String> problem = outOfDate.or(() -> revoked(chain));
        if (problem.isPresent()) {
            throw new SSLException(new RejectedCertificateException(problem.get()));
        }
        // A client has passed validation although a list is missing from the file, so its list must have been
        // downloaded.
        if (missingList.isPresent() && !RevocationFile.isOnlySourceFor(chain.get(0))) {
            hasDownloadedList = true;
        }
    }

    /** Returns the peer's chain, which is empty if none was requested, or an optional one was not sent. */
    public static List<X509Certificate> peerCertificates(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException none) {
            return List.of();
        }
    }

    /** Describes the first certificate on the path of a chain that is in the revocation file. */
    public Optional<String> revoked(List<X509Certificate> chain) {
        return certificates.incoming().files().flatMap(files -> files.revoked(chain));
    }

    /** Returns which certificates are revoked; empty if the port verifies none with a trust store. */
    public Optional<RevocationSummary> revocations() {
        return rules.clientAuth() == ClientAuth.NONE
                ? Optional.empty()
                : RevocationSummary.of(certificates.revocationFiles());
    }

    /**
     * Returns whether all clients are rejected, because the revocation list in the file is unusable. Without such a list, the clients' certificates
     * may offer a download. A wrong guess would last, because a server that is not ready gets no clients.
     */
    public boolean rejectsAllClients() {
        return rules.clientAuth() == ClientAuth.NEED
                && missingList.filter(Missing::affectsAll).isPresent();
    }

    /** Returns the expiry dates and problems. */
    public CertificateHealth health() {
        return certificates.health();
    }

    /** Reloads the changed files that pass the self-check, and updates {@link #health}. Performs file I/O. Call periodically. */
    public synchronized void refresh() {
        check(certificates.reload(selfCheck, blockingFaults));
    }

    /** Like {@link #refresh}, for a port that does not reload its files. */
    public synchronized void recheck() {
        check(false);
    }

    private void check(boolean changed) {
        // Otherwise, a client that has a new certificate could keep resuming the session of its old one.
        if (hasExpiredSession.getAndSet(false)) {
            certificates.invalidateSessions();
        }
        missingList = findMissingList();
        if (changed || missingList.isPresent() || health().rejection().isPresent()) {
            health().setRejection(
                            Optional.ofNullable(certificates.check(selfCheck).get(Fault.INVALID))
                                    .or(() -> missingList.map(Missing::text)));
        }
        health().warnIfExpiring();
    }

    /**
     * Returns a revocation list that is needed to check clients, but is missing. The clients' certificates are unknown. Until one shows otherwise,
     * they are assumed to need the same lists as the server's own.
     */
    private Optional<Missing> findMissingList() {
        Revocation revocation = certificates.revocation();
        if (rules.clientAuth() == ClientAuth.NONE || !revocation.needsLists() || hasDownloadedList) {
            return Optional.empty();
        }
        ServerContext.FromFiles files = certificates.incoming().loaded();
        RequiredLists required = new RequiredLists(revocation, files, health().now());
        List<CertificatePath> ownPaths = files.paths(files).stream()
                .filter(path -> !path.anchors().isEmpty())
                .toList();
        List<Optional<Missing>> missingForOtherCas = files.trusted().stream()
                .filter(ca -> ownPaths.stream().noneMatch(path -> path.anchors().contains(ca)))
                .map(X509Certificate::getSubjectX500Principal)
                .filter(ca -> files.source().lists().expiry(ca).isPresent())
                .map(ca -> required.missingOf(ca, List.of()))
                .toList();
        // If another trusted CA has a usable list, clients may have their certificates from that CA.
        if (missingForOtherCas.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return ownPaths.isEmpty()
                ? missingForOtherCas.stream().flatMap(Optional::stream).findFirst()
                : required.missingFor(ownPaths.get(0));
    }
}
