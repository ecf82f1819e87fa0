package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host and a port.
 *
 * @param host a name or an address; IPv6 without brackets
 */
public record Endpoint(String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([^\\[\\]\\s]+)]|([^\\[\\]:\\s]+))(?::([0-9]{1,5}))?");
    private static final int DEFAULT_PORT = 2181;
    static final int PORT_MAX = 65_535;

    /** Parses {@code host}, {@code host:port} or {@code [address]:port}. Returns empty for any other text. */
    public static Optional<Endpoint> parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group(3) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(3));
        String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        return port < 1 || port > PORT_MAX ? Optional.empty() : Optional.of(new Endpoint(host, port));
    }

    /**
     * Like {@link #parse}, for an address that must be valid.
     *
     * @throws IllegalArgumentException if it is not
     */
    public static Endpoint of(String text) {
        return parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "Invalid server address \"" + text + "\": expected HOST:PORT, such as zk1:2181"));
    }

    /**
     * Parses a connect string. A chroot is ignored.
     *
     * @throws IllegalArgumentException if an address is invalid
     */
    public static List<Endpoint> parseAll(String servers) {
        List<Endpoint> all = new ArrayList<>();
        for (String text : servers.replaceFirst("/.*", "").split(",", -1)) {
            all.add(of(text));
        }
        return all.stream().distinct().toList();
    }

    /** Returns whether the host is a wildcard address. */
    public boolean isWildcard() {
        return host.matches("[0.:]+");
    }

    /** Returns whether the host is a loopback address, without resolving it. */
    public boolean isLoopback() {
        return host.toLowerCase(Locale.ROOT).matches("localhost|127\\.[0-9.]+|[0:]+:1");
    }

    /** Returns the host, in brackets if it is an IPv6 address. */
    public String bracketedHost() {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    // Written by hand because the first call of a record's generated equals or hashCode takes 20 ms or more.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Endpoint that && port == that.port && Objects.equals(host, that.host);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hashCode(host) + port;
    }

    @Override
    public String toString() {
        return bracketedHost() + ":" + port;
    }
}
