package io.zookit.config;

import static io.zookit.config.Key.file;
import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.CLASS;
import static io.zookit.config.ValueForm.DURATION;
import static io.zookit.config.ValueForm.PATH;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;

import java.util.List;

/** The keys for TLS and SASL between the servers of an ensemble. */
final class PeerSecurityKeys {
    static final List<Key> KEYS = List.of(
            file("sslQuorum", SWITCH, false, "Uses TLS on the election and quorum ports.")
                    .ofPlugin(),
            file(
                            "portUnification",
                            SWITCH,
                            false,
                            "Accepts both TLS and plaintext on the election and quorum ports, for a rolling migration.")
                    .ofPlugin(),
            file(
                            "sslQuorumReloadCertFiles",
                            SWITCH,
                            true,
                            "Reloads changed quorum key stores and trust stores without a restart.")
                    .ofPlugin(),
            tls(
                    "keyStore.location",
                    PATH,
                    "",
                    "The key store with this server's private key and certificate chain, or the directory of"
                            + " a Kubernetes TLS Secret."),
            tls("keyStore.password", TEXT, "", "The password of the key store."),
            tls("keyStore.passwordPath", PATH, "", "A file that contains the password of the key store."),
            tls(
                    "keyStore.type",
                    TEXT,
                    "",
                    "The format of the key store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
            tls("trustStore.location", PATH, "", "The trust store with the CA certificates that verify peers."),
            tls("trustStore.password", TEXT, "", "The password of the trust store."),
            tls("trustStore.passwordPath", PATH, "", "A file that contains the password of the trust store."),
            tls(
                    "trustStore.type",
                    TEXT,
                    "",
                    "The format of the trust store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
            tls(
                    "protocol",
                    TEXT,
                    "TLSv1.3,TLSv1.2",
                    "The accepted TLS versions, separated by commas, if enabledProtocols is not set."),
            tls("enabledProtocols", TEXT, "", "The accepted TLS versions, separated by commas."),
            tls("ciphersuites", TEXT, "", "The accepted cipher suites, separated by commas."),
            tls(
                    "context.supplier.class",
                    CLASS,
                    "",
                    "A Supplier of an SSLContext that is used instead of the key store and the trust store."),
            tls(
                    "hostnameVerification",
                    SWITCH,
                    true,
                    "Requires a member's certificate to match the host in its server line."),
            tls(
                    "clientHostnameVerification",
                    SWITCH,
                    true,
                    "Also verifies the host name of members that connect to this server."),
            tls(
                    "allowReverseDnsLookup",
                    SWITCH,
                    false,
                    "Also accepts a certificate for a member's IP address or its reverse DNS name."),
            tls("crl", SWITCH, false, "Checks certificates against revocation lists (CRLs)."),
            tls("ocsp", SWITCH, false, "Checks certificates with OCSP."),
            tls(
                    "clientAuth",
                    TEXT,
                    "need",
                    "Whether a connecting member must present a certificate: need, want or none."),
            tls(
                    "handshakeDetectionTimeoutMillis",
                    DURATION,
                    5000,
                    "The time to wait for the first bytes of a new connection on a port that accepts TLS."),
            file("quorum.auth.enableSasl", SWITCH, false, "Enables SASL between members.")
                    .ofPlugin(),
            file("quorum.auth.learnerRequireSasl", SWITCH, false, "Authenticates this server on outgoing connections.")
                    .ofPlugin(),
            file(
                            "quorum.auth.serverRequireSasl",
                            SWITCH,
                            false,
                            "Refuses incoming connections that do not authenticate.")
                    .ofPlugin(),
            file(
                            "quorum.auth.learner.saslLoginContext",
                            TEXT,
                            "QuorumLearner",
                            "The JAAS section for outgoing connections.")
                    .ofPlugin(),
            file(
                            "quorum.auth.server.saslLoginContext",
                            TEXT,
                            "QuorumServer",
                            "The JAAS section for incoming connections.")
                    .ofPlugin(),
            file(
                            "quorum.auth.kerberos.servicePrincipal",
                            TEXT,
                            "zkquorum/localhost",
                            "The Kerberos principal of the other members. _HOST is replaced by the host in the server line.")
                    .ofPlugin());

    private PeerSecurityKeys() {}

    private static Key tls(String name, ValueForm form, Object defaultValue, String meaning) {
        return prefixed("ssl.quorum." + name, form, defaultValue, meaning).ofPlugin();
    }
}
