package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Chromium;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console of a standalone server in a browser. Screenshots are saved in {@code assembly/tests/target/console}. */
class ConsoleIT {
    /** Both users have the password secret. */
    private static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

    private static final int MANY = 100_000;
    private static final String MARKUP =
            "<img src=x onerror=\"document.title='run'\"><script>document.title='run'</script>";
    private static final String ROWS = "[...document.querySelectorAll('#tree [role=treeitem]')]";
    private static final String CHOSEN = "document.querySelector('#tree [aria-selected=true]')?.textContent";
    private static final String EDITOR = "document.querySelector('.editor').env.editor";

    private static Member server;
    private static Client client;
    private static Chromium browser;
    private static String console;
    private static List<String> fixture;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Optional<Path> program = Chromium.installed();
        assumeTrue(
                program.isPresent(),
                "THE CONSOLE IS NOT TESTED IN A BROWSER: there is no chromium on the path; Debian's package chromium brings it");
        int port = Ports.free();
        server = Member.standalone(
                Distribution.built(),
                directory.resolve("server"),
                "admin.serverPort=" + port,
                "admin.hostNames=remote.localhost",
                "management.console.users=ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=," + SUPER_DIGEST,
                "DigestAuthenticationProvider.superDigest=" + SUPER_DIGEST,
                "management.console.writes=true");
        console = "http://localhost:" + port + "/console";
        client = Client.connect(server);
        fill(client.zk());
        fixture = pathsBelow("/");
        browser = Chromium.start(program.get(), Files.createDirectory(directory.resolve("browser")));
    }

    private static void fill(ZooKeeper zk) throws Exception {
        for (String path : List.of("/brokers", "/config", "/jobs", "/locks", "/shop", "/shop/orders")) {
            create(zk, path, new byte[0]);
        }
        create(
                zk,
                "/config/limits.json",
                "{\"orders\":{\"perSecond\":250,\"id\":12345678901234567890},\"regions\":[\"eu\",\"us\"]}");
        create(zk, "/config/logging.xml", "<logging><level>info</level></logging>");
        create(zk, "/config/motd", MARKUP);
        create(zk, "/config/<b>bold", "one\r\ntwo");
        create(zk, "/locks/100%#?", "odd");
        create(zk, "/config/since", "1735689600000");
        create(zk, "/config/counter", HexFormat.of().parseHex("0000000000000102"));
        zk.create(
                "/brokers/1",
                "host-1:9092".getBytes(StandardCharsets.UTF_8),
                Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL);
        zk.getData("/config/motd", (Watcher) event -> {}, null);
        List<Op> together = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            together.add(
                    Op.create(String.format("/jobs/job-%06d", i), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            if (together.size() == 5_000) {
                zk.multi(together);
                together.clear();
            }
        }
    }

    private static void create(ZooKeeper zk, String path, String value) throws Exception {
        create(zk, path, value.getBytes(StandardCharsets.UTF_8));
    }

    private static void create(ZooKeeper zk, String path, byte[] value) throws Exception {
        zk.create(path, value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** Lists the descendants of a znode, children before their parents. Skips the jobs, which no test changes. */
    private static List<String> pathsBelow(String parent) throws Exception {
        List<String> paths = new ArrayList<>();
        for (String name : client.zk().getChildren(parent, false)) {
            String path = (parent.equals("/") ? "/" : parent + "/") + name;
            if (!path.equals("/jobs")) {
                paths.addAll(pathsBelow(path));
            }
            paths.add(path);
        }
        return paths;
    }

    /** The tests share one server, and some search or count all znodes, so each test must start with the same tree. */
    @AfterEach
    void deleteCreatedZnodes() throws Exception {
        client.zk()
                .multi(pathsBelow("/").stream()
                        .filter(path -> !fixture.contains(path))
                        .map(path -> Op.delete(path, -1))
                        .toList());
    }

    @AfterAll
    static void stop() {
        for (AutoCloseable each : new AutoCloseable[] {browser, client, server}) {
            try {
                if (each != null) {
                    each.close();
                }
            } catch (Exception failure) {
                throw new AssertionError(failure);
            }
        }
    }

    @BeforeEach
    void size() {
        browser.setViewport(1100, 640, false);
    }

    /** Fails on content security policy violations and script errors. */
    @AfterEach
    void assertNoBrowserErrors() {
        List<String> complaints = new ArrayList<>(browser.complaints());
        // Tests provoke invalid input, denials, conflicts and missing znodes, and a logout interrupts a running poll.
        complaints.removeIf(
                each -> each.matches("(?s).*status of (400|401|403|404|409|503).*") && each.contains("/console/api/"));
        browser.complaints().clear();
        assertEquals(List.of(), complaints);
    }

    private static void open(String place) {
        browser.open("about:blank");
        browser.open(console + "#/" + place);
    }

    /** Opens a znode, and waits until its value is shown. */
    private static String value(String path) {
        open("znodes" + path);
        browser.until("document.querySelector('#znode h2')?.textContent === " + Chromium.quoted(path));
        return browser.value(
                        "document.querySelector('#znode .kind').textContent + '\\n' + document.querySelector('#znode pre').textContent")
                .toString();
    }

    @Test
    void valuesAreRenderedByDetectedFormat() {
        assertEquals("""
                JSON, 76 bytes
                {
                  "orders": {
                    "perSecond": 250,
                    "id": 12345678901234567890
                  },
                  "regions": [
                    "eu",
                    "us"
                  ]
                }""", value("/config/limits.json"));
        assertEquals("XML, 38 bytes\n<logging>\n<level>info</level>\n</logging>", value("/config/logging.xml"));
        assertEquals("number, as a time 2025-01-01T00:00:00.000Z, 13 bytes\n1735689600000", value("/config/since"));
        assertEquals(
                "binary, as a number 258, 8 bytes\n00000000  00 00 00 00 00 00 01 02" + " ".repeat(26) + "........",
                value("/config/counter"));
    }

    @Test
    void markupInZnodeDataIsRenderedAsText() {
        assertTrue(value("/config/motd").replace("\n", "").endsWith(MARKUP));
        browser.until(ROWS + ".some(row => row.textContent === '<b>bold')");
        assertTrue(browser.value("document.title").toString().endsWith("Zookit console"));
        assertEquals(0, browser.value("document.querySelectorAll('main img, b, script:not([src])').length"));
    }

    @Test
    void aDirectionOverrideInAPathIsShownAsAnEscape() throws Exception {
        create(client.zk(), "/shop/a\u202eb", "");
        open("znodes/shop/a%E2%80%AEb");
        browser.until("document.querySelector('#znode h2')?.textContent === " + Chromium.quoted("/shop/a\\u202eb"));
        assertEquals(false, browser.value("document.body.innerText.includes('\u202e')"));
    }

    @Test
    void aTableSortsAndHidesZeros() {
        String values = "[...document.querySelectorAll('#numbers td.number')].map(cell => Number(cell.textContent))";
        open("metrics");
        browser.click("summary", "All metrics");
        browser.click("#numbers th button", "Value");
        assertEquals(
                true,
                browser.value(values + ".every((value, i, all) => value !== 0 && (i === 0 || all[i - 1] >= value))"));
    }

    @Test
    void everythingIsReachedByKeyboard() {
        value("/");
        for (int i = 0; i < 10 && !"tree".equals(browser.value("document.activeElement.id")); i++) {
            browser.press("Tab");
        }
        assertEquals("tree", browser.value("document.activeElement.id"));
        assertNotEquals("none", browser.value("getComputedStyle(document.activeElement).outlineStyle"));
        browser.press("Home");
        browser.press("ArrowDown");
        browser.press("ArrowDown");
        browser.press("ArrowRight");
        browser.until(ROWS + ".some(row => row.textContent === 'since')");
        browser.press("ArrowRight");
        browser.until("document.querySelector('#znode h2').textContent === '/config/<b>bold'");
        assertEquals(
                "3 6 1 true <b>bold",
                browser.value("(row => ['aria-level', 'aria-setsize', 'aria-posinset', 'aria-selected']"
                        + ".map(name => row.getAttribute(name)).join(' ') + ' ' + row.textContent)"
                        + "(document.getElementById(document.activeElement.getAttribute('aria-activedescendant')))"));
        browser.press("ArrowLeft");
        browser.press("ArrowLeft");
        browser.until(ROWS + ".every(row => row.textContent !== 'since')");
        assertEquals("▸config6", browser.value(CHOSEN));
        browser.value("document.getElementById('tab-znodes').focus()");
        browser.press("ArrowRight");
        browser.until("!document.getElementById('sessions').hidden && document.activeElement.id === 'tab-sessions'");
    }

    @Test
    void hugeListRendersOnlyVisibleRows() {
        value("/jobs");
        browser.value("document.getElementById('tree').focus()");
        browser.press("ArrowRight");
        browser.until(ROWS + ".some(row => row.textContent === 'job-000000')");
        browser.value("document.getElementById('tree').scrollTop = 1300000");
        browser.until(ROWS + ".some(row => row.textContent.startsWith('job-05'))");
        assertTrue((int) browser.value(ROWS + ".length") < 60);
        value("/jobs/job-099999");
        assertEquals("job-099999", browser.value(CHOSEN));
    }

    private static void search(String text, boolean values) {
        browser.value("document.querySelector('#search [name=text]').value = " + Chromium.quoted(text));
        browser.value("document.querySelector('#search [name=values]').checked = " + values);
        browser.click("#search button", "Search");
    }

    @Test
    void searchCoversTheWholeTree() {
        value("/");
        search("*-09999?", false);
        browser.until("document.querySelector('#found [role=status]')?.textContent.startsWith('10 found, 100,0')");
        browser.click("#found li button", "job-099995");
        browser.until("document.querySelector('#znode h2').textContent === '/jobs/job-099995'");
        assertEquals("job-099995", browser.value(CHOSEN));
        search("100%", false);
        browser.click("#found li button", "100%#?");
        browser.until("document.querySelector('#znode h2').textContent === '/locks/100%#?'");
        search("ONERROR", true);
        browser.until("document.querySelector('#found [role=status]')?.textContent.startsWith('1 found, 100,0')");
        assertEquals("/config/motd", browser.value("document.querySelector('#found li').textContent"));
    }

    /** Another tab of the same user reloads the list, which then has the same length but another first name. */
    @Test
    void searchResultIsSelectableAfterItsSiblingsChange() throws Exception {
        for (String path : List.of("/queue", "/queue/1", "/queue/1/old", "/queue/2", "/queue/2/wanted")) {
            create(client.zk(), path, "");
        }
        value("/queue/1/old");
        client.zk().delete("/queue/1/old", -1);
        client.zk().delete("/queue/1", -1);
        create(client.zk(), "/queue/3", "");
        browser.value("fetch('/console/api/children?path=/queue').then(answer => answer.text())");
        search("wanted", false);
        browser.click("#found li button", "/queue/2/wanted");
        browser.until("document.querySelector('#znode h2').textContent === '/queue/2/wanted'");
        assertEquals("wanted", browser.value(CHOSEN));
    }

    private static void logIn() {
        logIn("ann");
    }

    private static void logIn(String user) {
        value("/config");
        browser.click("#login", "Log in");
        enterPassword(user);
        browser.until("[...document.querySelectorAll('#znode button')].some(button => button.textContent === 'Edit')");
    }

    private static void enterPassword(String user) {
        browser.type(user);
        browser.press("Tab");
        browser.type("secret");
        browser.press("Enter");
        browser.until("document.getElementById('user').textContent === '" + user + "'");
    }

    private static void edit(String text) {
        browser.click("#znode button", "Edit");
        browser.until(EDITOR);
        browser.value(EDITOR + ".setValue(" + Chromium.quoted(text) + ")");
    }

    private static void logOut() {
        browser.click("#login", "Log out");
        browser.until("document.getElementById('login').textContent === 'Log in'");
    }

    @Test
    void anEditIsConditionalOnTheDisplayedVersion() throws Exception {
        ZooKeeper zk = client.zk();
        create(zk, "/shop/title", "Chairs");
        logIn();
        value("/shop/title");
        edit("Chairs\n& tables");
        zk.setData("/shop/title", "Sofas".getBytes(StandardCharsets.UTF_8), -1);
        browser.until("!document.querySelector('#znode .callout').hidden");
        browser.click("#znode button", "Save");
        browser.awaitText("#notice", "/shop/title was modified by another client");
        browser.click("#znode button", "Cancel");
        browser.click("dialog button", "Discard");
        browser.until("document.querySelector('#znode pre')?.textContent === 'Sofas'");
        edit("Chairs\n& tables");
        browser.click("#znode button", "Save");
        browser.until("document.querySelector('#znode pre')?.textContent === 'Chairs\\n& tables'");
        assertEquals("Chairs\n& tables", new String(zk.getData("/shop/title", false, null), StandardCharsets.UTF_8));
        browser.click("#znode button", "Delete");
        browser.click("dialog button.main", "Delete");
        browser.until("document.querySelector('#znode h2').textContent === '/shop'");
        assertEquals(List.of("orders"), zk.getChildren("/shop", false));
        logOut();
    }

    @Test
    void editingAValuePreservesItsUneditedBytes() throws Exception {
        ZooKeeper zk = client.zk();
        logIn();
        browser.click("#znode button", "New child");
        browser.type("lines");
        browser.press("Enter");
        browser.until("document.querySelector('#znode h2').textContent === '/config/lines'");
        zk.setData("/config/lines", "\ufeffone\r\ntwo".getBytes(StandardCharsets.UTF_8), -1);
        assertTrue(value("/config/lines").startsWith("text, "));
        assertEdit("\ufeffone\r\ntwo", "navigateFileEnd(), editor.insert('!\\nthree')", "\ufeffone\r\ntwo!\r\nthree");
        assertEdit("a\r\nb\nc\rd\r\n", "navigateFileStart()", "a\r\nb\nc\rd\r\n");
        assertEdit("a\r\nb\nc\rd\r\n", "navigateTo(1, 1), editor.insert('!')", "a\r\nb!\nc\rd\r\n");
        assertEdit("a\r\nb\nc\rd\r\n", "setValue('b\\nc\\nd!\\n')", "b\nc\rd!\r\n");
        assertEdit("{\r\n\"a\":1}", "replace('2', {needle: '1'})", "{\r\n\"a\":2}");
        assertEdit("\0\r\n", "setValue(editor.getValue() + ' 41')", "\0\r\nA");
        logOut();
    }

    /** Opens the editor on a value, calls a method of Ace, and saves the result. */
    private static void assertEdit(String before, String call, String after) throws Exception {
        int version =
                client.zk().setData("/config/lines", Client.bytes(before), -1).getVersion();
        value("/config/lines");
        browser.click("#znode button", "Edit");
        browser.until(EDITOR);
        browser.value("void (editor => (editor." + call + "))(" + EDITOR + ")");
        browser.click("#znode button", "Save");
        browser.awaitText("#znode dl", "data " + (version + 1) + " ");
        assertArrayEquals(Client.bytes(after), client.zk().getData("/config/lines", false, null));
    }

    @Test
    void repeatedClicksWriteOnce() throws Exception {
        create(client.zk(), "/shop/title", "Chairs");
        logIn();
        value("/shop/title");
        edit("Tables");
        browser.value("(save => [save.click(), save.click()])(" + browser.awaitElement("#znode button", "Save") + ")");
        browser.awaitText("#znode dl", "data 1 ");
        assertEquals(1, requestCount("api/set"));
        assertEquals(true, browser.value("document.getElementById('notice').hidden"));

        // If the first click opens a dialog, the second one must not confirm it.
        browser.clickWithMouse("#znode button", "Delete", 1);
        browser.clickWithMouse("dialog button.main", "Delete", 2);
        assertEquals(false, browser.value("document.querySelector('dialog button.main').disabled"));
        assertNotNull(client.zk().exists("/shop/title", false));
        browser.clickWithMouse("dialog button.main", "Delete", 1);
        browser.awaitText("#notice", "Deleted /shop/title");
        logOut();
    }

    /** Holds back the requests whose URL contains a text, until the page's function {@code release} is called. */
    private static void holdRequests(String part) {
        browser.value("""
                void ((send, part, released) => {
                  globalThis.held = 0;
                  globalThis.fetch = async (url, options) => {
                    if (url.includes(part)) {
                      held++;
                      await released;
                    }
                    return send(url, options);
                  };
                })(fetch, %s, new Promise(resolve => globalThis.release = resolve))""".formatted(Chromium.quoted(part)));
    }

    /**
     * Delivers the next request whose URL contains a text, but loses its response.
     *
     * @param staysOffline whether all further requests fail, until the page's variable {@code offline} is reset
     */
    private static void loseResponse(String part, boolean staysOffline) {
        browser.value("""
                void ((send, part, staysOffline) => {
                  globalThis.fetch = async (url, options) => {
                    const response = !globalThis.offline && await send(url, options);
                    if (response && !(part && url.includes(part))) {
                      return response;
                    }
                    if (response) {
                      part = null;
                      globalThis.offline = staysOffline;
                    }
                    throw new TypeError('Failed to fetch');
                  };
                })(fetch, %s, %s)""".formatted(Chromium.quoted(part), staysOffline));
    }

    private static String data(String path) throws Exception {
        return Client.text(client.zk().getData(path, false, null));
    }

    @Test
    void noActionAppliesToAZnodeThatTheUserHasLeft() throws Exception {
        String deleteButton =
                "[...document.querySelectorAll('#znode button')].find(each => each.textContent === 'Delete')";
        logIn();
        value("/config/motd");
        holdRequests("api/znode");
        browser.click("#tree [role=treeitem]", "since");
        browser.value(deleteButton + ".click()");
        browser.until("held > 0 && getComputedStyle(document.querySelector('#znode pre')).opacity < 1");
        browser.screenshot("loading");
        browser.value("release()");
        browser.awaitText("#znode h2", "/config/since");
        assertEquals(0, requestCount("api/preview-delete"));

        holdRequests("api/count");
        browser.value("void (globalThis.pressed = " + deleteButton + ").click()");
        browser.until("held > 0");
        browser.click("#tree [role=treeitem]", "counter");
        browser.awaitText("#znode h2", "/config/counter");
        browser.value("release()");
        browser.until("!pressed.ariaDisabled");
        assertEquals(
                true, browser.value("!document.querySelector('dialog') && document.getElementById('notice').hidden"));
        logOut();
    }

    private static Object requestCount(String part) {
        return browser.value("performance.getEntriesByType('resource').filter(each => each.name.includes("
                + Chromium.quoted(part) + ")).length");
    }

    @Test
    void aWriteWhoseResponseIsLostSucceeds() throws Exception {
        logIn("super");
        value("/shop");
        browser.click("#znode button", "New child");
        browser.type("title");
        loseResponse("api/create", false);
        browser.click("dialog button", "Create");
        browser.awaitText("#znode h2", "/shop/title");

        edit("Tables");
        loseResponse("api/set", false);
        browser.click("#znode button", "Save");
        browser.awaitText("#znode dl", "data 1 ");

        browser.click("#znode button", "History");
        browser.click(".changes button", "Revert");
        loseResponse("api/set", false);
        browser.click("dialog button", "Revert");
        browser.awaitText("#notice", "Reverted /shop/title");

        value("/shop");
        browser.click("#znode button", "New child");
        browser.type("title");
        browser.click("dialog button", "Create");
        browser.awaitText("dialog", "/shop/title already exists");
        browser.click("dialog button", "Cancel");
        browser.click("dialog button", "Discard");
        browser.until("!document.querySelector('dialog')");

        value("/shop/title");
        browser.click("#znode button", "Delete");
        loseResponse("api/delete", false);
        browser.click("dialog button.main", "Delete");
        browser.awaitText("#notice", "Deleted /shop/title");

        open("history/shop/title");
        browser.click(".changes button", "Undelete");
        loseResponse("dryRun=false", false);
        browser.click("dialog button", "Restore");
        browser.awaitText("dialog", "may or may not have been applied");
        browser.click("dialog button", "Restore");
        browser.awaitText("#notice", "1 znode had been restored already");
        logOut();
    }

    @Test
    void aSaveThatCannotBeConfirmedAtOnceIsNotBlamedOnAnotherClient() throws Exception {
        create(client.zk(), "/shop/title", "Chairs");
        logIn();
        value("/shop/title");
        saveIntoOutage("Tables");
        browser.screenshot("unconfirmed");
        browser.value("offline = false");
        browser.awaitText("#notice", "The earlier save of /shop/title was applied");
        browser.awaitText("#znode dl", "data 1 ");

        // The user continues to type, and saves before a poll has noticed the earlier save.
        holdRequests("api/stats");
        saveIntoOutage("Sofas");
        browser.value(EDITOR + ".setValue('Sofas and beds')");
        browser.value("offline = false");
        browser.click("#znode button", "Save");
        browser.awaitText("#znode dl", "data 3 ");
        assertEquals("Sofas and beds", data("/shop/title"));
        logOut();
    }

    private static void saveIntoOutage(String text) {
        edit(text);
        loseResponse("api/set", true);
        browser.click("#znode button", "Save");
        browser.awaitText("#notice", "may or may not have been applied");
    }

    @Test
    void aCorrectedFileIsPreviewedAgain(@TempDir Path files) throws Exception {
        String top = "{\"path\":\"/\",\"data\":\"top\",\"acl\":[\"world:anyone:cdrwa\"]}\n";
        String end = "{\"zookit\":\"end of export\"}\n";
        Path file = Files.writeString(files.resolve("app.jsonl"), top + "{\n" + end);
        logIn();
        browser.click("#znode button", "Import");
        browser.chooseFile(file);
        browser.value("document.querySelector('dialog [name=path]').value = '/missing/app'");
        browser.click("dialog button", "Preview");
        browser.awaitText("dialog [role=alert]", "choose the file again");
        browser.screenshot("import-invalid");

        // The file stays chosen after a mistake in the target, and then changes.
        browser.chooseFile(Files.writeString(file, top + end));
        browser.click("dialog button", "Preview");
        browser.awaitText("dialog [role=alert]", "/missing");
        Files.writeString(file, top + top.replace("\"/\"", "\"/child\"") + end);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
        browser.value("document.querySelector('dialog [name=path]').value = '/shop/app'");
        browser.click("dialog button", "Preview");
        browser.awaitText("dialog [role=alert]", "app.jsonl has changed");

        browser.chooseFile(file);
        browser.click("dialog button", "Preview");
        browser.awaitText("dialog", "New znodes2");
        browser.click("dialog button", "Import");
        browser.awaitText("#notice", "Created 2 znodes.");
        logOut();
    }

    @Test
    void aRevertInsideAMultiRestoresTheValueThatItsCardShows() throws Exception {
        String path = "/locks/batch";
        client.zk()
                .multi(List.of(
                        Op.create(path, Client.bytes("one\r\n"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.setData(path, Client.bytes("two\r\n"), -1),
                        Op.delete(path, -1),
                        Op.create(path, Client.bytes("three\r\n"), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.setData(path, Client.bytes("four\r\n"), -1),
                        Op.setData(path, Client.bytes("five\r\n"), -1)));
        logIn("super");
        for (List<String> change : List.of(List.of("one", "two"), List.of("four", "five"), List.of("three", "four"))) {
            open("history" + path);
            String diff = "-" + change.get(0) + "\n+" + change.get(1) + "\n";
            browser.value(browser.awaitElement(".changes li", diff) + ".querySelector('button').click()");
            browser.click("dialog button", "Revert");
            browser.awaitText("#notice", "Reverted " + path);
            assertEquals(change.get(0) + "\r\n", data(path));
        }
        assertEquals(false, browser.value("document.querySelector('.changes').textContent.includes('Undelete')"));
        browser.screenshot("multi");
        value(path);
        logOut();
    }

    @Test
    void aPersistentWatchCountsOnceAndAClosedSessionLeavesNoError() throws Exception {
        try (Client doomed = Client.connect(server)) {
            String id = "0x" + Long.toHexString(doomed.zk().getSessionId());
            doomed.zk().addWatch("/shop", AddWatchMode.PERSISTENT);
            doomed.zk().getData("/locks", true, null);
            doomed.zk().getChildren("/locks", true);
            logIn("super");
            open("sessions/" + id);
            browser.awaitText("#sessions dl", "Watches3");
            assertEquals("Watched paths", browser.value("document.querySelector('#sessions h3').textContent"));
            browser.click("#sessions button", "Close session");
            browser.click("dialog [name=now]", "");
            loseResponse("api/close-session", false);
            browser.click("dialog button", "Close session");
            browser.awaitText("#notice", "Session " + id + " has ended");
            browser.screenshot("session-closed");
            assertEquals(0, browser.value("document.querySelectorAll('#sessions [role=alert]').length"));
            assertEquals(
                    false,
                    browser.value("document.querySelector('#sessions tbody').textContent.includes('" + id + "')"));
        }
        value("/config");
        logOut();
    }

    @Test
    void anEmptyOrFailedSearchEnds() {
        value("/");
        loseResponse("api/search", false);
        search("order", false);
        browser.awaitText("#found", "The search failed");
        search(" ", false);
        assertEquals(
                true,
                browser.value("document.getElementById('found').hidden && document.getElementById('notice').hidden"));
    }

    @Test
    void aDeleteThatAnAclWouldStopIsNotOffered() throws Exception {
        ZooKeeper zk = client.zk();
        // The ACL is found only in a later step of the preview.
        create(zk, "/jobs/job-099999/kept", "");
        zk.setACL(
                "/jobs/job-099999",
                Collections.singletonList(new ACL(Perms.READ | Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)),
                -1);
        try {
            logIn();
            value("/jobs");
            browser.click("#znode button", "Delete");
            browser.awaitText("#notice", "The ACL of /jobs/job-099999 does not allow deleting /jobs/job-099999/kept");
            browser.screenshot("delete-denied");
            assertEquals(0, browser.value("document.querySelectorAll('dialog').length"));
            assertEquals(MANY + 1, zk.getAllChildrenNumber("/jobs"));
        } finally {
            zk.setACL("/jobs/job-099999", Ids.OPEN_ACL_UNSAFE, -1);
            zk.delete("/jobs/job-099999/kept", -1);
        }
        logOut();
    }

    /** A browser is a guest without a login only under the name localhost, so its writes then get 403, and others get 401. */
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "remote.localhost"})
    void aWriteAsksForALoginThatHasEndedAndKeepsTheInput(String host) throws Exception {
        String endLogin = "fetch('/console/api/logout', {method: 'POST'}).then(response => response.text())";
        browser.open("about:blank");
        browser.open(console.replace("localhost", host) + "#/znodes/shop");
        browser.click("#login:not([hidden])", "Log in");
        enterPassword("ann");
        browser.click("#znode button", "New child");
        browser.type("draft");
        browser.value(endLogin);
        browser.click("dialog button", "Create");
        browser.awaitText("dialog:last-of-type", "Your login has ended");
        browser.screenshot("login-" + host);
        enterPassword("ann");
        browser.awaitText("#znode h2", "/shop/draft");

        edit("kept");
        browser.value(endLogin);
        browser.click("#znode button", "Save");
        browser.click("dialog button", "Cancel");
        browser.awaitText("#login", "Log in");
        browser.click("#znode button", "Save");
        browser.awaitText("dialog", "Your login has ended");
        enterPassword("ann");
        browser.awaitText("#znode dl", "data 1 ");
        assertEquals("kept", Client.text(client.zk().getData("/shop/draft", false, null)));
        logOut();
    }

    @Test
    void clientsWatchesMembersAndMetricsHaveViews() {
        open("sessions");
        browser.until("document.querySelector('#sessions tbody').textContent.includes('0x"
                + Long.toHexString(client.zk().getSessionId()) + "')");
        open("watches");
        browser.until("document.querySelector('#watches tbody').textContent.includes('/config/motd')");
        open("");
        browser.awaitText("#summary", "Standalone");
        open("metrics");
        browser.until("document.querySelector('#metrics [aria-label^=\"Znodes: now 100K\"] polyline')");
        browser.until("document.querySelector('#metrics [aria-label^=\"Heap used\"] polyline')");
        browser.click("summary", "All metrics");
        browser.until("document.querySelector('#numbers').textContent.includes('znode_count')");
    }

    @Test
    void unsavedEditsSurviveNavigationUnlessDiscarded() throws Exception {
        create(client.zk(), "/shop/orders/draft", "{}");
        logIn();
        value("/shop/orders/draft");
        edit("{\"open\": tru}");
        browser.awaitText("#znode .invalid", "Invalid JSON");
        browser.until("document.querySelector('.ace_gutter .ace_error')");
        browser.screenshot("editor");
        browser.click("#znode button", "Save");
        browser.awaitText("dialog", "Save invalid JSON?");
        browser.click("dialog button", "Cancel");
        browser.until("!document.querySelector('dialog')");
        for (String leave : List.of(
                "location.hash = '#/znodes/locks'",
                ROWS + "[0].click()",
                "document.getElementById('tab-overview').click()")) {
            browser.value(leave);
            browser.click("dialog button", "Keep editing");
            browser.until("!document.querySelector('dialog') && location.hash === '#/znodes/shop/orders/draft' && "
                    + CHOSEN + " === 'draft'");
            assertEquals("{\"open\": tru}", browser.value(EDITOR + ".getValue()"));
        }
        browser.value("location.hash = '#/znodes/config/since'");
        browser.click("dialog button", "Discard");
        browser.until(CHOSEN + " === 'since'");
        browser.value("history.back()");
        browser.until(CHOSEN + " === 'draft' && document.querySelector('#znode pre').textContent === '{}'");
        assertEquals(0, client.zk().exists("/shop/orders/draft", false).getVersion());
        logOut();
    }

    @Test
    void changesByOtherClientsAppearWithoutReloading() throws Exception {
        ZooKeeper zk = client.zk();
        for (String path : List.of("/live", "/live/m", "/live/m/value")) {
            create(zk, path, "first");
        }
        value("/live/m/value");
        create(zk, "/live/a", "");
        zk.setData("/live/m/value", "second".getBytes(StandardCharsets.UTF_8), -1);
        browser.awaitText("#znode pre", "second");
        browser.until(ROWS + ".some(row => row.textContent === 'a') && " + CHOSEN + " === 'value'");
        zk.delete("/live/m/value", -1);
        browser.awaitText("#znode", "/live/m/value does not exist");
        browser.until(ROWS + ".every(row => row.textContent !== 'value') && !" + CHOSEN);
        create(zk, "/live/m/value", "third");
        browser.until("document.querySelector('#znode pre').textContent === 'third' && " + CHOSEN + " === 'value'");
    }

    @Test
    void theHistoryShowsDiffsAndUndoesADeletion() throws Exception {
        ZooKeeper zk = client.zk();
        create(zk, "/lost", "");
        create(zk, "/lost/limit", "old");
        zk.setData("/lost/limit", MARKUP.getBytes(StandardCharsets.UTF_8), -1);
        zk.delete("/lost/limit", -1);
        zk.delete("/lost", -1);
        logIn();
        open("history/lost");
        browser.awaitText("#history", "add DigestAuthenticationProvider.superDigest");
        value("/config");
        logOut();
        logIn("super");
        open("znodes/lost");
        browser.awaitText("#znode", "/lost does not exist");
        browser.click("#znode button", "History");
        browser.until("[...document.querySelectorAll('.diff')].some(diff => diff.textContent.includes("
                + Chromium.quoted("-old\n+" + MARKUP) + "))");
        assertEquals(0, browser.value("document.querySelectorAll('main img').length"));
        browser.awaitText("#deletions", "/lost2");
        browser.screenshot("history");
        browser.click(".changes button", "Undelete");
        browser.awaitText("dialog", "To be restored2");
        assertNull(zk.exists("/lost", false));
        browser.click("dialog button", "Restore");
        browser.awaitText("#notice", "Restored 2 znodes");
        browser.until(CHOSEN + ".includes('lost')");
        assertEquals(MARKUP, new String(zk.getData("/lost/limit", false, null), StandardCharsets.UTF_8));
        logOut();
    }

    @Test
    void oneOfSeveralDeletionsIsChosenFromTheList() throws Exception {
        ZooKeeper zk = client.zk();
        for (String path : List.of("/locks/jobs", "/locks/jobs/old", "/locks/jobs/old/a")) {
            create(zk, path, "");
        }
        ZKUtil.deleteRecursive(zk, "/locks/jobs/old");
        create(zk, "/locks/jobs/done", "");
        zk.delete("/locks/jobs/done", -1);
        logIn("super");
        open("history/locks/jobs");
        browser.awaitText("#deletions tbody tr:last-child", "/locks/jobs/old2");
        assertEquals(2, browser.value("document.querySelectorAll('#deletions tbody tr').length"));
        browser.click("#deletions tr:last-child button", "Undelete");
        browser.click("dialog button", "Restore");
        browser.awaitText("#notice", "Restored 2 znodes.");
        assertEquals(List.of("old"), zk.getChildren("/locks/jobs", false));
        logOut();
    }

    @Test
    void anOverwrittenValueIsRevertedUnlessItChangesAgain() throws Exception {
        ZooKeeper zk = client.zk();
        create(zk, "/locks/limit", MARKUP);
        zk.setData("/locks/limit", Client.bytes("wrong"), -1);
        logIn("super");
        open("history/locks/limit");
        browser.click(".changes button", "Revert");
        browser.awaitText("dialog", MARKUP.substring(0, MARKUP.indexOf('>')));
        zk.setData("/locks/limit", Client.bytes("newer"), -1);
        browser.click("dialog button", "Revert");
        browser.awaitText("dialog", "modified by another client");
        assertEquals("newer", Client.text(zk.getData("/locks/limit", false, null)));
        browser.click("dialog button", "Cancel");

        browser.click(".changes button", "Revert");
        browser.awaitText("dialog", "was written again");
        browser.screenshot("revert");
        browser.click("dialog button", "Revert");
        browser.awaitText("#notice", "Reverted /locks/limit");
        assertEquals(MARKUP, Client.text(zk.getData("/locks/limit", false, null)));
        // Leave the history, which requires a login.
        value("/locks/limit");
        logOut();
    }

    @Test
    void aRecreatedZnodeIsNotDeletedAndItsAclIsEdited() throws Exception {
        create(client.zk(), "/locks/guarded", "");
        logIn();
        value("/locks/guarded");
        browser.click("#znode button", "Delete");
        browser.awaitText("dialog", "no children");
        client.zk().delete("/locks/guarded", 0);
        create(client.zk(), "/locks/guarded", "new");
        browser.click("dialog button.main", "Delete");
        browser.awaitText("dialog", "deleted and created again");
        browser.click("dialog button", "Cancel");
        browser.awaitText("#znode pre", "new");
        browser.click("#znode button", "Edit ACL");
        browser.value("document.querySelectorAll('dialog [type=checkbox]:not([value=r])').forEach(box => box.click())");
        browser.awaitText("dialog", "No entry grants Admin to ann");
        browser.click("dialog button", "Add entry");
        browser.type("auth");
        browser.value("document.querySelector('dialog .entry:last-child [value=a]').click()");
        browser.screenshot("acl");
        browser.click("dialog button", "Save");
        browser.awaitText("#acl", "digest:ann:");
        assertEquals(
                List.of("world 1", "digest 17"),
                client.zk().getACL("/locks/guarded", null).stream()
                        .map(entry -> entry.getId().getScheme() + " " + entry.getPerms())
                        .toList());
        logOut();
    }

    @Test
    void aSubtreeIsExportedLikeZkCliDoesDeletedAndImported(@TempDir Path files) throws Exception {
        ZooKeeper zk = client.zk();
        create(zk, "/moved", "top");
        create(zk, "/moved/ä \\", new byte[900_000]);
        zk.create("/moved/session", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        zk.multi(Collections.nCopies(
                2_500, Op.create("/moved/job-", null, Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
        logIn();
        value("/moved");
        browser.downloadTo(files);
        browser.click("#znode button", "Export");
        browser.click("dialog button", "Export");
        browser.awaitText("#notice", "omitted 1 ephemeral znode");
        Path exported = files.resolve("moved.jsonl");
        Waiting.until(() -> Files.exists(exported), () -> "the download is complete");

        browser.click("#znode button", "Delete");
        browser.awaitText("dialog", "This deletes 2,503 znodes");
        browser.type("moved");
        browser.screenshot("delete");
        browser.press("Enter");
        browser.awaitText("#notice", "Deleted /moved");
        assertNull(zk.exists("/moved", false));

        browser.click("#znode button", "Import");
        browser.chooseFile(exported);
        browser.value("document.querySelector('dialog [name=path]').value = '/moved'");
        browser.click("dialog button", "Preview");
        browser.awaitText("dialog", "New znodes2,502");
        assertNull(zk.exists("/moved", false));
        browser.click("dialog button", "Import");
        browser.awaitText("#notice", "Created 2,502 znodes.");
        Path copy = files.resolve("copy");
        List<String> command = List.of(
                Distribution.built().directory().resolve("bin/zkCli.sh").toString(),
                "-server",
                server.connectString(),
                "cp",
                "/moved",
                "file:" + copy);
        try (Running cli = Running.start(files, Map.of(), command)) {
            assertEquals(0, cli.exitCode(), cli::text);
        }
        assertEquals(-1, Files.mismatch(exported, copy));
        logOut();
    }

    @Test
    void anExportThatLacksAPageFails() {
        value("/jobs");
        browser.click("#znode button", "Export");
        // Repeat one request, as a proxy does if the response is lost.
        browser.value("""
                void (send => globalThis.fetch = async (url, options) => {
                  if (url.includes('export?id')) {
                    globalThis.fetch = send;
                    await send(url, options).then(response => response.text());
                  }
                  return send(url, options);
                })(fetch)""");
        browser.click("dialog button", "Export");
        browser.awaitText("dialog", "A part of the export was lost");
    }

    private static void assertFits(boolean dark) {
        assertEquals(0, browser.value("document.documentElement.scrollWidth - innerWidth"));
        browser.until("document.querySelector('#znode pre').getBoundingClientRect().top < innerHeight");
        String back =
                browser.value("getComputedStyle(document.body).backgroundColor").toString();
        assertEquals(dark ? "rgb(20, 23, 29)" : "rgb(255, 255, 255)", back);
    }

    @Test
    void supportsLargeAndSmallWindowsAndBothColorSchemes() throws IOException {
        value("/config/limits.json");
        browser.setViewport(1000, 560, false);
        assertFits(false);
        browser.screenshot("large-light");
        browser.setViewport(1000, 560, true);
        assertFits(true);
        browser.screenshot("large-dark");
        browser.setViewport(400, 640, true);
        assertFits(true);
        browser.screenshot("small-dark");
        browser.setViewport(400, 640, false);
        assertFits(false);
        browser.screenshot("small-light");
    }
}
