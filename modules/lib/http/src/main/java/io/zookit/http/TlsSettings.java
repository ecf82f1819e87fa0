package io.zookit.http;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.tls.HandshakeFailure;
import io.zookit.tls.ServerTls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * The TLS settings of an admin or metrics port. ZooKeeper's configuration has separate settings for each such port, and
 * controls client certificates with two boolean settings.
 *
 * <p>Each setting has a name within its plugin, such as {@code ssl.keyStore.location}. Some also have an alias, which is a key
 * that ZooKeeper defines: with the prefix {@code ssl.quorum.}, that of the example is {@code ssl.quorum.keyStore.location}.
 *
 * @param prefix the prefix of the aliases for stores, protocols and cipher suites, such as {@code ssl.quorum.}
 * @param need the setting that makes a client certificate mandatory
 * @param want the setting that makes the server request a client certificate
 */
public record TlsSettings(String prefix, Setting need, Setting want) {
    private static final String QUORUM = "ssl.quorum.";
    private static final String CLIENT_AUTH = "ssl.clientAuth";

    /** As in ZooKeeper, an HTTP port has only one trust store. */
    private static final String SEPARATE_STORE = "ssl.server.trustStore.";
    /**
     * The starts of the names that have an alias. An alias may configure other ports too, as {@code ssl.quorum.ciphersuites}
     * does. The other settings, such as {@code ssl.crl}, can be set only for this port.
     */
    private static final List<String> ALIASED =
            List.of("ssl.keyStore.", "ssl.trustStore.", "ssl.enabledProtocols", "ssl.ciphersuites");

    /** Returns the TLS settings that the plugin declares in addition to its own. */
    public List<Setting> declared() {
        Stream<Setting> common = ServerTls.settings(prefix).stream()
                .filter(setting ->
                        !setting.name().equals(CLIENT_AUTH) && !setting.name().startsWith(SEPARATE_STORE))
                .map(this::ofPort);
        return Stream.concat(Stream.of(need, want), common).toList();
    }

    /**
     * Gives a setting a key of its own unless ZooKeeper has one for this port alone. Otherwise the admin port could not
     * trust a CA without admitting its certificates to the ensemble.
     */
    private Setting ofPort(Setting setting) {
        boolean aliased = ALIASED.stream().anyMatch(setting.name()::startsWith);
        if (aliased && !prefix.equals(QUORUM)) {
            return setting;
        }
        String description = Setting.standard(setting.name(), setting.name()).description();
        return new Setting(setting.name(), null, description, aliased ? setting.aliases() : List.of());
    }

    /**
     * Reads the settings and loads the key and trust stores.
     *
     * @throws SettingException if they are invalid; the message names the setting and the problem
     */
    ServerTls open(Settings settings, ServerClock clock) {
        return ServerTls.open(new Translated(settings), clock, prefix);
    }

    /** Describes a handshake failure, as a clause for a log message. */
    String reason(SSLException failure) {
        return translated(HandshakeFailure.reason(failure, "the client", prefix));
    }

    /**
     * Rewrites a message about TLS settings to use the keys of this port. For example, {@code ssl.quorum.clientAuth=want} becomes
     * {@code admin.needClientAuth=false}.
     */
    private String translated(String text) {
        String notRequired = need.aliases().get(0) + "=false";
        return text.replace(prefix + "clientAuth=want", notRequired).replace(prefix + "clientAuth=none", notRequired);
    }

    /** Adapts the settings to the names that {@link ServerTls} expects. */
    private final class Translated implements Settings {
        private final Settings settings;

        Translated(Settings settings) {
            this.settings = settings;
        }

        @Override
        public Optional<String> text(String name) {
            if (name.startsWith(SEPARATE_STORE)) {
                return Optional.empty();
            }
            return name.equals(CLIENT_AUTH) ? Optional.of(clientAuth()) : settings.text(name);
        }

        private String clientAuth() {
            if (settings.flag(need.name())) {
                return "need";
            }
            return settings.flag(want.name()) ? "want" : "none";
        }

        @Override
        public long number(String name, long min, long max) {
            return settings.number(name, min, max);
        }

        @Override
        public boolean flag(String name) {
            return settings.flag(name);
        }

        @Override
        public SettingException invalid(String name, String expected) {
            return settings.invalid(name.equals(CLIENT_AUTH) ? need.name() : name, translated(expected));
        }
    }
}
