package io.zookit.spi.metrics;

import io.zookit.spi.transport.PeerFacts;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An HTTP request for one of the {@link PluginPages}. The HTTP server has already checked the request against its size
 * limits.
 *
 * @param method the request method as sent, such as {@code GET}
 * @param path the decoded path, without the query
 * @param parameters the decoded query parameters, with the first value for each name
 * @param headers the headers by lowercase name, with the first value for each name
 * @param client the client's addresses and certificates
 * @param encrypted whether the request arrived over TLS
 * @param body the request body; the handler may propagate a failure to read it
 */
public record PageRequest(
        String method,
        String path,
        Map<String, String> parameters,
        Map<String, String> headers,
        PeerFacts client,
        boolean encrypted,
        InputStream body) {
    /** Host names that neither a proxy nor another site can own, even by DNS rebinding. */
    private static final Pattern LOCAL_HOST =
            Pattern.compile("(localhost|[0-9.]+|\\[[0-9a-fA-F:.]+])(:[0-9]+)?", Pattern.CASE_INSENSITIVE);

    /**
     * Returns whether an HTTP request originates on the server's machine. A request that a local proxy has forwarded also arrives on loopback, but
     * has a forwarding header or the proxy's host name.
     */
    public static boolean isLocal(PeerFacts client, Map<String, String> headers) {
        return client.isOnLoopback()
                && LOCAL_HOST.matcher(headers.getOrDefault("host", "")).matches()
                && !headers.containsKey("x-forwarded-for")
                && !headers.containsKey("forwarded");
    }
}
