package io.zookit.tls;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.tls.SelfCheck.Fault;
import io.zookit.tls.ServerContext.FromFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificates that a port uses for new connections. Thread-safe. */
final class PortCertificates {
    private static final Logger LOG = LoggerFactory.getLogger(PortCertificates.class);

    private final StoreReloader reloader;
    private final CertificateHealth health;
    private final AtomicLong version = new AtomicLong();
    private volatile List<ServerContext> contexts;
    private volatile List<Expiry> quorumExpiries = List.of();

    /** Related files are often updated one after another, so only a second failure in a row is reported. Guarded by this. */
    private boolean lastReloadFailed;

    /** The warnings of the last reading of the files. Guarded by this. */
    private List<String> warned = List.of();

    /**
     * @param contexts one context, or one for each {@link Direction}
     * @param failures the problems of files that were not loaded
     */
    private PortCertificates(
            List<ServerContext> contexts, List<String> failures, StoreReloader reloader, ServerClock clock) {
        this.contexts = contexts;
        this.reloader = reloader;
        this.health = new CertificateHealth(clock);
        this.lastReloadFailed = !failures.isEmpty();
        failures.forEach(failure -> LOG.warn("Starting without a certificate revocation list: {}", failure));
        health.setReloadFailure(failures.stream().findFirst());
        if (hasFiles()) {
            findExpiries();
        }
    }

    /**
     * Reads the settings and loads the files; see {@link ServerTls#open(Settings, ServerClock, String)}.
     *
     * @param dials whether the last direction's trust store also verifies the servers of outgoing connections
     */
    static PortCertificates open(
            Settings settings, ServerClock clock, String prefix, List<Direction> directions, boolean dials) {
        if (!settings.text(ServerTls.SCHEME).orElse("").equals("x509")) {
            throw settings.invalid(
                    ServerTls.SCHEME,
                    "expected x509. Authentication classes are not loaded; see docs/extend/writing-an-auth-plugin.md");
        }
        TlsRules rules = TlsRules.read(settings, prefix);
        Optional<ServerContext> supplied = SuppliedContext.read(settings);
        if (supplied.isPresent()) {
            LOG.info("TLS with {}; protocols: {}", supplied.get().text(), String.join(" and ", rules.protocols()));
            return new PortCertificates(
                    List.of(supplied.get()), List.of(), new StoreReloader(rules, Revocation.NONE), clock);
        }
        boolean hasAuthorities = directions.stream()
                .allMatch(each -> each.authorities(settings, prefix).isPresent());
        StoreReloader reloader = new StoreReloader(rules, Revocation.read(settings, prefix, hasAuthorities));
        List<String> failures = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<ServerContext> contexts = new ArrayList<>();
        for (Direction direction : directions) {
            boolean verifies =
                    rules.clientAuth() != ClientAuth.NONE || (dials && contexts.size() == directions.size() - 1);
            ServerContext context = reloader.load(settings, prefix, direction, verifies, failures, warnings);
            contexts.add(context);
            LOG.info(
                    "TLS with {}; protocols: {}, client certificates: {}, revoked certificates: {}",
                    context.text(),
                    String.join(" and ", rules.protocols()),
                    rules.clientAuth().name().toLowerCase(Locale.ROOT),
                    context.loaded().source().lists().size());
        }
        if (!hasAuthorities && rules.clientAuth() != ClientAuth.NONE) {
            LOG.warn(
                    "{}trustStore.location is not set: client certificates from any CA that Java trusts are accepted."
                            + " Set that property to a file that contains your CA certificate, or set {}clientAuth=none",
                    prefix,
                    prefix);
        }
        PortCertificates certificates = new PortCertificates(contexts, failures, reloader, clock);
        certificates.warnOnce(warnings);
        return certificates;
    }

    private synchronized void warnOnce(List<String> warnings) {
        if (!warnings.equals(warned)) {
            warnings.forEach(warning -> LOG.warn("Continuing without a certificate revocation list: {}", warning));
        }
        warned = warnings;
    }

    ServerContext incoming() {
        return contexts.get(0);
    }

    ServerContext outgoing() {
        return contexts.getLast();
    }

