package io.zookit.tls;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyManagementException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Server-side TLS for one port, configured from a plugin's settings. After changed files are reloaded, new connections
 * use them, and existing connections are unaffected. Thread-safe.
 */
public final class ServerTls {
    /** The recommended interval between calls of {@link #refresh}. */
    public static final int REFRESH_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final double MILLIS_PER_DAY = 86_400_000;

    static final String REVERSE_DNS = "ssl.allowReverseDnsLookup";
    private static final String SCHEME = "ssl.authProvider";

    /** Empty if a configured supplier class provides the SSL context, which is then never reloaded. */
    private final Optional<Files> files;

    private final TlsRules rules;
    /** Returns the reverse DNS name of a client; empty if certificates are not matched against such names. */
    private final Optional<Function<InetAddress, String>> reverseDns;

    private final ServerClock clock;
    private final AtomicLong version = new AtomicLong();
    private volatile ServerContext current;

    // This field and all following ones are guarded by this.
    private final ExpiryWarning expiry = new ExpiryWarning();
    private byte[] seen = {};
    /**
     * Digest of the files that were unusable at the previous check. An error is logged only if the files are unchanged
     * at the next check, because related files are often updated one after another.
     */
    private byte[] doubted = {};

    private boolean reloadFailureLogged;

    private ServerTls(
            Files files, TlsRules rules, Optional<Function<InetAddress, String>> reverseDns, ServerClock clock)
            throws StoreException {
        this.reverseDns = reverseDns;
        this.files = Optional.of(files);
        this.rules = rules;
        this.clock = clock;
        Contents now = files.read();
        this.seen = now.digest();
        this.doubted = seen;
        this.current = usable(now.context(files.revocation()), files.keys(), rules);
    }

    /** Rejects DSA keys, the default of older keytool versions, unless a DSA cipher suite is enabled. */
    private static ServerContext usable(ServerContext context, StoreSettings keys, TlsRules rules)
            throws StoreException {
        boolean onlyDsa = context.leaves().stream()
                .allMatch(leaf -> leaf.getPublicKey().getAlgorithm().equals("DSA"));
        if (onlyDsa && rules.cipherSuites().stream().noneMatch(suite -> suite.contains("_DSS_"))) {
            throw keys.wrongLocation(
                    keys.location()
                            + " has a DSA key, which no enabled cipher suite can use. Issue a certificate for an RSA or EC key.");
        }
        return context;
    }

