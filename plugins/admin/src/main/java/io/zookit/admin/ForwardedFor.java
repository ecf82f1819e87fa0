package io.zookit.admin;

import io.zookit.spi.transport.PeerFacts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Takes a request's client address from the {@code X-Forwarded-For} header of a trusted proxy. */
final class ForwardedFor {
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);

    private ForwardedFor() {}

    /**
     * Returns the client, using the first address in {@code X-Forwarded-For} as its remote address. Returns the direct
     * peer if the header is absent, and empty if the first entry is not an IP address.
     */
    static Optional<PeerFacts> client(PeerFacts peer, Map<String, String> headers) {
        Optional<String> header = Optional.ofNullable(headers.get("x-forwarded-for"));
        if (header.isEmpty()) {
            return Optional.of(peer);
        }
        String first = header.get().split(",", 2)[0].strip();
        try {
            // The brackets allow only IPv6, because the JDK also accepts short forms of IPv4, such as 127.1.
            InetAddress address = InetAddress.ofLiteral(IPV4.matcher(first).matches() ? first : "[" + first + "]");
            return Optional.of(
                    new PeerFacts(new InetSocketAddress(address, 0), peer.localAddress(), peer.certificates()));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }
}
