package io.zookit.config;

import static io.zookit.config.Key.bare;
import static io.zookit.config.Key.file;
import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.CLASS;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.PATH;
import static io.zookit.config.ValueForm.STRICT_SWITCH;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;
import static io.zookit.config.ValueForm.text;
import static io.zookit.config.ValueForm.words;

import java.util.List;

/** The keys for access control, authentication, SASL and TLS for clients. */
final class SecurityKeys {
    private static final String OWN_RENEWAL = "tickets are renewed by logging in again when they are needed";

    private static final List<Key> AUTHENTICATION = List.of(
            prefixed(
                    "skipACL",
                    words(SwitchWords.ON_BY_YES),
                    "no",
                    "Disables all ACL checks. With yes, every client can read, change and delete every znode."),
            prefixed(
                    "authProvider.N",
                    CLASS,
                    "",
                    "An additional authentication scheme. Apache ZooKeeper's classes select the matching plugin; a custom class stops startup."),
            prefixed("DigestAuthenticationProvider.enabled", SWITCH, true, "Enables the digest scheme.")
                    .ofPlugin(),
            prefixed(
                            "DigestAuthenticationProvider.digestAlg",
                            TEXT,
                            "SHA1",
                            "The hash algorithm of digest ids, by its Java name, such as SHA-256. Existing ids stop"
                                    + " matching if it is changed.")
                    .ofPlugin(),
            prefixed(
                            "DigestAuthenticationProvider.superDigest",
                            TEXT,
                            "",
                            "The digest id, user:hash, of a superuser who bypasses all ACLs.")
                    .ofPlugin(),
            prefixed(
                            "X509AuthenticationProvider.superUser",
                            TEXT,
                            "",
                            "The x509 identity of a superuser who bypasses all ACLs. It is a certificate subject in"
                                    + " RFC 2253 form, or an alternative name.")
                    .ofPlugin(),
            prefixed(
                            "IPAuthenticationProvider.usexforwardedfor",
                            SWITCH,
                            false,
                            "Takes the client address of the admin commands snapshot, restore and shed_connections,"
                                    + " and of the history, from the header X-Forwarded-For. Enable it only behind a proxy that"
                                    + " overwrites the header.")
                    .ofPlugin(),
            prefixed(
                            "SASLAuthenticationProvider.superPassword",
                            TEXT,
                            "",
                            "The DIGEST-MD5 password of the SASL user super, who matches every sasl ACL entry.")
                    .ofPlugin(),
            prefixed("superUser", TEXT, "", "The SASL identity of a superuser who bypasses all ACLs.")
                    .ofPlugin(),
            prefixed("superUser.*", TEXT, "", "The SASL identity of an additional superuser.")
                    .ofPlugin(),
            prefixed(
                    "enforce.auth.enabled",
                    STRICT_SWITCH,
                    false,
                    "Requires clients to authenticate before any other request."),
            prefixed(
                    "enforce.auth.schemes",
                    text("schemes, separated by commas"),
                    "",
                    "The schemes that satisfy enforce.auth.enabled. Other clients get"
                            + " SessionClosedRequireSaslAuth (-124) and are disconnected."),
            file(
                    "enforce.auth.exemptSuperuser",
                    STRICT_SWITCH,
                    false,
                    "Lets a superuser satisfy enforce.auth.enabled and sessionRequireClientSASLAuth, whichever"
                            + " scheme it has authenticated with."),
            prefixed(
                    "sessionRequireClientSASLAuth",
                    STRICT_SWITCH,
                    false,
                    "Requires clients to authenticate with SASL; equivalent to enforce.auth.enabled with the"
                            + " scheme sasl."),
            prefixed(
                            "allowSaslFailedClients",
                            SWITCH,
                            false,
                            "Keeps the connection of a client whose SASL login has failed, without an identity.")
                    .ofPlugin(),
            prefixed(
                            "letAnySaslUserDoX",
                            TEXT,
                            "",
                            "A sasl ACL id that matches every client that has logged in with SASL.")
                    .ofPlugin(),
            prefixed(
                            "ensembleAuthName",
                            TEXT,
                            "",
                            "The names of this ensemble, separated by commas. A client that authenticates with"
                                    + " another ensemble name is disconnected. If none is set, any name is accepted.")
                    .ofPlugin(),
            prefixed("enableEagerACLCheck", SWITCH, false, "Checks ACLs on a follower before it forwards a write.")
                    .without("the leader checks every write, with the same result"),
            file(
                    "session.secretFile",
                    PATH,
                    "",
                    "The file with the secret for session passwords and identity tickets: at least 16 bytes, identical on all"
                            + " members. Without it, an ensemble uses ZooKeeper's passwords, which can be computed"
                            + " from session ids."),
            file(
                    "session.secretUse",
                    TEXT,
                    "require",
                    "The stage of a rolling migration to session.secretFile. accept (or take) issues old passwords and"
                            + " accepts both kinds, issue (or make) issues new ones and accepts both, and require accepts only new ones."),
            file(
                    "gateway.trusted.N",
                    text("ip:ADDRESS, ip:ADDRESS/BITS or x509:IDENTITY"),
                    "",
                    "A session gateway that may forward the addresses and certificates of its clients. It can"
                            + " claim any ip or x509 identity."),
            prefixed("sasl.serverconfig", TEXT, "Server", "The JAAS section for client logins.")
                    .ofPlugin(),
            bare(
                            "java.security.auth.login.config",
                            PATH,
                            "",
                            "The JAAS file. Setting it enables SASL for clients. The default is the JVM's login"
                                    + " configuration.")
                    .ofPlugin(),
            prefixed(
                            "kerberos.canonicalizeHostNames",
                            SWITCH,
                            false,
                            "Uses the canonical DNS names of the members' hosts in their Kerberos principals.")
                    .ofPlugin(),
            prefixed(
                            "kerberos.removeHostFromPrincipal",
                            SWITCH,
                            false,
                            "Removes the host from Kerberos identities, so that zk/host@REALM becomes zk@REALM.")
                    .ofPlugin(),
            prefixed(
                            "kerberos.removeRealmFromPrincipal",
                            SWITCH,
                            false,
                            "Removes the realm from Kerberos identities, so that alice@REALM becomes alice. A"
                                    + " principal that no security.auth_to_local rule matches keeps its realm.")
                    .ofPlugin(),
            prefixed(
                            "kerberos.shutdownTimeoutMs",
                            MILLIS,
                            5000,
                            "The time to wait for the ticket renewal thread at shutdown.")
                    .without(OWN_RENEWAL),
            prefixed("kerberos.*", TEXT, "", "Any other Kerberos setting.").without("no such setting exists"),
            prefixed(
                            "security.auth_to_local",
                            TEXT,
                            "DEFAULT",
                            "The rules that map Kerberos principals to user names, in Hadoop's syntax. DEFAULT"
                                    + " matches the principals of the default realm.")
                    .ofPlugin(),
            prefixed(
                            "requireKerberosConfig",
                            words(SwitchWords.ON_BY_SMALL_TRUE),
                            false,
                            "Fails startup if there is no default Kerberos realm.")
                    .ofPlugin(),
            prefixed("kinit", TEXT, "/usr/bin/kinit", "The program that renews Kerberos tickets.")
                    .without(OWN_RENEWAL),
            prefixed(
                            "fips-mode",
                            SWITCH,
                            false,
                            "Refuses SASL logins with DIGEST-MD5, from clients and from other members. Unlike in"
                                    + " ZooKeeper, it is off by default.")
                    .ofPlugin(),
            prefixed(
                            "client.certReload",
                            SWITCH,
                            true,
                            "Reloads changed key stores and trust stores of the client port without a restart.")
                    .ofPlugin());

