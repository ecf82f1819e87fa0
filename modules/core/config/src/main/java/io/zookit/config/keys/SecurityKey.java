package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.CLASS;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.PATH;
import static io.zookit.config.keys.Forms.STRICT_SWITCH;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Forms.words;
import static io.zookit.config.keys.Key.bare;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.BLOCKING;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.RELOADABLE;
import static io.zookit.config.keys.KeyProperty.SECRET;
import static io.zookit.config.keys.KeyProperty.SHARED;

import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The keys for access control, authentication, SASL and TLS for clients. */
public final class SecurityKey {
    private static final String OWN_RENEWAL = "tickets are renewed by logging in again when they are needed";

    static final KeyGroup KEYS = new KeyGroup("Security");

    public static final FlagKey SKIP_ACL = KEYS.flag(
            prefixed("skipACL", words(SwitchWords.ON_BY_YES), "no", SHARED),
            "Disables all ACL checks. With yes, every client can read, change and delete every znode.");
    public static final DeclaredKey AUTH_PROVIDER = KEYS.text(
            prefixed("authProvider.N", CLASS, "", BLOCKING),
            "An additional authentication scheme. Apache ZooKeeper's classes select the matching plugin; a custom"
                    + " class stops startup.");
    public static final FlagKey DIGEST_AUTH_ENABLED = KEYS.flag(
            prefixed("DigestAuthenticationProvider.enabled", SWITCH, true).ofPlugin(), "Enables the digest scheme.");
    public static final DeclaredKey DIGEST_AUTH_ALGORITHM = KEYS.text(
            prefixed("DigestAuthenticationProvider.digestAlg", TEXT, "SHA1", SHARED)
                    .ofPlugin(),
            "The hash algorithm of digest ids, by its Java name, such as SHA-256. Existing ids stop matching if it is"
                    + " changed.");
    public static final DeclaredKey DIGEST_AUTH_SUPER_DIGEST = KEYS.text(
            prefixed("DigestAuthenticationProvider.superDigest", TEXT, "", SECRET)
                    .ofPlugin(),
            "The digest id, user:hash, of a superuser who bypasses all ACLs.");
    public static final DeclaredKey X509_AUTH_SUPER_USER = KEYS.text(
            prefixed("X509AuthenticationProvider.superUser", TEXT, "").ofPlugin(),
            "The x509 identity of a superuser who bypasses all ACLs. It is a certificate subject in RFC 2253 form, or"
                    + " an alternative name.");
    public static final FlagKey IP_AUTH_USE_X_FORWARDED_FOR = KEYS.flag(
            prefixed("IPAuthenticationProvider.usexforwardedfor", SWITCH, false).ofPlugin(),
            "Takes the client address of the admin commands snapshot, restore and shed_connections, and of the"
                    + " history, from the header X-Forwarded-For. Enable it only behind a proxy that overwrites the"
                    + " header.");
    public static final DeclaredKey SASL_AUTH_SUPER_PASSWORD = KEYS.text(
            prefixed("SASLAuthenticationProvider.superPassword", TEXT, "", SECRET)
                    .ofPlugin(),
            "The DIGEST-MD5 password of the SASL user super, who matches every sasl ACL entry.");
    public static final DeclaredKey SUPER_USER = KEYS.text(
            prefixed("superUser", TEXT, "").ofPlugin(), "The SASL identity of a superuser who bypasses all ACLs.");
    public static final DeclaredKey OTHER_SUPER_USER =
            KEYS.text(prefixed("superUser.*", TEXT, "").ofPlugin(), "The SASL identity of an additional superuser.");
    public static final FlagKey ENFORCE_AUTH_ENABLED = KEYS.flag(
            prefixed("enforce.auth.enabled", STRICT_SWITCH, false, BLOCKING),
            "Requires clients to authenticate before any other request.");
    public static final DeclaredKey ENFORCE_AUTH_SCHEMES = KEYS.text(
            prefixed("enforce.auth.schemes", textOf("schemes, separated by commas"), "", SHARED),
            "The schemes that satisfy enforce.auth.enabled. Other clients get SessionClosedRequireSaslAuth (-124) and"
                    + " are disconnected.");
    public static final FlagKey ENFORCE_AUTH_EXEMPT_SUPERUSER = KEYS.flag(
            file("enforce.auth.exemptSuperuser", STRICT_SWITCH, false, OWN),
            "Lets a superuser satisfy enforce.auth.enabled and sessionRequireClientSASLAuth, whichever scheme it has"
                    + " authenticated with.");
    public static final FlagKey SESSION_REQUIRE_CLIENT_SASL_AUTH = KEYS.flag(
            prefixed("sessionRequireClientSASLAuth", STRICT_SWITCH, false, BLOCKING),
            "Requires clients to authenticate with SASL; equivalent to enforce.auth.enabled with the scheme sasl.");
    public static final FlagKey ALLOW_SASL_FAILED_CLIENTS = KEYS.flag(
            prefixed("allowSaslFailedClients", SWITCH, false).ofPlugin(),
            "Keeps the connection of a client whose SASL login has failed, without an identity.");
    public static final DeclaredKey LET_ANY_SASL_USER_DO_X = KEYS.text(
            prefixed("letAnySaslUserDoX", TEXT, "").ofPlugin(),
            "A sasl ACL id that matches every client that has logged in with SASL.");
    public static final DeclaredKey ENSEMBLE_AUTH_NAME = KEYS.text(
            prefixed("ensembleAuthName", TEXT, "").ofPlugin(),
            "The names of this ensemble, separated by commas. A client that authenticates with another ensemble name"
                    + " is disconnected. If none is set, any name is accepted.");
    public static final DeclaredKey SESSION_SECRET_FILE = KEYS.text(
            file("session.secretFile", PATH, "", OWN, SHARED),
            "The file with the secret for session passwords and identity tickets: at least 16 bytes, identical on all"
                    + " members. Without it, the server or the ensemble generates a secret.");
    public static final DeclaredKey SESSION_SECRET_USE = KEYS.text(
            file("session.secretUse", TEXT, "require", OWN),
            "accept returns to ZooKeeper's public session passwords, before a rollback or a change of"
                    + " session.secretFile. issue issues the passwords of that file and also accepts public"
                    + " ones, and require refuses those.");
    public static final DeclaredKey GATEWAY_TRUSTED = KEYS.text(
            file("gateway.trusted.N", textOf("ip:ADDRESS, ip:ADDRESS/BITS or x509:IDENTITY"), "", OWN, RELOADABLE),
            "A session gateway that may forward the addresses and certificates of its clients. It can claim any ip or"
                    + " x509 identity.");
    public static final DeclaredKey SASL_SERVERCONFIG =
            KEYS.text(prefixed("sasl.serverconfig", TEXT, "Server").ofPlugin(), "The JAAS section for client logins.");
    public static final DeclaredKey JAAS_LOGIN_CONFIG = KEYS.text(
            bare("java.security.auth.login.config", PATH, "").ofPlugin(),
            "The JAAS file. Setting it enables SASL for clients. The default is the JVM's login configuration.");
    public static final FlagKey KERBEROS_CANONICALIZE_HOST_NAMES = KEYS.flag(
            prefixed("kerberos.canonicalizeHostNames", SWITCH, false).ofPlugin(),
            "Uses the canonical DNS names of the members' hosts in their Kerberos principals.");
    public static final FlagKey KERBEROS_REMOVE_HOST_FROM_PRINCIPAL = KEYS.flag(
            prefixed("kerberos.removeHostFromPrincipal", SWITCH, false).ofPlugin(),
            "Removes the host from Kerberos identities, so that zk/host@REALM becomes zk@REALM.");
    public static final FlagKey KERBEROS_REMOVE_REALM_FROM_PRINCIPAL = KEYS.flag(
            prefixed("kerberos.removeRealmFromPrincipal", SWITCH, false).ofPlugin(),
            "Removes the realm from Kerberos identities, so that alice@REALM becomes alice. A principal that no"
                    + " security.auth_to_local rule matches keeps its realm.");
    public static final DeclaredKey SECURITY_AUTH_TO_LOCAL = KEYS.text(
            prefixed("security.auth_to_local", TEXT, "DEFAULT").ofPlugin(),
            "The rules that map Kerberos principals to user names, in Hadoop's syntax. DEFAULT matches the principals"
                    + " of the default realm.");
    public static final FlagKey REQUIRE_KERBEROS_CONFIG = KEYS.flag(
            prefixed("requireKerberosConfig", words(SwitchWords.ON_BY_SMALL_TRUE), false)
                    .ofPlugin(),
            "Fails startup if there is no default Kerberos realm.");
    public static final FlagKey FIPS_MODE = KEYS.flag(
            prefixed("fips-mode", SWITCH, false).ofPlugin(),
            "Refuses SASL logins with DIGEST-MD5, from clients and from other members. Unlike in ZooKeeper, it is off"
                    + " by default.");
    public static final FlagKey CLIENT_CERT_RELOAD = KEYS.flag(
            prefixed("client.certReload", SWITCH, true).ofPlugin(),
            "Reloads changed key stores and trust stores of the client port without a restart.");

