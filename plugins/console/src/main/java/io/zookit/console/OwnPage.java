package io.zookit.console;

import io.zookit.spi.Settings;
import io.zookit.spi.metrics.PageRequest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the origin of a request to distinguish the console's own requests from cross-site requests. Behind a proxy,
 * the origin is the proxy's host name, which may differ from the {@code Host} header.
 *
 * @param names the host names allowed in addition to {@code Host}, in lower case and without a port
 */
record OwnPage(Set<String> names) {
    /** Reads the host names. The HTTP port reads the same setting and rejects invalid names. */
    static OwnPage of(Settings settings) {
        return new OwnPage(Arrays.stream(settings.text("hostNames").orElse("").split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet()));
    }

    /**
     * Returns whether a request comes from the console's page or from a non-browser client. A request that changes
     * state must include its origin.
     */
    boolean isSourceOf(PageRequest request) {
        String site = request.headers().getOrDefault("sec-fetch-site", "none");
        if (!site.equals("same-origin") && !site.equals("none")) {
            return false;
        }
        String origin = request.headers()
                .getOrDefault("origin", "")
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^https?://", "");
        String host = request.headers().getOrDefault("host", "");
        return !request.method().equals("POST")
                || (!host.isEmpty() && origin.equalsIgnoreCase(host))
                || names.contains(origin.replaceFirst(":[0-9]+$", ""));
    }
}
