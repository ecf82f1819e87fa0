package io.zookit.client;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options with which the command-line tools name their certificate files. Each sets a client property, and enables TLS. */
public enum TlsOption {
    /** The client's certificate. */
    CERT("zookeeper.ssl.keyStore.location"),
    /** The private key of that certificate. */
    KEY("zookeeper.ssl.keyStore.keyLocation"),
    /** The trusted authorities. */
    CACERT("zookeeper.ssl.trustStore.location");

    private final String property;

    TlsOption(String property) {
        this.property = property;
    }

    /** Returns the name of the option, such as {@code --cert}. */
    public String option() {
        return "--" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the environment variable that holds its default, such as {@code ZK_CERT}. */
    public String variable() {
        return "ZK_" + name();
    }

    /**
     * Returns client properties with the given files.
     *
     * @param files returns the file of an option; {@code null} or empty if there is none
     */
    public static Map<String, String> apply(
            Map<String, String> properties, Function<TlsOption, @Nullable String> files) {
        Map<String, String> applied = new HashMap<>(properties);
        for (TlsOption each : values()) {
            String file = files.apply(each);
            if (file != null && !file.isEmpty()) {
                applied.put(each.property, file);
                if (each == CERT) {
                    // This store would take precedence.
                    applied.remove("zookeeper.ssl.client.keyStore.location");
                }
                applied.put("zookeeper.client.secure", "true");
            }
        }
        return applied;
    }
}
