package io.zookit.tls;

import io.zookit.tls.ServerContext.FromFiles;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/**
 * Predicts whether a peer with this server's settings and trust stores would accept this server. It contacts no revocation server.
 *
 * @param mutual whether this server also presents a certificate as a client
 * @param revocation the peer's revocation checks
 */
record SelfCheck(TlsRules rules, boolean mutual, Revocation revocation, NameCheck names) {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    /** The kinds of failure, by who rejects the certificate. */
    enum Fault {
        /** Every client and member. */
        INVALID,
        /** Every member. */
        INVALID_FOR_QUORUM,
        /** A peer with the same trust store. */
        UNTRUSTED,
        /** A peer that uses the expected host name. */
        WRONG_NAME
    }

    /** Checks the host names in the certificate of one direction. */
    interface NameCheck {
        NameCheck NONE = (found, direction) -> Optional.empty();

        /** Returns the mismatch and its remedy, as the predicate of a sentence about the certificate. */
        Optional<String> mismatch(CertificateNames found, Direction direction);

        /** Requires a name through which peers reach the server now. It may contain a wildcard. */
        static NameCheck anyOf(List<String> hosts) {
            return (found, direction) -> direction == Direction.OUTGOING
                            || found.isForAny(hosts)
                            || new CertificateNames(hosts).isForAny(found.hosts())
                    ? Optional.empty()
                    : Optional.of("is for " + found + " instead of " + String.join(", ", hosts)
                            + ". Issue a certificate for that host, or restart the server if the host was renamed.");
        }
    }

    /** Returns a message with the cause and the remedy for each kind of failure. */
    Map<Fault, String> run(FromFiles incoming, FromFiles outgoing, Instant now) {
        Map<Fault, String> faults = new EnumMap<>(Fault.class);
        // The requested issuers only select among several keys. A single untrusted one must be presented to be
        // diagnosed.
        LocalHandshake handshake =
                new LocalHandshake(rules, mutual && outgoing.chains().size() > 1 ? incoming.trusted() : List.of());
        try {
            handshake.run(incoming.keys(), mutual ? outgoing.keys() : List.of());
            for (Direction direction : mutual ? List.of(Direction.values()) : List.of(Direction.INCOMING)) {
                boolean asServer = direction == Direction.INCOMING;
                List<X509Certificate> chain = asServer ? handshake.serverChain() : handshake.clientChain();
                FromFiles local = asServer ? incoming : outgoing;
                check(
                                chain.isEmpty() ? local.chains().get(0) : chain,
                                direction,
                                local,
                                asServer ? outgoing : incoming,
                                now)
                        .forEach(faults::putIfAbsent);
            }
        } catch (SSLException | CertificateParsingException failure) {
            faults.put(
                    Fault.INVALID,
                    "no handshake succeeds with the certificate in "
                            + incoming.source().keys().file() + " (" + failure.getMessage()
                            + "). Issue one whose key and signature suit the enabled protocols and cipher suites.");
        }
        faults.replaceAll((fault, text) -> ConnectionFailures.oneLine(text));
        return faults;
    }

    private Map<Fault, String> check(
            List<X509Certificate> chain, Direction direction, FromFiles local, FromFiles peer, Instant now)
            throws CertificateParsingException {
        Map<Fault, String> faults = new EnumMap<>(Fault.class);
        boolean asServer = direction == Direction.INCOMING;
        CertificatePath path = CertificatePath.of(chain, peer.trusted());
        String subject = "the certificate in " + local.source().keys().file() + " ";
        Optional<String> usage = wrongUsage(path, asServer);
        CertificatePath.outOfDate(path.leafAndIntermediates(), now)
                .or(() -> peer.revoked(chain))
                .map(cause -> cause + ". Put a valid certificate into "
                        + local.source().keys().file() + ".")
                .or(() -> usage.or(() -> rejection(chain, path, asServer, now)).map(subject::concat))
                .ifPresent(text -> faults.put(asServer ? Fault.INVALID : Fault.INVALID_FOR_QUORUM, text));
        new RequiredLists(revocation, peer, now)
                .missingFor(path)
                .ifPresent(list -> faults.putIfAbsent(Fault.INVALID_FOR_QUORUM, list.text()));
        if (path.anchors().isEmpty()) {
            X509Certificate last = path.presented().getLast();
            faults.put(
                    Fault.UNTRUSTED,
                    subject + "depends on the CA "
                            + last.getIssuerX500Principal().getName() + ", which is not in "
                            + peer.source()
                                    .authorities()
                                    .map(store -> store.file().toString())
                                    .orElse("Java's trust store")
                            + ". Append an intermediate CA to the certificate, or add a root CA to the trust store of every member.");
        }
        names.mismatch(CertificateNames.of(chain.get(0)), direction)
                .ifPresent(text -> faults.put(Fault.WRONG_NAME, subject + text));
        return faults;
    }

    /**
     * Describes the extended key usage that a certificate lacks, if any. Java ignores the usage of a certificate that is itself in the trust store.
     */
    private Optional<String> wrongUsage(CertificatePath path, boolean asServer) throws CertificateParsingException {
        List<String> usages =
                path.presented().isEmpty() ? null : path.presented().get(0).getExtendedKeyUsage();
        return usages == null || usages.contains(ANY_USAGE) || usages.contains(asServer ? SERVER_AUTH : CLIENT_AUTH)
                ? Optional.empty()
                : Optional.of("lacks the extended key usage " + (asServer ? "serverAuth" : "clientAuth")
                        + ". Issue one with serverAuth" + (mutual ? " and clientAuth." : "."));
    }

    /** Runs Java's validation, which also covers key usages, constraints, algorithms and critical extensions. */
    private static Optional<String> rejection(
            List<X509Certificate> chain, CertificatePath path, boolean asServer, Instant now) {
        if (path.anchors().isEmpty()) {
            return Optional.empty();
        }
        try {
            X509TrustManager trust =
                    Revocation.NONE.trustManager(Stores.trustStore(path.anchors()), RevocationFile.NONE, now);
            X509Certificate[] certificates = chain.toArray(new X509Certificate[0]);
            // TLS 1.3 uses this name for every key exchange.
            if (asServer) {
                trust.checkServerTrusted(certificates, "UNKNOWN");
            } else {
                trust.checkClientTrusted(certificates, "UNKNOWN");
            }
            return Optional.empty();
        } catch (GeneralSecurityException rejected) {
            return Optional.of("fails validation (" + rejected.getMessage() + "). Issue another one.");
        }
    }
}