    private ServerTls(ServerContext supplied, TlsRules rules, ServerClock clock) {
        this.files = Optional.empty();
        this.reverseDns = Optional.empty();
        this.rules = rules;
        this.clock = clock;
        this.current = supplied;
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
     * Reads the settings and loads the files for the client port.
     *
     * @throws io.zookit.spi.SettingException if a setting or file is unusable; the message names it and the problem
     */
    public static ServerTls open(Settings settings, ServerClock clock) {
        return open(settings, clock, "ssl.");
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
        return open(settings, clock, prefix, names, Direction.INCOMING);
    }

    /** Reads the settings and loads the files for one side of the connections. */
    static ServerTls open(
            Settings settings,
            ServerClock clock,
            String prefix,
            Function<InetAddress, String> names,
            Direction direction) {
        if (!settings.text(SCHEME).orElse("").equals("x509")) {
            throw settings.invalid(
                    SCHEME,
                    "expected x509. Authentication classes are not loaded; see docs/extend/writing-an-auth-plugin.md");
        }
        TlsRules rules = TlsRules.read(settings, prefix, supported());
        Optional<ServerContext> supplied = SuppliedContext.read(settings);
        if (supplied.isPresent()) {
            ServerTls tls = new ServerTls(supplied.get(), rules, clock);
            LOG.info("TLS with {}; protocols: {}", supplied.get().text(), String.join(" and ", rules.protocols()));
            return tls;
        }
        StoreSettings keys = direction
                .keys(settings, prefix)
                .orElseThrow(() -> settings.invalid(
                        Direction.KEYS + ".location",
                        "required for a TLS port. Set " + prefix
                                + "keyStore.location=<file with the server's key and certificate>"));
        Optional<StoreSettings> authorities = direction.authorities(settings, prefix);
        Revocation revocation = Revocation.read(settings, prefix, authorities.isPresent());
        try {
            ServerTls tls = new ServerTls(
                    new Files(keys, authorities, revocation),
                    rules,
                    rules.clientNames() && settings.flag(REVERSE_DNS) ? Optional.of(names) : Optional.empty(),
                    clock);
            tls.logAtStartup(prefix, authorities.isPresent());
            return tls;
        } catch (StoreException unusable) {
            SettingException refusal = settings.invalid(unusable.setting(), unusable.text());
            refusal.initCause(unusable);
            throw refusal;
        }
    }

    /** Returns the protocols and cipher suites that this Java runtime supports. */
    static SSLParameters supported() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            // The empty array keeps the JDK from loading its default trust store.
            context.init(null, new TrustManager[0], null);
            return context.getSupportedSSLParameters();
        } catch (NoSuchAlgorithmException | KeyManagementException impossible) {
            throw new IllegalStateException("this Java runtime has no TLS", impossible);
        }
    }

    private void logAtStartup(String prefix, boolean hasAuthorities) {
        LOG.info(
                "TLS with {}; protocols: {}, client certificates: {}",
                current.text(),
                String.join(" and ", rules.protocols()),
                rules.clientAuth().name().toLowerCase(Locale.ROOT));
        if (!hasAuthorities && rules.clientAuth() != ClientAuth.NONE) {
            LOG.warn(
                    "{}trustStore.location is not set: client certificates from any CA that Java trusts are accepted."
                            + " Set that property to a file that contains your CA certificate, or set {}clientAuth=none",
                    prefix,
                    prefix);
        }
        warnIfExpiring();
    }

    /**
     * Logs a warning if the certificate expires soon. Call periodically, unless {@link #refresh}, which includes this
     * check, is called periodically.
     */
    public synchronized void warnIfExpiring() {
        current.certificate()
                .flatMap(own -> expiry.at(clock.wallMillis(), own))
                .ifPresent(warning -> LOG.warn("{}", warning));
    }

    /** Returns the protocol, cipher suite and client authentication settings. */
    TlsRules rules() {
        return rules;
    }

    /** Returns the context for new connections. */
    ServerContext current() {
        return current;
    }

    /** Returns whether a handshake may block on remote servers, for a revocation check or a reverse DNS lookup. */
    public boolean mayBlockOnRemoteServers() {
        return reverseDns.isPresent() || checksRevocation();
    }

    private boolean checksRevocation() {
        return files.isPresent() && files.get().revocation().isEnabled();
    }

    /** Returns a number that increases whenever the files are reloaded. */
    public long version() {
        return version.get();
    }

    /** Returns the current material for another TLS implementation, or empty if the key or the settings need the JDK's. */
    public Optional<ServerMaterial> material() {
        SSLParameters parameters = new SSLParameters();
        rules.applyTo(parameters);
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

    /** Returns the fractional days until the certificate expires: negative if it has expired, NaN if it is unknown. */
    public double certificateDays() {
        return current.certificate()
                .map(own -> (own.getNotAfter().toInstant().toEpochMilli() - clock.wallMillis()) / MILLIS_PER_DAY)
                .orElse(Double.NaN);
    }

    /** Returns the fractional days until the warnings about the expiry start: negative after that, NaN if unknown. */
    public double renewalDays() {
        return current.certificate()
                .map(own -> (ExpiryWarning.renewalDue(own).toEpochMilli() - clock.wallMillis()) / MILLIS_PER_DAY)
                .orElse(Double.NaN);
    }

    /**
     * Reloads the files if they have changed and are usable, and warns of an expiring certificate. Performs file I/O.
     * Call periodically.
     */
    public synchronized void refresh() {
        if (files.isPresent()) {
            refresh(files.get());
        }
        warnIfExpiring();
    }

    private void refresh(Files from) {
        byte[] digest = {};
        try {
            Contents now = from.read();
            digest = now.digest();
            if (!Arrays.equals(digest, seen)) {
                take(usable(now.context(from.revocation()), from.keys(), rules), from.keys());
                seen = digest;
            }
            doubted = seen;
            reloadFailureLogged = false;
        } catch (StoreException unusable) {
            keepOld(digest, unusable);
        }
    }

    private void take(ServerContext next, StoreSettings keys) throws StoreException {
        long now = clock.wallMillis();
        if (!next.isValidAt(now) && current.isValidAt(now)) {
            throw keys.wrongLocation(
                    next.text() + ", is not valid now. Put a valid certificate into " + keys.location() + ".");
        }
        current = next;
        version.incrementAndGet();
        expiry.begin();
        LOG.info("Reloaded the TLS files; new connections use {}", next.text());
    }

    private void keepOld(byte[] digest, StoreException unusable) {
        boolean again = Arrays.equals(digest, doubted);
        if (again && !reloadFailureLogged) {
            reloadFailureLogged = true;
            LOG.error("Cannot load the changed TLS files; still using {}: {}", current.text(), unusable.text());
        } else if (!again) {
            reloadFailureLogged = false;
        }
        doubted = digest;
    }

    /** The file locations and the revocation settings. */
    private record Files(StoreSettings keys, Optional<StoreSettings> authorities, Revocation revocation) {
        Contents read() throws StoreException {
            return new Contents(
                    StoreContent.ofKeys(keys),
                    authorities.isPresent()
                            ? Optional.of(StoreContent.ofAuthorities(authorities.get()))
                            : Optional.empty());
        }
    }

    /** The contents of all files from one read. */
    private record Contents(StoreContent keys, Optional<StoreContent> authorities) {
        byte[] digest() {
            MessageDigest digest = StoreContent.newDigest();
            keys.addTo(digest);
            authorities.ifPresent(content -> content.addTo(digest));
            return digest.digest();
        }

        ServerContext context(Revocation revocation) throws StoreException {
            return ServerContext.of(keys, authorities, revocation);
        }
    }
}
