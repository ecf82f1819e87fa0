package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tls.SelfCheck.Fault;
import io.zookit.tls.SelfCheck.NameCheck;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which faults keep the client port from loading a renewed certificate. In general, a server cannot tell which CAs and host names its
 * clients expect. If the port uses the stores of quorum TLS, however, it keeps the old certificate for the same reasons as the quorum ports.
 */
public final class SharedStores {
    private static final String ENABLED = "sslQuorum";
    private static final String KEYS = "ssl.quorum.keyStore.location";
    private static final String AUTHORITIES = "ssl.quorum.trustStore.location";
    private static final String CLIENT_KEYS = "ssl.quorum.client.keyStore.location";
    private static final String CLIENT_AUTH = "ssl.quorum.clientAuth";
    private static final String NAMES = "ssl.quorum.hostnameVerification";

    /** For a port with its own stores. */
    static final SharedStores NONE = new SharedStores(Set.of(Fault.INVALID), NameCheck.NONE);

    private final Set<Fault> refused;
    private final NameCheck names;

    private SharedStores(Set<Fault> refused, NameCheck names) {
        this.refused = refused;
        this.names = names;
    }

    /** Returns the settings of quorum TLS that the client port reads. */
    public static List<Setting> settings() {
        return Stream.of(ENABLED, KEYS, AUTHORITIES, CLIENT_KEYS, CLIENT_AUTH, NAMES)
                .map(key -> Setting.standard(key, key))
                .toList();
    }

    static SharedStores read(Settings settings, List<String> ownHosts) {
        Set<Fault> refused = EnumSet.of(Fault.INVALID, Fault.WRONG_NAME);
        if (!settings.flag(ENABLED) || !settings.text(KEYS).equals(settings.text(Direction.KEYS + ".location"))) {
            return NONE;
        }
        if (settings.text(CLIENT_KEYS).orElse("").isBlank()
                && !settings.text(CLIENT_AUTH).orElse("").strip().equalsIgnoreCase("none")) {
            refused.add(Fault.INVALID_FOR_QUORUM);
        }
        if (settings.text(AUTHORITIES).equals(settings.text(Direction.AUTHORITIES + ".location"))
                && !Direction.INCOMING.hasOwnStore(settings, TlsKeys.PREFIX)) {
            refused.add(Fault.UNTRUSTED);
        }
        return new SharedStores(
                refused, settings.flag(NAMES) && !ownHosts.isEmpty() ? NameCheck.anyOf(ownHosts) : NameCheck.NONE);
    }

    Set<Fault> refused() {
        return refused;
    }

    SelfCheck selfCheck(TlsRules rules) {
        return new SelfCheck(rules, refused.contains(Fault.INVALID_FOR_QUORUM), Revocation.NONE, names);
    }
}
