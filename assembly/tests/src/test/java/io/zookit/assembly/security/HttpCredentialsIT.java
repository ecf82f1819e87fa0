package io.zookit.assembly.security;

import static org.apache.zookeeper.server.auth.DigestAuthenticationProvider.generateDigest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.ports.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests every HTTP route of a server whose znodes have open ACLs, and lists those that reveal data, paths or users to each kind of caller. */
class HttpCredentialsIT {
    private static final String DATA = "confidential-value";
    private static final String SUPER = "carol:password";
    private static final String CONSOLE_USER = "ann:secret";
    private static final List<String> ZNODES =
            List.of(DATA, Base64.getEncoder().encodeToString(Client.bytes(DATA)), "unlisted");
    private static final List<String> USERS = List.of("carol", "CN=billing");

    private static final Set<String> PATH_COMMANDS = routes("/commands/", "dump top watches watches_by_path");
    private static final Set<String> SNAPSHOT = routes("/commands/", "snapshot");
    private static final Set<String> CONSOLE = routes("/console/api/", "children export search watches znode");
    private static final String QUERY = "?path=/app&view=top&text=unl&recursive=true";

    private final int admin = Ports.free();
    private final int metrics = Ports.free();
    private final Path directory;
    private final Keys keys;
    private final X509Bundle certificate;
    private final HttpClient http;

    /** @param scheme https for a caller with a certificate */
    private record Caller(String scheme, String authorization, String cookie) {}

