package io.zookit.config;

import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.CLASS;
import static io.zookit.config.ValueForm.DURATION;
import static io.zookit.config.ValueForm.PATH;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;

import java.util.ArrayList;
import java.util.List;

/** The TLS keys that several ports have, each under its own prefix. */
final class TlsPortKeys {

    private TlsPortKeys() {}

    /** Returns the keys of the client, quorum and metrics ports. */
    static List<Key> stores(String prefix, Spelling spelling) {
        return under(
                prefix,
                spelling,
                prefixed(
                        "keyStore.location",
                        PATH,
                        "",
                        "The key store with this server's private key and certificate chain, or a directory with"
                                + " tls.crt and tls.key, such as a Kubernetes TLS Secret."),
                prefixed("keyStore.password", TEXT, "", "The password of the key store."),
                prefixed("keyStore.passwordPath", PATH, "", "A file that contains the password of the key store."),
                prefixed(
                        "keyStore.type",
                        TEXT,
                        "",
                        "The format of the key store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
                prefixed(
                        "trustStore.location",
                        PATH,
                        "",
                        "The trust store with the CA certificates that verify peers, or a directory with ca.crt."),
                prefixed("trustStore.password", TEXT, "", "The password of the trust store."),
                prefixed("trustStore.passwordPath", PATH, "", "A file that contains the password of the trust store."),
                prefixed(
                        "trustStore.type",
                        TEXT,
                        "",
                        "The format of the trust store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
                prefixed("enabledProtocols", TEXT, "", "The accepted TLS versions, separated by commas."),
                prefixed("ciphersuites", TEXT, "", "The accepted cipher suites, separated by commas."));
    }

    /** Returns the keys that only the client and quorum ports have. */
    static List<Key> handshakes(String prefix, Spelling spelling) {
        return under(
                prefix,
                spelling,
                prefixed(
                        "client.keyStore.location",
                        PATH,
                        "",
                        "The key store for outgoing connections, instead of keyStore."),
                prefixed("client.keyStore.password", TEXT, "", "The password of that key store."),
                prefixed(
                        "client.keyStore.passwordPath",
                        PATH,
                        "",
                        "A file that contains the password of that key store."),
                prefixed("client.keyStore.type", TEXT, "", "The format of that key store. By default it is detected."),
                prefixed(
                        "server.trustStore.location",
                        PATH,
                        "",
                        "The trust store for incoming connections, instead of trustStore."),
                prefixed("server.trustStore.password", TEXT, "", "The password of that trust store."),
                prefixed(
                        "server.trustStore.passwordPath",
                        PATH,
                        "",
                        "A file that contains the password of that trust store."),
                prefixed(
                        "server.trustStore.type",
                        TEXT,
                        "",
                        "The format of that trust store. By default it is detected."),
                prefixed(
                        "context.supplier.class",
                        CLASS,
                        "",
                        "A java.util.function.Supplier of an SSLContext, on the server's class path, that is used"
                                + " instead of the stores."),
                prefixed(
                        "crl",
                        SWITCH,
                        false,
                        "Checks certificates against revocation lists (CRLs). The default is true if the system property"
                                + " com.sun.net.ssl.checkRevocation is."),
                prefixed("ocsp", SWITCH, false, "Checks certificates with OCSP."),
                prefixed(
                        "handshakeDetectionTimeoutMillis",
                        DURATION,
                        5000,
                        "The time to wait for the first bytes of a new connection on a port that accepts TLS."));
    }

    private static List<Key> under(String prefix, Spelling spelling, Key... templates) {
        List<Key> keys = new ArrayList<>();
        for (Key key : templates) {
            keys.add(new Key(
                    prefix + key.name(), key.form(), key.defaultValue(), key.meaning(), spelling, Effect.PLUGIN, ""));
        }
        return keys;
    }
}
