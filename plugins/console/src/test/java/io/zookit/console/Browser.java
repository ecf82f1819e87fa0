package io.zookit.console;

import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.transport.PeerFacts;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends requests to the console like a browser: from an address, and with the cookie that it has received. */
final class Browser {
    static final String HERE = "127.0.0.1";
    static final String ELSEWHERE = "192.0.2.7";

    private static final InetSocketAddress PORT = new InetSocketAddress(HERE, 8080);

    private final PluginPages pages;
    private final PeerFacts client;
    /** The headers of each request. */
    final Map<String, String> headers = new LinkedHashMap<>(Map.of("host", "localhost:8080"));

    Browser(PluginPages pages, String address) {
        this.pages = pages;
        this.client = new PeerFacts(new InetSocketAddress(address, 50_000), PORT, List.of());
    }

    /** A response. */
    record Page(int status, Map<String, String> headers, String text) {}

    /**
     * Sends a GET request.
     *
     * @param query alternating names and values
     */
    Page get(String path, String... query) {
        return send("GET", path, "", headers, query);
    }

    /** Sends a POST request, as the console's own page does. */
    Page post(String path, String body, String... query) {
        Map<String, String> all = new LinkedHashMap<>(headers);
        all.put("origin", "http://" + headers.get("host"));
        return send("POST", path, body, all, query);
    }

    Page send(String method, String path, String body, Map<String, String> sent, String... query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (int i = 0; i < query.length; i += 2) {
            parameters.put(query[i], query[i + 1]);
        }
        PageAnswer answer = pages.answer(new PageRequest(
                method,
                path,
                parameters,
                sent,
                client,
                false,
                new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8))));
        String cookie = answer.headers().get("Set-Cookie");
        if (cookie != null) {
            headers.put("cookie", "other=1; " + cookie.substring(0, cookie.indexOf(';')));
        }
        return new Page(answer.status(), answer.headers(), new String(answer.body(), StandardCharsets.UTF_8));
    }
}
