package io.zookit.tls;

import io.zookit.spi.Setting;
import java.util.Arrays;
import java.util.List;

/** Maps the names of TLS settings to the standard keys of a port, which hold their defaults and descriptions. */
final class TlsKeys {
    /** The prefix of the settings' names, and of the client port's keys. */
    static final String PREFIX = "ssl.";

    private TlsKeys() {}

    /** Returns the key of a setting under a prefix such as {@code ssl.quorum.}. */
    static String key(String prefix, String name) {
        return prefix + name.substring(PREFIX.length());
    }

    static Setting setting(String prefix, String name) {
        return Setting.standard(name, key(prefix, name));
    }

    static List<Setting> settings(String prefix, String... names) {
        return Arrays.stream(names).map(name -> setting(prefix, name)).toList();
    }
}
