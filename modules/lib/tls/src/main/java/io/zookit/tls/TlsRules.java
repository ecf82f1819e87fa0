package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS parameters of a port or client, other than key material.
 *
 * @param protocols the enabled protocol versions
 * @param cipherSuites the enabled cipher suites, in order of preference
 * @param clientAuth the client certificate policy
 * @param clientNames whether the peer's certificate must match its host
 */
record TlsRules(List<String> protocols, List<String> cipherSuites, ClientAuth clientAuth, boolean clientNames) {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRules.class);

    static final String CLIENT_AUTH = "ssl.clientAuth";
    private static final String PROTOCOL = "ssl.protocol";
    private static final String PROTOCOLS = "ssl.enabledProtocols";
    private static final String CIPHER_SUITES = "ssl.ciphersuites";
    static final String NAMES = "ssl.hostnameVerification";
    static final String CLIENT_NAMES = "ssl.clientHostnameVerification";

    private static final String NEWEST = "TLSv1.3";
    /**
     * The default protocols of a client. ZooKeeper before 3.9 enables only TLS 1.2.
     */
    private static final String EITHER = "TLSv1.3,TLSv1.2";
    /**
     * A substring that occurs only in the names of cipher suites for TLS 1.2 and earlier. It follows the key exchange
     * algorithm, which the names of TLS 1.3 suites omit.
     */
    private static final String BEFORE_NEWEST = "_WITH_";

    /** The default suites of Apache ZooKeeper 3.9, in the same order. */
    private static final List<String> DEFAULT_SUITES = List.of(
            "TLS_AES_256_GCM_SHA384",
            "TLS_AES_128_GCM_SHA256",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");

    static List<Setting> declared(String prefix) {
        return TlsKeys.settings(prefix, PROTOCOL, PROTOCOLS, CIPHER_SUITES, CLIENT_AUTH, NAMES, CLIENT_NAMES);
    }

    /** Returns the settings for a client, which verifies only the server's certificate. */
    static List<Setting> declaredForClients(String prefix) {
        return List.of(
                TlsKeys.setting(prefix, PROTOCOL).withDefault(EITHER),
                TlsKeys.setting(prefix, PROTOCOLS),
                TlsKeys.setting(prefix, CIPHER_SUITES),
                TlsKeys.setting(prefix, NAMES).withDefault("true"));
    }

    /**
     * Reads the settings of a server.
     *
     * @param prefix the prefix of the equivalent ZooKeeper settings
     */
    static TlsRules read(Settings settings, String prefix) {
        SSLEngine runtime = newEngine();
        List<String> protocols = protocols(settings, runtime);
        ClientAuth clientAuth = ClientAuth.of(settings.text(CLIENT_AUTH)
                        .filter(word -> !word.isBlank())
                        .orElse("need"))
                .orElseThrow(() -> settings.invalid(CLIENT_AUTH, "expected need, want or none"));
        return new TlsRules(
                protocols,
                suites(settings, prefix, protocols, runtime),
                clientAuth,
                settings.flag(NAMES) && settings.flag(CLIENT_NAMES));
    }

    /** Reads the settings of a client, as declared by {@link #declaredForClients}. */
    static TlsRules ofClient(Settings settings, String prefix) {
        SSLEngine runtime = newEngine();
        List<String> protocols = protocols(settings, runtime);
        return new TlsRules(
                protocols, suites(settings, prefix, protocols, runtime), ClientAuth.NONE, settings.flag(NAMES));
    }

    /** Returns an engine without keys, which shows the protocols and cipher suites of this Java runtime. */
    private static SSLEngine newEngine() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            // The empty array keeps the JDK from loading its default trust store.
            context.init(null, new TrustManager[0], null);
            return context.createSSLEngine();
        } catch (NoSuchAlgorithmException | KeyManagementException impossible) {
            throw new IllegalStateException("this Java runtime has no TLS", impossible);
        }
    }

    private static List<String> protocols(Settings settings, SSLEngine runtime) {
        String setting = words(settings, PROTOCOLS).isEmpty() ? PROTOCOL : PROTOCOLS;
        List<String> known = List.of(runtime.getSupportedProtocols());
        List<String> protocols = new ArrayList<>();
        for (String word : words(settings, setting)) {
            // ZooKeeper passes ssl.protocol to SSLContext, where these names select all current versions.
            if (setting.equals(PROTOCOL) && (word.equalsIgnoreCase("TLS") || word.equalsIgnoreCase("SSL"))) {
                protocols.addAll(List.of(NEWEST, "TLSv1.2"));
            } else {
                protocols.add(known.stream()
                        .filter(word::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> settings.invalid(setting, "expected any of " + String.join(", ", known))));
            }
        }
        return List.copyOf(protocols);
    }

    private static List<String> suites(Settings settings, String prefix, List<String> protocols, SSLEngine runtime) {
        Set<String> supported = Set.of(runtime.getSupportedCipherSuites());
        List<String> configured = words(settings, CIPHER_SUITES);
        if (configured.isEmpty()) {
            return DEFAULT_SUITES.stream().filter(supported::contains).toList();
        }
        List<String> unknown =
                configured.stream().filter(suite -> !isKnown(suite, runtime)).toList();
        if (!unknown.isEmpty()) {
            throw settings.invalid(CIPHER_SUITES, "this Java runtime does not support " + String.join(", ", unknown));
        }
        List<String> usable = configured.stream().filter(supported::contains).toList();
        List<String> disabled =
                configured.stream().filter(suite -> !supported.contains(suite)).toList();
        String cause = "this Java runtime disables " + String.join(", ", disabled) + " (jdk.tls.disabledAlgorithms)";
        boolean some = usable.stream()
                .anyMatch(suite -> protocols.stream()
                        .anyMatch(protocol -> protocol.equals(NEWEST) != suite.contains(BEFORE_NEWEST)));
        if (!some) {
            throw settings.invalid(
                    CIPHER_SUITES,
                    (disabled.isEmpty() ? "none of the" : cause + ", and none of the other")
                            + " cipher suites works with " + String.join(", ", protocols)
                            + ", so no client could connect. Add a matching cipher suite, or change " + prefix
                            + "enabledProtocols");
        }
        if (!disabled.isEmpty()) {
            LOG.warn(
                    "Using only part of {}ciphersuites: {}. Peers need one of {}",
                    prefix,
                    cause,
                    String.join(", ", usable));
        }
        return usable;
    }

    /** Distinguishes a disabled cipher suite from a mistyped name. Java lists neither as supported, but rejects only the latter. */
    private static boolean isKnown(String suite, SSLEngine runtime) {
        try {
            runtime.setEnabledCipherSuites(new String[] {suite});
            return true;
        } catch (IllegalArgumentException unknown) {
            return false;
        }
    }

    private static List<String> words(Settings settings, String name) {
        Optional<String> list = settings.text(name);
        return Arrays.stream(list.orElse("").split(",", -1))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * Returns whether BoringSSL can enforce these rules. It cannot disable the cipher suites of TLS 1.3, and ignores the JVM's security policy.
     *
     * @param permitted the protocols that this policy enables
     */
    boolean isPortable(List<String> permitted) {
        return !clientNames
                && cipherSuites.equals(DEFAULT_SUITES)
                && List.of(NEWEST, "TLSv1.2").containsAll(protocols)
                && permitted.containsAll(protocols);
    }

    /** Returns a copy without hostname verification, for callers that verify host names themselves. */
    TlsRules withoutNames() {
        return new TlsRules(protocols, cipherSuites, clientAuth, false);
    }

    /** Applies these rules to the parameters of an engine or socket. */
    void applyTo(SSLParameters parameters) {
        parameters.setProtocols(protocols.toArray(new String[0]));
        parameters.setCipherSuites(cipherSuites.toArray(new String[0]));
        clientAuth.applyTo(parameters);
        if (clientNames) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
    }
}