    HttpCredentialsIT(@TempDir Path directory, @TempDir Path files) throws Exception {
        this.directory = directory;
        keys = new Keys(files);
        certificate = keys.issue("billing");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(certificate.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {keys.trust()}, null);
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    @AfterEach
    void close() {
        http.close();
    }

    private static Set<String> routes(String prefix, String names) {
        return new TreeSet<>(
                List.of(names.split(" ")).stream().map(prefix::concat).toList());
    }

    private static Set<String> union(List<Set<String>> sets) {
        return new TreeSet<>(sets.stream().flatMap(Set::stream).toList());
    }

    private Member start(String settings) throws Exception {
        Path secret = keys.secret("server", keys.issue("server"));
        Path jaas = Files.writeString(
                directory.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob=\"secret\"; };");
        List<String> lines = new ArrayList<>(List.of(Keys.linesFor(secret)));
        lines.addAll(List.of(settings.split(" ")));
        lines.addAll(List.of(
                "java.security.auth.login.config=" + jaas,
                "admin.serverPort=" + admin,
                "admin.portUnification=true",
                "admin.needClientAuth=true",
                "admin.rateLimiterIntervalInMS=0",
                "ssl.quorum.keyStore.location=" + secret,
                "ssl.quorum.trustStore.location=" + secret,
                "DigestAuthenticationProvider.superDigest=" + generateDigest(SUPER),
                "superUser=carol",
                "limits.user.carol=1 digest:carol",
                "limits.path.unlisted=1 /app/unlisted",
                "management.console.users=" + generateDigest(SUPER) + "," + generateDigest(CONSOLE_USER),
                "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                "metricsProvider.httpHost=127.0.0.1",
                "metricsProvider.httpPort=" + metrics));
        return Member.standaloneWithTls(Distribution.built(), directory, lines.toArray(String[]::new));
    }

    private Client connect(Member server) throws Exception {
        return Client.connect(server.connectString(), Client.SESSION_TIMEOUT_MILLIS, keys.client(certificate));
    }

    private static void fill(Client client) throws Exception {
        client.zk().addAuthInfo("digest", Client.bytes(SUPER));
        client.zk().create("/app", Client.bytes(DATA), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.zk().create("/app/unlisted-deleted", Client.bytes(DATA), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.zk().delete("/app/unlisted-deleted", -1);
        client.zk().create("/app/unlisted", Client.bytes(DATA), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        client.zk().getData("/app/unlisted", true, null);
    }

    private HttpResponse<String> send(Caller caller, int port, String method, String target, String body)
            throws Exception {
        String origin = (port == admin ? caller.scheme() : "http") + "://127.0.0.1:" + port;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(origin + target))
                .method(
                        method,
                        body.isEmpty()
                                ? BodyPublishers.noBody()
                                : BodyPublishers.ofString(body, StandardCharsets.ISO_8859_1))
                .headers("Origin", origin, "Sec-Fetch-Site", "same-origin", "Cookie", caller.cookie());
        if (!caller.authorization().isEmpty()) {
            request.header("Authorization", caller.authorization());
        }
        return http.send(request.build(), BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
    }

    private static Caller plain(String authorization) {
        return new Caller("http", authorization, "none=");
    }

    private String logIn(String credentials) throws Exception {
        return send(plain(""), admin, "POST", "/console/api/login", credentials)
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", -1)[0];
    }

    /** Returns the routes whose response to one of the methods contains one of the secrets. */
    private Set<String> revealing(Set<String> routes, Caller caller, List<String> secrets, String... methods)
            throws Exception {
        Set<String> found = new TreeSet<>();
        for (String route : routes) {
            for (String method : methods) {
                int port = route.equals("/metrics") ? metrics : admin;
                String body = send(caller, port, method, route + QUERY, "").body();
                if (secrets.stream().anyMatch(body::contains)) {
                    found.add(route);
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl.clientAuth=need | true | true
            ssl.clientAuth=want enforce.auth.enabled=true enforce.auth.schemes=x509 enforce.auth.exemptSuperuser=true | true | false
            ssl.clientAuth=none sessionRequireClientSASLAuth=true enforce.auth.exemptSuperuser=true | false | false
            """)
    void onlyCallersWithTheRequiredCredentialsSeeZnodes(
            String settings, boolean admitsCertificate, boolean admitsConsoleUser) throws Exception {
        try (Member server = start(settings);
                Client client = connect(server)) {
            Caller superuser = new Caller("http", "digest " + SUPER, logIn(SUPER));
            String empty =
                    send(superuser, admin, "GET", "/commands/snapshot", "").body();
            fill(client);
            Set<String> routes = HttpRoutes.discover(admin);
            Set<String> operators = union(List.of(
                    routes("/console/api/", "deletions diagnostics history"),
                    routes("/history/", "changes deletions znodes")));
            assertEquals(
                    union(List.of(PATH_COMMANDS, SNAPSHOT, CONSOLE, operators)),
                    revealing(routes, superuser, ZNODES, "GET"));
            assertEquals(
                    admitsCertificate ? union(List.of(PATH_COMMANDS, SNAPSHOT, CONSOLE)) : Set.of(),
                    revealing(routes, new Caller("https", "x509", "none="), ZNODES, "GET"));
            assertEquals(
                    admitsCertificate ? PATH_COMMANDS : Set.of(),
                    revealing(PATH_COMMANDS, new Caller("https", "", "none="), ZNODES, "GET"));
            assertEquals(
                    admitsConsoleUser ? CONSOLE : Set.of(),
                    revealing(routes, new Caller("http", "", logIn(CONSOLE_USER)), ZNODES, "GET"));

            List<String> secrets = new ArrayList<>(ZNODES);
            secrets.addAll(USERS);
            for (String authorization :
                    List.of("", "ip", "x509", "world", "digest any:password", "digest carol:wrong")) {
                Caller stranger = plain(authorization);
                assertEquals(Set.of(), revealing(routes, stranger, secrets, "GET", "POST"), authorization);
                assertEquals(
                        401,
                        send(stranger, admin, "POST", "/commands/restore", empty)
                                .statusCode(),
                        authorization);
            }
            assertNotNull(client.zk().exists("/app/unlisted", false));
            for (String open :
                    List.of("/commands/monitor", "/commands/top", "/console/api/status", "/livez", "/readyz")) {
                assertEquals(200, send(plain(""), admin, "GET", open, "").statusCode(), open);
            }
            assertEquals(200, send(plain(""), metrics, "GET", "/metrics", "").statusCode());
            assertEquals(
                    200,
                    send(superuser, admin, "POST", "/commands/restore", empty).statusCode());
        }
    }

    @Test
    void anOpenServerShowsZnodesToAnyoneAndUsersOnlyToOperators() throws Exception {
        try (Member server = start("ssl.clientAuth=want");
                Client client = connect(server)) {
            fill(client);
            Set<String> routes = HttpRoutes.discover(admin);
            assertEquals(union(List.of(PATH_COMMANDS, CONSOLE)), revealing(routes, plain(""), ZNODES, "GET"));
            Caller user = new Caller("http", "digest " + CONSOLE_USER, logIn(CONSOLE_USER));
            for (Caller caller : List.of(plain(""), plain("ip"), new Caller("https", "x509", "none="), user)) {
                assertEquals(Set.of(), revealing(routes, caller, USERS, "GET"), caller::toString);
            }
            client.zk().setACL("/zookeeper/config", Ids.OPEN_ACL_UNSAFE, -1);
            assertEquals(Set.of("/commands/top", "/console/api/diagnostics"), revealing(routes, user, USERS, "GET"));
        }
    }
}
