package io.zookit.assembly.migration;

import java.util.ArrayList;
import java.util.List;

/**
 * A combination of security settings for an ensemble that is about to be migrated.
 *
 * @param place where the settings are given
 * @param stores the stores for clients and members
 * @param sasl whether clients must log in with SASL
 * @param enforcedDigest whether clients must authenticate with the digest scheme
 * @param superuser whether there is a superuser
 * @param skipAcl whether ACLs are ignored
 * @param smallRequests whether {@code jute.maxbuffer} is lowered
 * @param obstacle what prevents the migration
 */
record SecuritySettings(
        Place place,
        Stores stores,
        boolean sasl,
        boolean enforcedDigest,
        boolean superuser,
        boolean skipAcl,
        boolean smallRequests,
        Obstacle obstacle) {

    enum Place {
        ZOO_CFG,
        JAVA_ENV,
        ZOOKEEPER_ENV
    }

    enum Stores {
        NONE,
        /** One CA issues all certificates. */
        SHARED,
        /** Incoming and outgoing connections have their own CAs, as ZooKeeper 3.10 allows. */
        SEPARATE
    }

    enum Obstacle {
        NONE,
        /** A class of ZooKeeper's provider interface, which Zookit does not load. */
        PROVIDER_CLASS,
        /** The server lines have a host name, and the members' certificates only an address. */
        CERTIFICATE_FOR_ADDRESS
    }

    /**
     * Returns six combinations in which each place occurs with and without TLS, and any two switches occur in all four states. The soak
     * profile runs these switches with every place and every kind of stores.
     */
    static List<SecuritySettings> generate() {
        int[] switches = {0b00000, 0b00001, 0b01110, 0b10110, 0b11011, 0b11101};
        Stores[] stores = {Stores.NONE, Stores.NONE, Stores.NONE, Stores.SHARED, Stores.SEPARATE, Stores.SEPARATE};
        List<SecuritySettings> all = new ArrayList<>();
        for (int i = 0; i < switches.length; i++) {
            for (Place place : Place.values()) {
                for (Stores kind : Stores.values()) {
                    if (Boolean.getBoolean("zookit.sweep.all")
                            || (place == Place.values()[i % 3] && kind == stores[i])) {
                        all.add(of(place, kind, switches[i], Obstacle.NONE));
                    }
                }
            }
        }
        all.add(of(Place.JAVA_ENV, Stores.NONE, 0, Obstacle.PROVIDER_CLASS));
        all.add(of(Place.ZOO_CFG, Stores.SHARED, 0, Obstacle.CERTIFICATE_FOR_ADDRESS));
        return all;
    }

    private static SecuritySettings of(Place place, Stores stores, int bits, Obstacle obstacle) {
        return new SecuritySettings(
                place,
                stores,
                (bits & 1) != 0,
                (bits & 2) != 0,
                (bits & 4) != 0,
                (bits & 8) != 0,
                (bits & 16) != 0,
                obstacle);
    }
}
