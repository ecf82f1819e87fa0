package io.zookit.tls;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The side of a TLS connection. Each side may replace one of the two common stores with its own, as in ZooKeeper 3.10. */
enum Direction {
    INCOMING("ssl.server.trustStore"),
    OUTGOING("ssl.client.keyStore");

    static final String KEYS = "ssl.keyStore";
    static final String AUTHORITIES = "ssl.trustStore";

    private final String ownStore;

    Direction(String ownStore) {
        this.ownStore = ownStore;
    }

    /** Returns the settings of all stores that this side may use. */
    List<Setting> declared(String prefix) {
        return Stream.of(KEYS, AUTHORITIES, ownStore)
                .flatMap(store -> StoreSettings.declared(store, prefix).stream())
                .toList();
    }

    boolean hasOwnStore(Settings settings, String prefix) {
        return StoreSettings.read(ownStore, prefix, settings).isPresent();
    }

    /** Returns the store with the certificate that this side presents. */
    Optional<StoreSettings> keys(Settings settings, String prefix) {
        return StoreSettings.read(
                this == OUTGOING && hasOwnStore(settings, prefix) ? ownStore : KEYS, prefix, settings);
    }

    /** Returns the store with the CAs that verify the other side. */
    Optional<StoreSettings> authorities(Settings settings, String prefix) {
        return StoreSettings.read(
                this == INCOMING && hasOwnStore(settings, prefix) ? ownStore : AUTHORITIES, prefix, settings);
    }
}
