package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.file;
import static io.zookit.config.keys.Declaration.prefixed;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;

/** The keys for TLS and SASL between the servers of an ensemble. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum PeerSecurityKey implements DeclaredKey {
    SSL_QUORUM(file("sslQuorum", SWITCH, false).ofPlugin(), "Uses TLS on the election and quorum ports."),
    PORT_UNIFICATION(
            file("portUnification", SWITCH, false).ofPlugin(),
            "Accepts both TLS and plaintext on the election and quorum ports, for a rolling migration."),
    SSL_QUORUM_RELOAD_CERT_FILES(
            file("sslQuorumReloadCertFiles", SWITCH, true).ofPlugin(),
            "Reloads changed quorum key stores and trust stores without a restart."),
    SSL_QUORUM_PROTOCOL(
            prefixed("ssl.quorum.protocol", TEXT, "TLSv1.3,TLSv1.2").ofPlugin(),
            "The accepted TLS versions, separated by commas, if enabledProtocols is not set."),
    SSL_QUORUM_HOSTNAME_VERIFICATION(
            prefixed("ssl.quorum.hostnameVerification", SWITCH, true).ofPlugin(),
            "Requires a member's certificate to match the host in its server.N entry."),
    SSL_QUORUM_CLIENT_HOSTNAME_VERIFICATION(
            prefixed("ssl.quorum.clientHostnameVerification", SWITCH, true).ofPlugin(),
            "Also verifies the host name of members that connect to this server."),
    SSL_QUORUM_ALLOW_REVERSE_DNS_LOOKUP(
            prefixed("ssl.quorum.allowReverseDnsLookup", SWITCH, false).ofPlugin(),
            "Also accepts a certificate for a member's IP address or its reverse DNS name."),
    SSL_QUORUM_CLIENT_AUTH(
            prefixed("ssl.quorum.clientAuth", TEXT, "need").ofPlugin(),
            "Whether a connecting member must present a certificate: need, want or none."),
    QUORUM_AUTH_ENABLE_SASL(file("quorum.auth.enableSasl", SWITCH, false).ofPlugin(), "Enables SASL between members."),
    QUORUM_AUTH_LEARNER_REQUIRE_SASL(
            file("quorum.auth.learnerRequireSasl", SWITCH, false).ofPlugin(),
            "Authenticates this server on outgoing connections."),
    QUORUM_AUTH_SERVER_REQUIRE_SASL(
            file("quorum.auth.serverRequireSasl", SWITCH, false).ofPlugin(),
            "Refuses incoming connections that do not authenticate."),
    QUORUM_AUTH_LEARNER_SASL_LOGIN_CONTEXT(
            file("quorum.auth.learner.saslLoginContext", TEXT, "QuorumLearner").ofPlugin(),
            "The JAAS section for outgoing connections."),
    QUORUM_AUTH_SERVER_SASL_LOGIN_CONTEXT(
            file("quorum.auth.server.saslLoginContext", TEXT, "QuorumServer").ofPlugin(),
            "The JAAS section for incoming connections."),
    QUORUM_AUTH_KERBEROS_SERVICE_PRINCIPAL(
            file("quorum.auth.kerberos.servicePrincipal", TEXT, "zkquorum/localhost")
                    .ofPlugin(),
            "The Kerberos principal of the other members. _HOST is replaced by the host in the server.N entry.");

    private final Declaration declaration;

    PeerSecurityKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
