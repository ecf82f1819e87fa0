package io.zookit.kernel.loading;

import io.zookit.spi.PluginKind;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.IdentityGrantProvider;
import io.zookit.spi.authorization.AuthorizerProvider;
import io.zookit.spi.consensus.ConsensusProvider;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.spi.session.SessionExpiryProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.transport.TransportProvider;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The provider interfaces and the plugin kind of each. This is the only list of the server's extension points. */
public enum ProviderKinds {
    TRANSPORT(TransportProvider.class, PluginKind.TRANSPORT),
    CONSENSUS(ConsensusProvider.class, PluginKind.CONSENSUS),
    STORAGE(StorageProvider.class, PluginKind.STORAGE),
    SESSION(SessionExpiryProvider.class, PluginKind.SESSION),
    AUTH_SCHEME(AuthSchemeProvider.class, PluginKind.AUTH),
    IDENTITY_GRANT(IdentityGrantProvider.class, PluginKind.AUTH),
    AUTHORIZATION(AuthorizerProvider.class, PluginKind.AUTHORIZATION),
    METRICS(MetricsExporterProvider.class, PluginKind.METRICS),
    MANAGEMENT(ManagementProvider.class, PluginKind.MANAGEMENT),
    PROTOCOL(ProtocolExtensionProvider.class, PluginKind.PROTOCOL);

    private final Class<? extends PluginProvider<?>> service;
    private final PluginKind kind;

    ProviderKinds(Class<? extends PluginProvider<?>> service, PluginKind kind) {
        this.service = service;
        this.kind = kind;
    }

    Class<? extends PluginProvider<?>> service() {
        return service;
    }

    public PluginKind kind() {
        return kind;
    }

    /** Returns the constant for a service name in a module descriptor, or empty if it is not a provider interface. */
    static Optional<ProviderKinds> ofService(String serviceName) {
        for (ProviderKinds each : values()) {
            if (each.service.getName().equals(serviceName)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Returns the constant for the interface that a provider implements. */
    static Optional<ProviderKinds> ofProvider(PluginProvider<?> provider) {
        return Arrays.stream(values())
                .filter(each -> each.service.isInstance(provider))
                .findFirst();
    }

    /** Returns the name of the provider interface for a kind, or of the first one if the kind has several. */
    static String serviceOf(PluginKind kind) {
        return Arrays.stream(values())
                .filter(each -> each.kind == kind)
                .findFirst()
                .orElseThrow()
                .service
                .getName();
    }

    /** Returns the kind with the given name, such as the first part of {@code storage-mapdb}. Ignores case. */
    public static Optional<PluginKind> kindOf(String word) {
        for (PluginKind kind : PluginKind.values()) {
            if (kind.word().equals(word.toLowerCase(Locale.ROOT))) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
