package io.zookit.console;

import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;

/**
 * Forwards history and undelete requests to the admin server's history API, with the logged-in user's credentials. That
 * API checks permissions and limits the memory that a request uses.
 */
final class ZnodeHistory {
    private static final String API = "/history";

    /** The history ignores ACLs, so the API serves only the superuser. */
    private static final String NEEDS_SUPERUSER =
            "History shows all data regardless of ACLs, so it requires the login of the superuser."
                    + " Log in as that user. If the server has none, add DigestAuthenticationProvider.superDigest=super:HASH to zoo.cfg, list super:HASH in management.console.users,"
                    + " and restart the server. HASH is the output of: printf super:PASSWORD | openssl sha1 -binary | openssl base64."
                    + " On the server's machine, zkTool.sh history and zkTool.sh undelete need no login.";

    private final WatchedServer server;

    ZnodeHistory(WatchedServer server) {
        this.server = server;
    }

    PageAnswer query(String name, WebSession visitor, PageRequest request) {
        return forward("GET", name, visitor, request);
    }

    PageAnswer undelete(WebSession visitor, PageRequest request) {
        return forward("POST", "undelete", visitor, request);
    }

    private PageAnswer forward(String method, String name, WebSession visitor, PageRequest request) {
        Map<String, String> headers = new HashMap<>();
        headers.put(
                "authorization",
                visitor.authorization()
                        .orElseThrow(() -> new RefusedException(RefusedException.FORBIDDEN, NEEDS_SUPERUSER)));
        headers.compute("x-forwarded-for", (header, absent) -> request.headers().get(header));
        PluginPages api = server.pages().stream()
                .filter(pages -> pages.path().equals(API))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(RefusedException.UNAVAILABLE, "history is not available on this server"));
        PageAnswer answer = api.answer(new PageRequest(
                method,
                API + "/" + name,
                request.parameters(),
                headers,
                request.client(),
                request.encrypted(),
                InputStream.nullInputStream()));
        if (answer.status() == RefusedException.UNKNOWN || answer.status() == RefusedException.FORBIDDEN) {
            throw new RefusedException(RefusedException.FORBIDDEN, NEEDS_SUPERUSER);
        }
        return new PageAnswer(answer.status(), Map.of("Content-Type", "application/json"), answer.body());
    }
}
