package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.console.Browser.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ConsoleTest {
    private static final String API = "/console/api/";

    private ConsoleServer server;
    private Browser guest;
    private Browser ann;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new ConsoleServer(directory, true);
        guest = server.guest();
        ann = server.ann();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void create(String path, String value) {
        Page page = ann.post(API + "create", value, "path", path);
        assertEquals(200, page.status(), page.text());
    }

    private static void assertPage(int status, String part, Page page) {
        assertEquals(status, page.status(), page.text());
        assertTrue(page.text().contains(part), () -> part + " is not in " + page.text());
    }

    @Test
    void theServerListsTheConsoleWithItsPath() {
        assertEquals("/console", server.pages().path());
    }

    @ParameterizedTest
    @CsvSource({
        "/console, text/html",
        "/console/, text/html",
        "/console/main.js, text/javascript",
        "/console/style.css, text/css",
        "/console/icon.svg, image/svg+xml"
    })
    void itsFilesLoadNothingFromElsewhere(String path, String type) {
        Page page = guest.get(path);
        assertEquals(200, page.status());
        assertTrue(page.headers().get("Content-Type").startsWith(type), page.headers()::toString);
        assertTrue(page.headers().get("Content-Security-Policy").startsWith("default-src 'none'; script-src 'self';"));
        assertTrue(!page.text().replace("http://www.w3.org/", "").contains("http://"), page.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/none.js",
                "/console/../Console.class",
                "/console/page/main.js",
                "/console/ace-editor/../main.js",
                "/console/api/none"
            })
    void unknownPageReturns404(String path) {
        Page page = guest.get(path);
        assertPage(404, "error", page);
        assertTrue(page.headers().containsKey("Content-Security-Policy"));
    }

    @Test
    void guestHasAnonymousReadAccess() {
        create("/a", "{}");
        assertPage(200, "\"user\":null,\"reads\":true,\"writes\":false,\"canLogIn\":true", guest.get(API + "visitor"));
        assertPage(200, "\"data\":\"e30=\",\"bytes\":2,\"version\":0", guest.get(API + "znode", "path", "/a"));
        assertPage(200, "\"acl\":[\"world:anyone:cdrwa\"]", guest.get(API + "znode", "path", "/a"));
        assertPage(404, "/b does not exist", guest.get(API + "znode", "path", "/b"));
        assertPage(400, "the path ends with /", guest.get(API + "znode", "path", "/a/"));
        assertPage(400, "the path is missing", guest.get(API + "znode"));
        assertPage(403, "requires a login", guest.post(API + "delete", "", "path", "/a", "version", "0"));
    }

    @Test
    void aclsDetermineVisibleZnodes() {
        Page created = ann.post(API + "create", "mine", "path", "/own", "own", "true");
        assertEquals(200, created.status(), created.text());
        create("/own/child", "");
        assertPage(200, "digest:ann:", ann.get(API + "znode", "path", "/own"));
        assertPage(403, "the ACL of /own", guest.get(API + "znode", "path", "/own"));
        assertPage(403, "the ACL of /own", guest.get(API + "children", "path", "/own"));
        assertPage(200, "\"found\":[],", guest.get(API + "search", "path", "/", "text", "child"));
        assertPage(200, "\"hidden\":1", guest.get(API + "search", "path", "/", "text", "child"));
        assertPage(200, "\"found\":[\"/own/child\"]", ann.get(API + "search", "path", "/", "text", "child"));
    }

    @Test
    void aCachedChildListIsWithheldOnceThePermissionIsRevoked() {
        create("/a", "");
        create("/a/child", "");
        assertPage(200, "child", guest.get(API + "children", "path", "/a", "from", "0"));
        assertPage(200, "", ann.post(API + "acl", "world:anyone:a", "path", "/a", "version", "0"));
        assertPage(403, "the ACL of /a", guest.get(API + "children", "path", "/a", "from", "1"));
    }

    /** A public port shows no znode before a login, even if the ACLs permit everyone. */
    @Test
    void remoteVisitorMustLogIn() {
        Browser other = new Browser(server.pages(), Browser.ELSEWHERE);
        assertPage(200, "\"reads\":false", other.get(API + "visitor"));
        for (String name : List.of("znode", "children", "search")) {
            assertPage(401, "log in", other.get(API + name, "path", "/", "text", "a"));
        }
        assertPage(401, "invalid user name or password", other.post(API + "login", "ann:wrong"));
        assertPage(401, "invalid user name or password", other.post(API + "login", "eve:secret"));
        Page login = other.post(API + "login", "ann:secret");
        assertEquals(200, login.status(), login.text());
        assertTrue(login.headers()
                .get("Set-Cookie")
                .matches("zookit-console-8080=[\\w-]{43}; Path=/console; HttpOnly; SameSite=Strict"));
        assertPage(200, "\"user\":\"ann\",\"reads\":true,\"writes\":true", other.get(API + "visitor"));
        Browser sameCookieElsewhere = new Browser(server.pages(), "192.0.2.8");
        sameCookieElsewhere.headers.putAll(other.headers);
        assertPage(401, "log in", sameCookieElsewhere.get(API + "znode", "path", "/"));
        Map<String, String> before = new LinkedHashMap<>(other.headers);
        assertPage(200, "", other.post(API + "logout", ""));
        other.headers.putAll(before);
        assertPage(401, "log in", other.get(API + "znode", "path", "/"));
    }

    @ParameterizedTest
    @CsvSource({"host, console.example", "x-forwarded-for, 192.0.2.7", "forwarded, for=192.0.2.7"})
    void requestThroughALocalProxyGetsNoGuestAccess(String header, String value) {
        guest.headers.put(header, value);
        assertPage(401, "log in", guest.get(API + "znode", "path", "/"));
    }

    @Test
    void crossSiteRequestsAreRejected() {
        Map<String, String> headers = new LinkedHashMap<>(ann.headers);
        assertPage(403, "cross-site", ann.send("POST", API + "create", "", headers, "path", "/a"));
        headers.put("origin", "http://localhost:3000");
        assertPage(403, "cross-site", ann.send("POST", API + "create", "", headers, "path", "/a"));
        headers.put("origin", "null");
        assertPage(403, "cross-site", ann.send("POST", API + "create", "", headers, "path", "/a"));
        headers.put("sec-fetch-site", "same-site");
        assertPage(403, "cross-site", ann.send("GET", API + "znode", "", headers, "path", "/"));
        assertPage(405, "GET and POST", ann.send("PUT", API + "create", "", headers, "path", "/a"));
        assertPage(404, "/a does not exist", ann.get(API + "znode", "path", "/a"));
    }

    @Test
    void aChangeIsConditionalOnTheDisplayedVersion() {
        create("/a", "one");
        assertPage(200, "\"version\":1", ann.post(API + "set", "two", "path", "/a", "version", "0"));
        assertPage(409, "modified by another client", ann.post(API + "set", "three", "path", "/a", "version", "0"));
        assertPage(409, "modified by another client", ann.post(API + "delete", "", "path", "/a", "version", "0"));
        for (String version : List.of("-1", "none")) {
            assertPage(400, "version", ann.post(API + "set", "three", "path", "/a", "version", version));
        }
        String two = Base64.getEncoder().encodeToString("two".getBytes());
        assertPage(200, two, ann.get(API + "znode", "path", "/a"));
        assertPage(409, "already exists", ann.post(API + "create", "", "path", "/a"));
        assertPage(400, "rejected the request", ann.post(API + "delete", "", "path", "/zookeeper", "version", "0"));
        create("/a/below", "");
        assertPage(409, "has children", ann.post(API + "delete", "", "path", "/a", "version", "1"));
        assertPage(200, "", ann.post(API + "delete", "", "path", "/a/below", "version", "0"));
        assertPage(
                413,
                "exceeds the limit",
                ann.post(API + "set", "x".repeat((1 << 20) + 1), "path", "/a", "version", "1"));
        assertPage(200, "", ann.post(API + "delete", "", "path", "/a", "version", "1"));
        assertPage(404, "does not exist", ann.get(API + "znode", "path", "/a"));
    }

    private static List<String> fieldValues(String field, String text) {
        List<String> found = new ArrayList<>();
        Matcher each = Pattern.compile("\"" + field + "\":\"([^\"]*)\"").matcher(text);
        while (each.find()) {
            found.add(each.group(1));
        }
        return found;
    }

    @Test
    void childrenArePagedByName() {
        create("/list", "");
        for (int i = 9; i >= 0; i--) {
            create("/list/n" + i, "");
        }
        create("/list/n4/below", "");
        Page first = guest.get(API + "children", "path", "/list", "count", "4");
        assertPage(200, "\"total\":10,\"from\":0", first);
        assertEquals(List.of("n0", "n1", "n2", "n3"), fieldValues("name", first.text()));
        Page second = guest.get(API + "children", "path", "/list", "count", "4", "from", "4");
        assertPage(200, "{\"name\":\"n4\",\"children\":1,\"bytes\":0,\"ephemeral\":false}", second);
        Page pageWithN9 = guest.get(API + "children", "path", "/list", "count", "4", "from", "1", "at", "n9");
        assertPage(200, "\"from\":8", pageWithN9);
        assertEquals(List.of("n8", "n9"), fieldValues("name", pageWithN9.text()));
        assertPage(200, "\"children\":[]", guest.get(API + "children", "path", "/list", "from", "400"));
    }

    private String listIdAt(String from) {
        String text = guest.get(API + "children", "path", "/list", "count", "1", "from", from)
                .text();
        return text.substring(text.indexOf("\"list\":"), text.indexOf(",\"total\":2,"));
    }

    /** The number of children may stay the same while they change, as in a job queue. */
    @Test
    void listIdentifierChangesWhenTheChildrenChange() {
        for (String path : List.of("/list", "/list/a", "/list/b")) {
            create(path, "");
        }
        String list = listIdAt("0");
        assertEquals(list, listIdAt("1"));
        assertEquals(list, listIdAt("0"), "read again with the same names");
        assertPage(200, "", ann.post(API + "delete", "", "path", "/list/a", "version", "0"));
        create("/list/c", "");
        assertEquals(list, listIdAt("1"), "later pages use the cached list");
        assertNotEquals(list, listIdAt("0"));
    }

    @Test
    void searchContinuesUntilItHasVisitedEverything() {
        create("/shop", "");
        create("/shop/orders", "Anna &amp; Bob");
        create("/shop/orders/Order.json", "{\"who\": \"anna\"}");
        assertPage(
                200,
                "\"found\":[\"/shop/orders\",\"/shop/orders/Order.json\"],\"seen\":7,\"hidden\":0,\"done\":true",
                guest.get(API + "search", "path", "/", "text", "order"));
        assertPage(200, "[\"/shop/orders/Order.json\"]", guest.get(API + "search", "path", "/", "text", "*.JSON"));
        assertPage(200, "\"found\":[]", guest.get(API + "search", "path", "/", "text", "anna"));
        Page values = guest.get(API + "search", "path", "/shop", "text", "anna", "values", "true");
        assertPage(200, "[\"/shop/orders\",\"/shop/orders/Order.json\"],\"seen\":3", values);
        // Searches are numbered. The fourth can be continued, and the first has been discarded.
        assertPage(200, "\"found\":[],\"seen\":3", guest.get(API + "search", "id", "4"));
        assertPage(404, "start it again", guest.get(API + "search", "id", "1"));
        assertPage(400, "text is empty", guest.get(API + "search", "path", "/", "text", " "));
    }

    @Test
    void tablesListClientsMembersAndMetrics() {
        assertPage(200, "\"znode_count\":5", guest.get(API + "metrics"));
        assertPage(200, "\"rows\":[]", guest.get(API + "members"));
        assertPage(200, "\"total\":0,\"rows\":[]", guest.get(API + "watches"));
        guest.get(API + "znode", "path", "/");
        Page sessions = guest.get(API + "sessions", "filter", "127.0.0.1");
        assertPage(200, "\"total\":1,", sessions);
        assertTrue(fieldValues("session", sessions.text()).get(0).matches("0x[0-9a-f]+"), sessions::text);
        assertPage(200, "\"total\":0,", guest.get(API + "sessions", "filter", "none"));
    }

    @Test
    void withoutItsSettingNothingIsWritten(@TempDir Path other) {
        try (ConsoleServer readOnly = new ConsoleServer(other, false)) {
            Browser user = readOnly.ann();
            assertPage(200, "\"user\":\"ann\",\"reads\":true,\"writes\":false", user.get(API + "visitor"));
            assertPage(403, "management.console.writes", user.post(API + "create", "", "path", "/a"));
            assertPage(404, "/a does not exist", user.get(API + "znode", "path", "/a"));
        }
    }

    @Test
    void longNamesAreAbbreviatedInAPageAndPagedInASearch() {
        create("/long", "");
        for (int i = 0; i < 20; i++) {
            create("/long/" + i + "n".repeat(300_000), "");
        }
        Page children = guest.get(API + "children", "path", "/long");
        assertPage(200, "… (300001 characters)", children);
        assertTrue(children.text().length() < 100_000);
        Page found = guest.get(API + "search", "path", "/long", "text", "nnn");
        assertPage(200, "\"done\":false", found);
        assertTrue(found.text().length() < 3 * ResponseLimits.PAGE_CHARS);
    }

    @Test
    void aCachedListWithoutChildrenIsChargedForItsPath() {
        String path = "/" + "p".repeat(10_000);
        create(path, "");
        assertPage(200, "", guest.get(API + "children", "path", path));
        assertTrue(server.metrics().stream()
                .anyMatch(metric -> metric.name().endsWith("plugin_memory_bytes")
                        && metric.samples().get(0).value() > path.length()));
    }
}
