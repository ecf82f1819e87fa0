package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.CLASS;
import static io.zookit.config.keys.Forms.DURATION;
import static io.zookit.config.keys.Forms.PATH;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.KeyProperty.SECRET;

import java.util.List;
import java.util.stream.Stream;

/** The TLS keys that several ports have, each under its own prefix. */
record TlsPortKeys(String prefix, Spelling spelling) {
    /** Returns the keys of the client, quorum and metrics ports. */
    List<Key> stores() {
        return List.of(
                key(
                        "keyStore.location",
                        PATH,
                        "",
                        "The key store with this server's private key and certificate chain, or a directory with"
                                + " tls.crt and tls.key, such as a Kubernetes TLS Secret."),
                key("keyStore.password", TEXT, "", "The password of the key store.", SECRET),
                key("keyStore.passwordPath", PATH, "", "A file that contains the password of the key store."),
                key(
                        "keyStore.type",
                        TEXT,
                        "",
                        "The format of the key store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
                key(
                        "trustStore.location",
                        PATH,
                        "",
                        "The trust store with the CA certificates that verify peers, or a directory with ca.crt."),
                key("trustStore.password", TEXT, "", "The password of the trust store.", SECRET),
                key("trustStore.passwordPath", PATH, "", "A file that contains the password of the trust store."),
                key(
                        "trustStore.type",
                        TEXT,
                        "",
                        "The format of the trust store: PEM, JKS, PKCS12 or BCFKS. By default it is detected."),
                key("enabledProtocols", TEXT, "", "The accepted TLS versions, separated by commas."),
                key("ciphersuites", TEXT, "", "The accepted cipher suites, separated by commas."));
    }

    /** Returns all keys of the client port or of the quorum ports. */
    List<Key> all() {
        return Stream.concat(stores().stream(), handshakes().stream()).toList();
    }

    private List<Key> handshakes() {
        return List.of(
                key(
                        "client.keyStore.location",
                        PATH,
                        "",
                        "The key store for outgoing connections, instead of keyStore."),
                key("client.keyStore.password", TEXT, "", "The password of that key store.", SECRET),
                key("client.keyStore.passwordPath", PATH, "", "A file that contains the password of that key store."),
                key("client.keyStore.type", TEXT, "", "The format of that key store. By default it is detected."),
                key(
                        "server.trustStore.location",
                        PATH,
                        "",
                        "The trust store for incoming connections, instead of trustStore."),
                key("server.trustStore.password", TEXT, "", "The password of that trust store.", SECRET),
                key(
                        "server.trustStore.passwordPath",
                        PATH,
                        "",
                        "A file that contains the password of that trust store."),
                key("server.trustStore.type", TEXT, "", "The format of that trust store. By default it is detected."),
                key(
                        "context.supplier.class",
                        CLASS,
                        "",
                        "A java.util.function.Supplier of an SSLContext, on the server's class path, that is used"
                                + " instead of the stores."),
                key(
                        "crl",
                        SWITCH,
                        false,
                        "Checks certificates against revocation lists (CRLs). The default is true if the system property"
                                + " com.sun.net.ssl.checkRevocation is."),
                key("ocsp", SWITCH, false, "Checks certificates with OCSP."),
                key(
                        "handshakeDetectionTimeoutMillis",
                        DURATION,
                        5000,
                        "The time to wait for the first bytes of a new connection on a port that accepts TLS."));
    }

    private Key key(String name, ValueForm form, Object defaultValue, String meaning, KeyProperty... properties) {
        return Key.of(spelling, prefix + name, form, defaultValue, properties)
                .ofPlugin()
                .describedAs(meaning);
    }
}
