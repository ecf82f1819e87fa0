package io.zookit.config;

import static io.zookit.config.Key.file;
import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;

import java.util.List;

/** The keys for TLS and SASL between the servers of an ensemble. */
final class PeerSecurityKeys {
    private static final List<Key> TLS_SWITCHES = List.of(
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
                    .ofPlugin());

    private static final List<Key> VERIFICATION = List.of(
            tls(
                    "protocol",
                    TEXT,
                    "TLSv1.3,TLSv1.2",
                    "The accepted TLS versions, separated by commas, if enabledProtocols is not set."),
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
            tls(
                    "clientAuth",
                    TEXT,
                    "need",
                    "Whether a connecting member must present a certificate: need, want or none."),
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

    static final List<Key> KEYS = Key.concat(
            TLS_SWITCHES,
            TlsPortKeys.stores("ssl.quorum.", Spelling.PREFIXED),
            TlsPortKeys.handshakes("ssl.quorum.", Spelling.PREFIXED),
            VERIFICATION);

    private PeerSecurityKeys() {}

    private static Key tls(String name, ValueForm form, Object defaultValue, String meaning) {
        return prefixed("ssl.quorum." + name, form, defaultValue, meaning).ofPlugin();
    }
}
