package io.zookit.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.http.HttpAnswer;
import io.zookit.http.HttpRequest;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.PageAnswer;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tck.PluginUnderTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdminPagesTest {
    /** A server that echoes its requests. */
    static final WatchedServer SERVER = new WatchedServer() {
        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "running");
        }

        @Override
        public Health readiness() {
            return new Health(false, "there is no leader");
        }

        @Override
        public List<Command> commands() {
            return List.of(new Command("ruok", List.of()), new Command("server_stats", List.of("srvr")));
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            if (command.equals("busy")) {
                throw new ServerBusyException("the server has not answered");
            }
            return command.equals("none")
                    ? CommandAnswer.failed("Unknown command: none")
                    : new CommandAnswer(Map.of("asked", parameters.toString()), null);
        }

        @Override
        public List<PluginPages> pages() {
            return List.of(new PluginPages() {
                @Override
                public String path() {
                    return "/shown";
                }

                @Override
                public PageAnswer answer(PageRequest request) {
                    String text = request.method() + " " + request.path() + " " + request.parameters();
                    return new PageAnswer(201, Map.of("X-Own", "1"), text.getBytes(StandardCharsets.UTF_8));
                }
            });
        }
    };

    private static final StateCommands COMMANDS = new StateCommands(
            new RateLimit(ServerClock.system(), 0), new RateLimit(ServerClock.system(), 0), true, true, false);

    private static final BooleanSupplier LOOPBACK_ONLY = () -> true;
    private static final BooleanSupplier PUBLIC = () -> false;
    private static final CrossSiteGuard GUARD = new CrossSiteGuard(Set.of());

    /** Has characters that HTML must escape. */
    private static final String BASE_PATH = "/a\"<&";

    private final AdminPages pages = new AdminPages(SERVER, COMMANDS, GUARD, BASE_PATH, LOOPBACK_ONLY);

    static Map<String, List<String>> singleValued(Map<String, String> parameters) {
        return parameters.keySet().stream()
                .collect(Collectors.toMap(name -> name, name -> List.of(parameters.get(name))));
    }

    private static HttpRequest request(
            String method, String path, Map<String, String> parameters, Map<String, String> headers) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return new HttpRequest(
                method,
                path,
                parameters,
                singleValued(parameters),
                headers,
                new PeerFacts(address, address, List.of()),
                false,
                InputStream.nullInputStream());
    }

    @ParameterizedTest
    @CsvSource({"POST, /shown, 201", "GET, /shown/a/b, 201", "GET, /shownot, 404", "POST, /, 405"})
    void otherPluginsServeTheirPathAndAllBelowIt(String method, String path, int status) throws IOException {
        HttpAnswer answer = pages.answer(request(method, path, Map.of("a", "b"), Map.of()));
        assertEquals(status, answer.status());
        if (status == 201) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            answer.body().writeTo(body);
            assertEquals(method + " " + path + " {a=b}", body.toString(StandardCharsets.UTF_8));
            assertEquals(Map.of("X-Own", "1"), answer.headers());
        }
    }

    /** The base path of the commands is configurable. */
    @Test
    void theCommandsTakePrecedenceOverOtherPages() {
        AdminPages same = new AdminPages(SERVER, COMMANDS, GUARD, "/shown", LOOPBACK_ONLY);
        assertEquals(200, statusOf(same, "GET", "/shown/ruok", Map.of()));
    }

    /** This includes the pages of other plugins. */
    @Test
    void aPageOfAnotherSiteGetsNothing() {
        Map<String, String> other = Map.of("host", "console.example");
        assertEquals(403, statusOf(pages, "GET", "/shown", other));
    }

    private static int statusOf(AdminPages pages, String method, String path, Map<String, String> headers) {
        return pages.answer(request(method, path, Map.of(), headers)).status();
    }

    private String get(String path, Map<String, String> parameters) {
        HttpAnswer answer = pages.answer(request("GET", path, parameters, Map.of("host", "localhost:8080")));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            answer.body().writeTo(body);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return answer.status() + " " + body.toString(StandardCharsets.UTF_8);
    }

    @Test
    void listLinksToEachCommandUnderAnyBasePath() {
        String list = Stream.of("restore", "ruok", "server_stats", "shed_connections", "snapshot")
                .map(name -> "<a href=\"/a&quot;&lt;&amp;/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining("", "200 ", ""));
        assertEquals(list, get(BASE_PATH, Map.of()));
        assertEquals(list, get(BASE_PATH + "/", Map.of()));
        assertEquals("404 the list of commands is at /a\"<&\n", get("/", Map.of()));
    }

    @Test
    void aResponseEndsWithTheCommandNameAndTheError() {
        assertEquals(
                "200 {\n  \"asked\" : \"{x=1}\",\n  \"command\" : \"server_stats\",\n  \"error\" : null\n}",
                get(BASE_PATH + "/srvr", Map.of("x", "1")));
        assertEquals(
                "200 {\n  \"command\" : \"none\",\n  \"error\" : \"Unknown command: none\"\n}",
                get(BASE_PATH + "/none", Map.of()));
        assertEquals(
                "503 {\n  \"command\" : \"busy\",\n  \"error\" : \"the server has not answered\"\n}",
                get(BASE_PATH + "/busy", Map.of()));
    }

    @Test
    void theHealthPagesAreServed() {
        assertEquals("503 {\n  \"ready\" : false,\n  \"reason\" : \"there is no leader\"\n}", get("/readyz", Map.of()));
        assertEquals("200 {\n  \"alive\" : true,\n  \"reason\" : \"running\"\n}", get("/livez", Map.of()));
    }

    @Test
    void postIsRejected() {
        assertEquals(405, statusOf(pages, "POST", BASE_PATH + "/ruok", Map.of()));
    }

    /** Browser headers show whether a request comes from another site. */
    @ParameterizedTest
    @CsvSource({
        "localhost:8080, none, navigate, 200",
        "127.0.0.1:8080, same-origin, cors, 200",
        "[::1]:8080, cross-site, navigate, 200",
        "localhost, cross-site, no-cors, 403",
        "zoo.example.org:8080, none, navigate, 403",
        "127.0.0.1.example.org:8080, none, navigate, 403"
    })
    void aPageOfAnotherSiteGetsNothing(String host, String site, String mode, int status) {
        Map<String, String> headers = Map.of("host", host, "sec-fetch-site", site, "sec-fetch-mode", mode);
        assertEquals(status, statusOf(pages, "GET", BASE_PATH + "/ruok", headers));
    }

    /** The port is local, and remote users reach it through a local proxy with another name. */
    @ParameterizedTest
    @CsvSource({
        "zoo.example.org, same-origin, 200",
        "Zoo.Example.org:8443, none, 200",
        "zoo.example.org, cross-site, 403",
        "other.example.org, same-origin, 403",
        "zoo.example.org.other.example, same-origin, 403",
        "localhost:8080, same-origin, 200"
    })
    void aProxyMayHaveTheNamesOfTheConfiguration(String host, String site, int status) {
        AdminPages named = new AdminPages(
                SERVER, COMMANDS, new CrossSiteGuard(Set.of("zoo.example.org")), "/commands", LOOPBACK_ONLY);
        Map<String, String> headers = Map.of("host", host, "sec-fetch-site", site, "sec-fetch-mode", "cors");
        assertEquals(status, statusOf(named, "GET", "/commands/ruok", headers));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://zoo.example.org", "zoo.example.org:8443", "a b", "*"})
    void invalidHostNameIsRejected(String names) {
        SettingException wrong = assertThrows(
                SettingException.class,
                () -> PluginUnderTest.create(new AdminProvider(), Map.of("hostNames", "ok.example," + names)));
        assertTrue(wrong.getMessage().contains("without a port"), wrong::getMessage);
    }

    @Test
    void aPublicPortAcceptsAnyHostName() {
        AdminPages open = new AdminPages(SERVER, COMMANDS, GUARD, "/commands", PUBLIC);
        Map<String, String> headers = Map.of("host", "zoo.example.org:8080");
        assertEquals(200, statusOf(open, "GET", "/commands/ruok", headers));
    }

    /** The headers that real clients send, for a port that other machines reach. */
    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                // curl and PowerShell
                "zoo1:8080, curl/8.5.0, -, -, -, 200",
                "zoo1:8080, Mozilla/5.0 PowerShell/7.4, -, -, -, 200",
                // A browser with fetch metadata: typed, own link, frame of another site or port, DNS rebinding
                "localhost:8080, Mozilla/5.0, en, none, -, 200",
                "localhost:8080, Mozilla/5.0, en, same-origin, -, 200",
                "localhost:8080, Mozilla/5.0, en, cross-site, -, 403",
                "localhost:8080, Mozilla/5.0, en, same-site, -, 403",
                "other.example:8080, Mozilla/5.0, en, same-origin, -, 403",
                // A browser without it: own link, another site, a suppressed referrer, DNS rebinding
                "192.0.2.1:8080, Mozilla/5.0, en, -, http://192.0.2.1:8080/commands, 200",
                "192.0.2.1:8080, Mozilla/5.0, en, -, http://other.example/, 403",
                "192.0.2.1:8080, Mozilla/5.0, en, -, -, 403",
                "other.example:8080, Mozilla/5.0, en, -, http://other.example:8080/, 403"
            })
    void anotherSiteCannotChangeState(
            String host, String agent, String language, String site, String referrer, int status) {
        Map<String, String> headers =
                new HashMap<>(Map.of("host", host, "user-agent", agent, "sec-fetch-mode", "navigate"));
        headers.put("accept-language", language);
        headers.put("sec-fetch-site", site);
        headers.put("referer", referrer);
        AdminPages open = new AdminPages(SERVER, COMMANDS, GUARD, "/commands", PUBLIC);
        for (String command : List.of("stat_reset", "snapshot")) {
            assertEquals(status, statusOf(open, "GET", "/commands/" + command, headers), command);
        }
        assertEquals(200, statusOf(open, "GET", "/commands/ruok", headers));
    }

    @ParameterizedTest
    @CsvSource({"/commands/ruok, 200", "/commands/dump, 403", "/commands/snapshot, 403", "/commands, 403", "/shown, 403"
    })
    void aRemoteProbeGetsOnlyTheHealthChecks(String path, int status) {
        AdminPages standard = new AdminPages(SERVER, COMMANDS, GUARD, "/commands", LOOPBACK_ONLY);

        assertEquals(
                status,
                standard.answerProbe(request("GET", path, Map.of(), Map.of("host", "zk1:8080")))
                        .status());
    }
}