    /** Returns false if a supplier class provides the context, which is neither checked nor reloaded. */
    boolean hasFiles() {
        return incoming().files().isPresent();
    }

    /** Returns the lists in use for each direction; none if a supplier class provides the context. */
    List<RevocationFile> revocationFiles() {
        return contexts.stream()
                .flatMap(each -> each.files().stream())
                .map(files -> files.source().lists())
                .toList();
    }

    TlsRules rules() {
        return reloader.rules();
    }

    Revocation revocation() {
        return reloader.revocation();
    }

    CertificateHealth health() {
        return health;
    }

    long version() {
        return version.get();
    }

    /** Returns the days until other members reject this one. Unlike some clients, they accept an expired CA in the trust store. */
    double quorumDays() {
        return health.daysUntil(quorumExpiries, Expiry::end);
    }

    /** Checks the files in use. */
    Map<Fault, String> check(SelfCheck check) {
        return hasFiles() ? check(check, contexts, Set.of(Fault.values())) : Map.of();
    }

    private Map<Fault, String> check(SelfCheck check, List<ServerContext> checked, Set<Fault> relevant) {
        Map<Fault, String> faults =
                check.run(checked.get(0).loaded(), checked.getLast().loaded(), health.now());
        faults.keySet().retainAll(relevant);
        return faults;
    }

    /** Loads the changed files that add none of the relevant faults, and returns whether there were any. */
    synchronized boolean reload(SelfCheck check, Set<Fault> relevant) {
        if (!hasFiles()) {
            return false;
        }
        List<String> failures = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<ServerContext> next =
                reloader.reload(contexts, each -> check(check, each, relevant), health.now(), failures, warnings);
        warnOnce(warnings);
        boolean changed = !next.equals(contexts);
        if (changed) {
            contexts = next;
            version.incrementAndGet();
            findExpiries();
            LOG.info(
                    "Reloaded the TLS files; new connections use {}; revoked certificates: {}",
                    incoming().text(),
                    revocationFiles().stream()
                            .mapToInt(RevocationFile::size)
                            .max()
                            .orElseThrow());
        }
        Optional<String> failure = lastReloadFailed ? failures.stream().findFirst() : Optional.empty();
        if (failure.isPresent() && !failure.equals(health.reloadFailure())) {
            LOG.error(
                    "Cannot load the changed TLS files; still using {}: {}",
                    incoming().text(),
                    failure.get());
        }
        health.setReloadFailure(failure);
        lastReloadFailed = !failures.isEmpty();
        return changed;
    }

    /** Makes all clients perform a full handshake the next time. */
    synchronized void invalidateSessions() {
        contexts =
                contexts.stream().map(each -> ServerContext.of(each.loaded())).toList();
        version.incrementAndGet();
    }

    /**
     * Records when each certificate and revocation list expires. The expiry of some makes other members reject this one; that of
     * others affects only clients.
     */
    private void findExpiries() {
        List<Expiry> forMembers = new ArrayList<>();
        List<Expiry> forClients = new ArrayList<>();
        for (int i = 0; i < contexts.size(); i++) {
            // The trust store of the opposite direction verifies a certificate.
            FromFiles peer = contexts.get(contexts.size() - 1 - i).loaded();
            RevocationFile lists = revocation().needsLists() ? peer.source().lists() : RevocationFile.NONE;
            for (CertificatePath path : contexts.get(i).loaded().paths(peer)) {
                path.leafAndIntermediates().forEach(each -> forMembers.add(Expiry.of(each)));
                path.anchors().forEach(each -> forClients.add(Expiry.of(each)));
                revocation()
                        .needingFile(path)
                        .forEach(each ->
                                lists.expiry(each.getIssuerX500Principal()).ifPresent(forMembers::add));
            }
            // Any list may be the one that a client's certificate needs.
            lists.lists()
                    .forEach(list -> lists.expiry(list.getIssuerX500Principal()).ifPresent(forClients::add));
        }
        quorumExpiries = forMembers;
        health.setExpiries(
                Stream.concat(forMembers.stream(), forClients.stream()).toList());
    }
}
