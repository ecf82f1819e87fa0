package io.zookit.http;

import io.zookit.spi.transport.PeerFacts;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A validated request.
 *
 * @param method such as {@code GET}
 * @param path decoded, without the query; starts with a slash
 * @param parameters the first value of each query parameter, decoded
 * @param allParameters all values of each query parameter, decoded
 * @param headers the first value of each header, by lower-case name
 * @param client the addresses and certificates of the connection
 * @param encrypted whether the connection uses TLS
 * @param body read on demand; empty unless the method is {@code POST}
 */
public record HttpRequest(
        String method,
        String path,
        Map<String, String> parameters,
        Map<String, List<String>> allParameters,
        Map<String, String> headers,
        PeerFacts client,
        boolean encrypted,
        InputStream body) {

    /**
     * Returns the first value of a header.
     *
     * @param name in lower case
     */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }
}