    static {
        KEYS.keys().addAll(new TlsPortKeys("ssl.", Spelling.PREFIXED).all());
    }

    public static final DeclaredKey SSL_PROTOCOL = KEYS.text(
            prefixed("ssl.protocol", TEXT, "TLSv1.3,TLSv1.2").ofPlugin(),
            "The accepted TLS versions, separated by commas, if enabledProtocols is not set.");
    public static final FlagKey SSL_HOSTNAME_VERIFICATION = KEYS.flag(
            prefixed("ssl.hostnameVerification", SWITCH, true).ofPlugin(),
            "With false, disables ssl.clientHostnameVerification too.");
    public static final FlagKey SSL_CLIENT_HOSTNAME_VERIFICATION = KEYS.flag(
            prefixed("ssl.clientHostnameVerification", SWITCH, false).ofPlugin(),
            "Requires a client's certificate to match the IP address that it connects from.");
    public static final FlagKey SSL_ALLOW_REVERSE_DNS_LOOKUP = KEYS.flag(
            prefixed("ssl.allowReverseDnsLookup", SWITCH, false).ofPlugin(),
            "With ssl.clientHostnameVerification, also accepts a certificate for the reverse DNS name of the client's"
                    + " address.");
    public static final DeclaredKey SSL_CLIENT_AUTH = KEYS.text(
            prefixed("ssl.clientAuth", TEXT, "need").ofPlugin(),
            "Whether clients must present a certificate: need, want or none.");
    public static final DeclaredKey SSL_AUTH_PROVIDER = KEYS.text(
            prefixed("ssl.authProvider", TEXT, "x509").ofPlugin(),
            "The scheme that authenticates client certificates. Any value other than x509 fails startup.");
    public static final DeclaredKey SSL_PROVIDER = KEYS.text(
            prefixed("ssl.sslProvider", TEXT, "JDK").ofPlugin(),
            "The TLS implementation of the client port: JDK, or OPENSSL for the bundled BoringSSL, whose handshakes"
                    + " need less CPU time.");
    public static final DeclaredKey SSL_X509_CLIENT_CERT_ID_TYPE = KEYS.text(
            prefixed("ssl.x509.clientCertIdType", TEXT, "SDN").ofPlugin(),
            "The source of an x509 identity: SDN for the subject, or SAN for a subject alternative name. SAN falls"
                    + " back to the subject.");
    public static final NumberKey SSL_X509_CLIENT_CERT_ID_SAN_MATCH_TYPE = KEYS.number(
            prefixed("ssl.x509.clientCertIdSanMatchType", COUNT, "").ofPlugin(),
            "The type of the alternative name, from 0 to 8; 2 is a DNS name and 6 a URI.");
    public static final DeclaredKey SSL_X509_CLIENT_CERT_ID_SAN_MATCH_REGEX = KEYS.text(
            prefixed("ssl.x509.clientCertIdSanMatchRegex", TEXT, ".*").ofPlugin(),
            "A regular expression that must be found in exactly one alternative name of that type.");
    public static final DeclaredKey SSL_X509_CLIENT_CERT_ID_SAN_EXTRACT_REGEX = KEYS.text(
            prefixed("ssl.x509.clientCertIdSanExtractRegex", TEXT, ".*").ofPlugin(),
            "A regular expression that extracts the identity from the selected name.");
    public static final NumberKey SSL_X509_CLIENT_CERT_ID_SAN_EXTRACT_MATCHER_GROUP_INDEX = KEYS.number(
            prefixed("ssl.x509.clientCertIdSanExtractMatcherGroupIndex", COUNT, 0)
                    .ofPlugin(),
            "The capturing group that is the identity; 0 is the whole match.");
    public static final NumberKey KERBEROS_MIN_RE_LOGIN_TIME_MS = KEYS.number(
            prefixed("kerberos.minReLoginTimeMs", MILLIS, 60_000).ofPlugin(),
            "The minimum interval between Kerberos logins of this server.");

    // No code reads these keys.
    static {
        KEYS.add(
                prefixed("enableEagerACLCheck", SWITCH, false)
                        .ignored("the leader checks every write, with the same result"),
                "Checks ACLs on a follower before it forwards a write.");
        KEYS.add(
                prefixed("kerberos.shutdownTimeoutMs", MILLIS, 5000).ignored(OWN_RENEWAL),
                "The time to wait for the ticket renewal thread at shutdown.");
        KEYS.add(prefixed("kerberos.*", TEXT, "").ignored("no such setting exists"), "Any other Kerberos setting.");
        KEYS.add(
                prefixed("kinit", TEXT, "/usr/bin/kinit").ignored(OWN_RENEWAL),
                "The program that renews Kerberos tickets.");
    }

    private SecurityKey() {}
}
