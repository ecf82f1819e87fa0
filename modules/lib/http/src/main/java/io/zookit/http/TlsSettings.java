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
 * @param prefix the prefix of the standard ZooKeeper settings for stores, protocols and cipher suites, such as
 *     {@code ssl.quorum.}
 * @param need the setting that makes a client certificate mandatory
 * @param want the setting that makes the server request a client certificate
 */
public record TlsSettings(String prefix, Setting need, Setting want) {
    private static final String CLIENT_AUTH = "ssl.clientAuth";

    /** As in ZooKeeper, an HTTP port has only one trust store. */
    private static final String SEPARATE_STORE = "ssl.server.trustStore.";
    /**
     * The prefixes of the settings that have an alias in ZooKeeper's standard configuration. Other ports share those
     * aliases. All other TLS settings have no such alias and apply only to this port.
     */
    private static final List<String> STANDARD =
            List.of("ssl.keyStore.", "ssl.trustStore.", "ssl.enabledProtocols", "ssl.ciphersuites");

    /** Returns the TLS settings that the plugin declares in addition to its own. */
    public List<Setting> declared() {
        Stream<Setting> shared = ServerTls.settings(prefix).stream()
                .filter(setting ->
                        !setting.name().equals(CLIENT_AUTH) && !setting.name().startsWith(SEPARATE_STORE))
                .map(setting -> STANDARD.stream().anyMatch(setting.name()::startsWith)
                        ? setting
                        : withoutAlias(setting.name()));
        return Stream.concat(Stream.of(need, want), shared).toList();
    }

    /** Declares a setting with the default and description of the client port's key, which does not set it. */
    private static Setting withoutAlias(String name) {
        Setting standard = Setting.standard(name, name);
        return new Setting(name, standard.defaultValue(), standard.description());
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

    /** Rewrites a message about TLS settings to use the setting names of this port. */
    private String translated(String text) {
        String without = need.aliases().get(0) + "=false";
        return text.replace(prefix + "clientAuth=want", without).replace(prefix + "clientAuth=none", without);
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
