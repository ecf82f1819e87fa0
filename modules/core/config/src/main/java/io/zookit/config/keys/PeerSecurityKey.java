package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;

import io.zookit.config.keys.DeclaredKey.FlagKey;

/** The keys for TLS and SASL between the servers of an ensemble. */
public final class PeerSecurityKey {
    static final KeyGroup KEYS = new KeyGroup("Security between servers");

    public static final FlagKey QUORUM_VERIFY_MEMBERS = KEYS.flag(
            file("quorum.verifyMembers", SWITCH, true, KeyProperty.OWN, KeyProperty.RELOADABLE),
            "If the ensemble protects data, admits only servers that know its secret or are reachable at a listed address.");

    public static final FlagKey SSL_QUORUM =
            KEYS.flag(file("sslQuorum", SWITCH, false).ofPlugin(), "Uses TLS on the election and quorum ports.");
    public static final FlagKey PORT_UNIFICATION = KEYS.flag(
            file("portUnification", SWITCH, false).ofPlugin(),
            "Accepts both TLS and plaintext on the election and quorum ports, for a rolling migration.");
    public static final FlagKey SSL_QUORUM_RELOAD_CERT_FILES = KEYS.flag(
            file("sslQuorumReloadCertFiles", SWITCH, true).ofPlugin(),
            "Reloads changed quorum key stores and trust stores without a restart.");

    static {
        KEYS.keys().addAll(new TlsPortKeys("ssl.quorum.", Spelling.PREFIXED).all());
    }

    public static final DeclaredKey SSL_QUORUM_PROTOCOL = KEYS.text(
            prefixed("ssl.quorum.protocol", TEXT, "TLSv1.3,TLSv1.2").ofPlugin(),
            "The accepted TLS versions, separated by commas, if enabledProtocols is not set.");
    public static final FlagKey SSL_QUORUM_HOSTNAME_VERIFICATION = KEYS.flag(
            prefixed("ssl.quorum.hostnameVerification", SWITCH, true).ofPlugin(),
            "Requires a member's certificate to match the host in its server.N entry.");
    public static final FlagKey SSL_QUORUM_CLIENT_HOSTNAME_VERIFICATION = KEYS.flag(
            prefixed("ssl.quorum.clientHostnameVerification", SWITCH, true).ofPlugin(),
            "Also verifies the host name of members that connect to this server.");
    public static final FlagKey SSL_QUORUM_ALLOW_REVERSE_DNS_LOOKUP = KEYS.flag(
            prefixed("ssl.quorum.allowReverseDnsLookup", SWITCH, false).ofPlugin(),
            "Also accepts a certificate for a member's IP address or its reverse DNS name.");
    public static final DeclaredKey SSL_QUORUM_CLIENT_AUTH = KEYS.text(
            prefixed("ssl.quorum.clientAuth", TEXT, "need").ofPlugin(),
            "Whether a connecting member must present a certificate: need, want or none.");
    public static final FlagKey QUORUM_AUTH_ENABLE_SASL =
            KEYS.flag(file("quorum.auth.enableSasl", SWITCH, false).ofPlugin(), "Enables SASL between members.");
    public static final FlagKey QUORUM_AUTH_LEARNER_REQUIRE_SASL = KEYS.flag(
            file("quorum.auth.learnerRequireSasl", SWITCH, false).ofPlugin(),
            "Authenticates this server on outgoing connections.");
    public static final FlagKey QUORUM_AUTH_SERVER_REQUIRE_SASL = KEYS.flag(
            file("quorum.auth.serverRequireSasl", SWITCH, false).ofPlugin(),
            "Refuses incoming connections that do not authenticate.");
    public static final DeclaredKey QUORUM_AUTH_LEARNER_SASL_LOGIN_CONTEXT = KEYS.text(
            file("quorum.auth.learner.saslLoginContext", TEXT, "QuorumLearner").ofPlugin(),
            "The JAAS section for outgoing connections.");
    public static final DeclaredKey QUORUM_AUTH_SERVER_SASL_LOGIN_CONTEXT = KEYS.text(
            file("quorum.auth.server.saslLoginContext", TEXT, "QuorumServer").ofPlugin(),
            "The JAAS section for incoming connections.");
    public static final DeclaredKey QUORUM_AUTH_KERBEROS_SERVICE_PRINCIPAL = KEYS.text(
            file("quorum.auth.kerberos.servicePrincipal", TEXT, "zkquorum/localhost")
                    .ofPlugin(),
            "The Kerberos principal of the other members. _HOST is replaced by the host in the server.N entry.");

    private PeerSecurityKey() {}
}
