package io.zookit.assembly.security;

import static org.apache.zookeeper.server.auth.DigestAuthenticationProvider.generateDigest;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access control and memory limits of the HTTP routes. A new route fails {@link #noRouteGivesDataToACallerWithoutRead} until it is classified. */
@Tag("premerge")
class HttpAccessIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String DATA = "confidential-value";
    private static final String OWNER = "owner:password";
    private static final String SUPER = "super:password";
    private static final String OTHER = "other:password";
    private static final String NO_RATE_LIMIT = "admin.rateLimiterIntervalInMS=0";
    private static final byte[] NO_BODY = {};

    private enum Access {
        /** Needs no credentials, and returns neither data nor names below the top level. */
        PUBLIC,
        /** Needs no credentials, and lists the paths of watches, ephemerals or recent requests, as far as the caller may list them. */
        PATHS,
        /** Needs no credentials, and changes statistics; refused to other sites. */
        RESET,
        /** Applies the ACLs of the znodes. */
        ACL,
        /** Needs all permissions on the root, and affects no znode. */
        ROOT,
        /** Needs permissions on every znode, or an operator's credentials, or the superuser. */
        PRIVILEGED
    }

    private static final Map<String, Access> ROUTES = new TreeMap<>();

    static {
        classify(Access.PUBLIC, "/", "commands console livez metrics readyz");
        classify(
                Access.PUBLIC,
                "/commands/",
                "configuration connections dirs ensemble_status environment get_trace_mask hash initial_configuration is_read_only last_snapshot"
                        + " leader monitor observers ruok server_stats stats system_properties voting_view watch_summary zabstate");
        classify(Access.PATHS, "/commands/", "dump top watches watches_by_path");
        classify(
                Access.RESET,
                "/commands/",
                "connection_stat_reset observer_connection_stat_reset set_trace_mask stat_reset");
        classify(Access.ROOT, "/commands/", "shed_connections");
        classify(Access.PRIVILEGED, "/commands/", "restore snapshot");
        classify(Access.PUBLIC, "/console/api/", "charts login logout members metrics sessions status visitor");
        classify(Access.PATHS, "/console/api/", "watches");
        classify(
                Access.ACL,
                "/console/api/",
                "acl children count create delete export import preview-delete search set stats znode");
        classify(
                Access.PRIVILEGED,
                "/console/api/",
                "close-session continue-close-session deletions diagnostics history undelete");
        classify(Access.PRIVILEGED, "/", "history");
        classify(Access.PRIVILEGED, "/history/", "changes deletions range undelete znodes");
    }

    @TempDir
    Path directory = Path.of("");

    private final int admin = Ports.free();
    private final int metrics = Ports.free();

    private static void classify(Access access, String prefix, String names) {
        for (String name : names.split(" ")) {
            ROUTES.put(prefix + name, access);
        }
    }

    private static HttpResponse<String> send(int port, String method, String target, byte[] body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        return HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private HttpResponse<String> snapshot(String authorization) throws Exception {
        return get("/commands/snapshot", authorization);
    }

    private HttpResponse<String> get(String target, String authorization) throws Exception {
        return send(admin, "GET", target, NO_BODY, "Authorization", authorization);
    }

    private HttpResponse<String> restore(String snapshot, String authorization) throws Exception {
        return send(admin, "POST", "/commands/restore", bytes(snapshot), "Authorization", authorization);
    }

    @Test
    void noRouteGivesDataToACallerWithoutRead() throws Exception {
        try (Member server = Member.standalone(
                        Distribution.built(),
                        directory,
                        "admin.serverPort=" + admin,
                        NO_RATE_LIMIT,
                        "DigestAuthenticationProvider.superDigest=" + generateDigest(SUPER),
                        "management.console.users=" + generateDigest(OTHER) + "," + generateDigest(OWNER),
                        "management.console.writes=true",
                        "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                        "metricsProvider.httpHost=127.0.0.1",
                        "metricsProvider.httpPort=" + metrics);
                Client client = Client.connect(server)) {
            assertEquals(ROUTES.keySet(), HttpRoutes.discover(admin), "classify each route in this test");
            client.zk().addAuthInfo("digest", bytes(OWNER));
            client.zk().create("/vault", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.zk().create("/vault/unlisted", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            client.zk().getData("/vault/unlisted", true, null);
            client.zk().exists("/vault/unlisted-and-missing", true);
            client.zk().create("/deleted", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.zk().create("/deleted/unlisted", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            ZKUtil.deleteRecursive(client.zk(), "/deleted");
            long zxid = client.zk().exists("/", false).getPzxid();

            String cookie = logIn(OTHER);
            for (Map.Entry<String, Access> route : ROUTES.entrySet()) {
                assertNothingRevealed(route.getKey(), route.getValue(), cookie);
                assertOtherSitesChangeNothing(route.getKey(), route.getValue());
            }
            assertEquals(zxid, client.zk().exists("/", false).getPzxid());
            assertArrayEquals(bytes(DATA), client.zk().getData("/vault", false, null));
            assertEquals(List.of("unlisted"), client.zk().getChildren("/vault", false));

            assertTrue(snapshot("digest " + OWNER).body().contains(DATA), "the owner does get the data");
            String history = "/history/changes?path=/deleted";
            HttpResponse<String> refused = get(history, "digest " + OWNER);
            assertEquals(403, refused.statusCode());
            assertTrue(refused.body().contains("DigestAuthenticationProvider.superDigest"), refused::body);
            assertTrue(get(history, "digest " + SUPER).body().contains(DATA), "the superuser does get the history");
            String page = send(admin, "GET", "/console/api/history?path=/", NO_BODY, "Cookie", cookie)
                    .body();
            assertTrue(page.contains("superDigest") && page.contains("management.console.users"), page);
            assertPathsAreShownToTheirOwner();
        }
    }

    /** Returns the cookie of a console user. */
    private String logIn(String credentials) throws Exception {
        HttpResponse<String> response = send(
                admin,
                "POST",
                "/console/api/login",
                bytes(credentials),
                "Origin",
                "http://127.0.0.1:" + admin,
                "Sec-Fetch-Site",
                "same-origin");
        return response.headers().firstValue("Set-Cookie").orElseThrow().split(";", -1)[0];
    }

    private void assertPathsAreShownToTheirOwner() throws Exception {
        String cookie = logIn(OWNER);
        for (String route : ROUTES.keySet()) {
            if (ROUTES.get(route) == Access.PATHS) {
                String anonymous = HttpPage.get(admin, route).body();
                assertTrue(anonymous.contains("/vault/..."), route + ": " + anonymous);
                String own = send(admin, "GET", route, NO_BODY, "Authorization", "digest " + OWNER, "Cookie", cookie)
                        .body();
                assertTrue(own.contains("/vault/unlisted"), route + ": " + own);
            }
        }
    }

    /** Requests a route as a local process, as a user whom no ACL names, and with that user's login to the console. */
    private void assertNothingRevealed(String route, Access access, String cookie) throws Exception {
        String target = route + "?path=/vault&version=0&values=true&view=top&text=" + DATA.substring(0, 5);
        List<String> secrets = List.of(
                DATA,
                Base64.getEncoder().encodeToString(bytes(DATA)),
                "unlisted",
                generateDigest(OWNER).substring("owner:".length()));
        Map<String, String> callers =
                Map.of("ip", "none=", "digest " + OTHER, route.endsWith("/logout") ? "none=" : cookie);
        for (int port : List.of(admin, metrics)) {
            for (String method : List.of("GET", "POST", "OPTIONS")) {
                for (Map.Entry<String, String> caller : callers.entrySet()) {
                    HttpResponse<String> response = send(
                            port,
                            method,
                            target,
                            NO_BODY,
                            "Authorization",
                            caller.getKey(),
                            "Cookie",
                            caller.getValue(),
                            "Origin",
                            "http://127.0.0.1:" + port,
                            "Sec-Fetch-Site",
                            "same-origin");
                    String body = response.body();
                    String context = method + " " + route + ": " + response.statusCode() + " " + body;
                    assertFalse(secrets.stream().anyMatch(body::contains), context);
                    if (access == Access.ACL || access == Access.PRIVILEGED) {
                        assertTrue(response.statusCode() >= 400 || body.contains("\"found\":[]"), context);
                    }
                    assertEquals(
                            response.statusCode() == 405,
                            response.headers().firstValue("Allow").isPresent(),
                            context);
                }
            }
        }
    }

    private void assertOtherSitesChangeNothing(String route, Access access) throws Exception {
        if (route.startsWith("/commands/")) {
            int status = send(
                            admin, "GET", route, NO_BODY, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate")
                    .statusCode();
            assertEquals(access == Access.PUBLIC || access == Access.PATHS ? 200 : 403, status, route);
        }
    }

    @Test
    void snapshotAndRestoreHonorEnforcedAuthentication() throws Exception {
        try (Member server = Member.standalone(
                Distribution.built(),
                directory,
                "admin.serverPort=" + admin,
                "enforce.auth.enabled=true",
                "enforce.auth.schemes=digest")) {
            assertEquals(401, snapshot("ip").statusCode());
            HttpResponse<String> taken = snapshot("digest " + OWNER);
            assertEquals(200, taken.statusCode(), server.process()::text);
            assertEquals(401, restore(taken.body(), "ip").statusCode());
        }
    }

    @Test
    void aRestoreReplacesOnlyZnodesThatItsCallerMayChange() throws Exception {
        try (Member server =
                Member.standalone(Distribution.built(), directory, "admin.serverPort=" + admin, NO_RATE_LIMIT)) {
            String empty = snapshot("ip").body();
            try (Client client = Client.connect(server);
                    Socket upload = new Socket(InetAddress.getLoopbackAddress(), admin)) {
                upload.getOutputStream()
                        .write(bytes(
                                "POST /commands/restore HTTP/1.1\r\nHost: localhost\r\nAuthorization: ip\r\nContent-Length: "
                                        + empty.length() + "\r\n\r\n" + empty.substring(0, 8)));
                Waiting.until(() -> server.text().contains("Receiving a snapshot to restore"), server::text);
                client.zk().addAuthInfo("digest", bytes(OWNER));
                client.zk().create("/vault", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                client.zk().create("/vault/child", bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                upload.getOutputStream().write(bytes(empty.substring(8)));
                String response = Client.text(upload.getInputStream().readAllBytes());
                assertTrue(response.contains("Nothing has changed"), response);

                assertEquals(403, restore(empty, "ip").statusCode());
                assertEquals(List.of("child"), client.zk().getChildren("/vault", false));
            }
            String full = snapshot("digest " + OWNER).body();
            assertEquals(200, restore(empty, "digest " + OWNER).statusCode());
            assertEquals(200, restore(full, "ip").statusCode(), "an open tree accepts protected znodes");
            assertEquals(403, snapshot("ip").statusCode());
            assertTrue(snapshot("digest " + OWNER).body().contains("/vault/child"));
        }
    }

    @Test
    void aSmallHeapSurvivesAWrongLengthAndLongNames() throws Exception {
        try (Member server = Member.standalone(
                        Distribution.built(), directory, Map.of("ZK_SERVER_HEAP", "128"), "admin.serverPort=" + admin);
                Client client = Client.connect(server)) {
            // A header, no sessions and no ACLs, then the root with a corrupt data length.
            ByteBuffer corrupt =
                    ByteBuffer.allocate(70 << 20).put(bytes("ZKSN")).putInt(2).putLong(0);
            corrupt.putInt(0).putInt(0).putInt(0).putInt(Integer.MAX_VALUE - 100);
            HttpResponse<String> restore =
                    send(admin, "POST", "/commands/restore", corrupt.array(), "Authorization", "ip");
            assertTrue(restore.body().contains("exceeds the limit"), restore.body());

            // Together the lists exceed the console's budget for one batch, so the search has to request some of them
            // again.
            for (int parent = 0; parent < 4; parent++) {
                client.zk().create("/" + parent, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                for (int child = 0; child < 10; child++) {
                    String path = "/" + parent + "/" + child + "n".repeat(250_000);
                    client.zk().create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                }
            }
            assertTrue(
                    HttpPage.get(admin, "/console/api/children?path=/0").body().contains("(250001 characters)"));
            HttpPage page = HttpPage.get(admin, "/console/api/search?path=/&text=nnn");
            int found = 0;
            while (true) {
                assertEquals(200, page.status(), page::body);
                found += (int) HttpRoutes.matches("(\"/)", page.body()).count();
                if (page.body().contains("\"done\":true")) {
                    break;
                }
                page = HttpPage.get(admin, "/console/api/search?id=1");
            }
            assertEquals(40, found);

            page = HttpPage.get(admin, "/console/api/export?path=/");
            while (page.body().contains("\"done\":false")) {
                assertTrue(page.body().length() < 2 << 20);
                page = HttpPage.get(admin, "/console/api/export?id=1");
            }
            assertTrue(page.body().contains("\"exported\":45"), page::body);
        }
    }
}