    private static final List<Key> TLS = List.of(
            tls(
                    "protocol",
                    TEXT,
                    "TLSv1.3,TLSv1.2",
                    "The accepted TLS versions, separated by commas, if enabledProtocols is not set."),
            tls("hostnameVerification", SWITCH, true, "With false, disables ssl.clientHostnameVerification too."),
            tls(
                    "clientHostnameVerification",
                    SWITCH,
                    false,
                    "Requires a client's certificate to match the IP address that it connects from."),
            tls(
                    "allowReverseDnsLookup",
                    SWITCH,
                    false,
                    "With ssl.clientHostnameVerification, also accepts a certificate for the reverse DNS name of the client's address."),
            tls("clientAuth", TEXT, "need", "Whether clients must present a certificate: need, want or none."),
            tls(
                    "authProvider",
                    TEXT,
                    "x509",
                    "The scheme that authenticates client certificates. Any value other than x509 fails startup."),
            tls(
                    "sslProvider",
                    TEXT,
                    "JDK",
                    "The TLS implementation of the client port: JDK, or OPENSSL for the bundled BoringSSL, whose handshakes need less CPU time."),
            certificate(
                    "clientCertIdType",
                    TEXT,
                    "SDN",
                    "The source of an x509 identity: SDN for the subject, or SAN for a subject alternative"
                            + " name. SAN falls back to the subject."),
            certificate(
                    "clientCertIdSanMatchType",
                    COUNT,
                    "",
                    "The type of the alternative name, from 0 to 8; 2 is a DNS name and 6 a URI."),
            certificate(
                    "clientCertIdSanMatchRegex",
                    TEXT,
                    ".*",
                    "A regular expression that must be found in exactly one alternative name of that type."),
            certificate(
                    "clientCertIdSanExtractRegex",
                    TEXT,
                    ".*",
                    "A regular expression that extracts the identity from the selected name."),
            certificate(
                    "clientCertIdSanExtractMatcherGroupIndex",
                    COUNT,
                    0,
                    "The capturing group that is the identity; 0 is the whole match."),
            prefixed(
                            "kerberos.minReLoginTimeMs",
                            MILLIS,
                            60_000,
                            "The minimum interval between Kerberos logins of this server.")
                    .ofPlugin());

    static final List<Key> KEYS = Key.concat(
            AUTHENTICATION,
            TlsPortKeys.stores("ssl.", Spelling.PREFIXED),
            TlsPortKeys.handshakes("ssl.", Spelling.PREFIXED),
            TLS);

    private SecurityKeys() {}

    private static Key certificate(String name, ValueForm form, Object defaultValue, String meaning) {
        return prefixed("ssl.x509." + name, form, defaultValue, meaning).ofPlugin();
    }

    private static Key tls(String name, ValueForm form, Object defaultValue, String meaning) {
        return prefixed("ssl." + name, form, defaultValue, meaning).ofPlugin();
    }
}
