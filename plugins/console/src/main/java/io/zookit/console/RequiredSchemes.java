package io.zookit.console;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.spi.transport.PeerFacts;
import java.util.Arrays;
import java.util.List;

/**
 * The schemes of which the server requires one. It would close the connection of a guest without such an identity, and keep the
 * session until it expires, so the console opens none.
 */
record RequiredSchemes(List<String> schemes) {
    static final List<Setting> SETTINGS = List.of(
            Setting.standard("enforceAuth", "enforce.auth.enabled"),
            Setting.standard("enforcedSchemes", "enforce.auth.schemes"),
            Setting.standard("enforceSasl", "sessionRequireClientSASLAuth"));

    static RequiredSchemes of(Settings settings) {
        if (settings.flag("enforceSasl")) {
            return new RequiredSchemes(List.of("sasl"));
        }
        String names =
                settings.flag("enforceAuth") ? settings.text("enforcedSchemes").orElse("") : "";
        return new RequiredSchemes(Arrays.stream(names.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList());
    }

    /** Returns whether the server admits a visitor who has not logged in. */
    boolean admitGuest(PeerFacts client) {
        return schemes.isEmpty()
                || schemes.contains("ip")
                || (schemes.contains("x509") && !client.certificates().isEmpty());
    }
}
