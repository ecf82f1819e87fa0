package io.zookit.console;

import io.zookit.spi.metrics.PageRequest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the console's login cookie. Scripts cannot read the cookie, and browsers do not send it with
 * cross-site requests.
 */
final class Cookies {
    private Cookies() {}

    /**
     * Returns the cookie name. It includes the port, because cookies are not scoped by port and a host may run several
     * servers.
     */
    private static String name(PageRequest request) {
        return "zookit-console-" + request.client().localAddress().getPort();
    }

    /** Returns the header value that sets the cookie. */
    static String set(PageRequest request, String token) {
        return name(request) + "=" + token + "; Path=" + ConsolePages.PATH + "; HttpOnly; SameSite=Strict"
                + (request.encrypted() ? "; Secure" : "");
    }

    /** Returns the header value that removes the cookie. */
    static String removed(PageRequest request) {
        return set(request, "") + "; Max-Age=0";
    }

    /** Returns the token that the browser sent, or {@code null} if there is none. */
    static @Nullable String token(PageRequest request) {
        String start = name(request) + "=";
        return Arrays.stream(request.headers().getOrDefault("cookie", "").split(";", -1))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(start) && cookie.length() > start.length())
                .map(cookie -> cookie.substring(start.length()))
                .findFirst()
                .orElse(null);
    }
}
