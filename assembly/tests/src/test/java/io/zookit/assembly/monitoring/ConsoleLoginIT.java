package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Chromium;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests in a browser what remains of a login after its end. */
class ConsoleLoginIT {
    /** The password is secret. */
    private static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

    private static final String DATA = "confidential-value";
    /** Ends the login without the page's knowledge, as an expiry does. */
    private static final String EXPIRE =
            "fetch('/console/api/logout', {method: 'POST'}).then(response => response.text())";

    private static Member server;
    private static Client client;
    private static Chromium browser;
    private static String console;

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
                "management.console.users=" + SUPER_DIGEST,
                "DigestAuthenticationProvider.superDigest=" + SUPER_DIGEST,
                "management.console.writes=true");
        console = "http://localhost:" + port + "/console";
        client = Client.connect(server);
        client.zk().addAuthInfo("digest", Client.bytes("owner:password"));
        client.zk().create("/vault", Client.bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        client.zk().create("/vault/unlisted", Client.bytes(DATA), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        browser = Chromium.start(program.get(), Files.createDirectory(directory.resolve("browser")));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {browser, client, server}) {
            if (each != null) {
                each.close();
            }
        }
    }

    @BeforeEach
    void logIn() {
        browser.open("about:blank");
        browser.open(console + "#/history/vault");
        browser.awaitText("#history", "log in as that user");
        browser.click("#login", "Log in");
        browser.awaitElement("dialog button", "Log in");
        browser.type("super");
        browser.press("Tab");
        browser.type("secret");
        browser.press("Enter");
        browser.awaitText("#history", DATA);
    }

    private static void assertCleared() {
        String page = browser.value("document.body.textContent").toString();
        assertFalse(page.contains(DATA) || page.contains("unlisted") || page.contains("Edit the ACL"), page);
    }

    @Test
    void aLogoutClearsEveryTab() {
        browser.value("void (window.other = open(location.href, 'other'))");
        browser.until("other.document.querySelector('#history').textContent.includes('" + DATA + "')");
        browser.value("other.document.getElementById('login').click()");
        browser.until("!window.other && document.readyState === 'complete'");
        browser.value("open('', 'other').close()");
        browser.awaitText("#history", "log in as that user");
        assertCleared();
        assertEquals("", browser.value("document.getElementById('notice').textContent"), "the user has logged out");
    }

    @Test
    void anExpiryClearsThePageAndItsDialogs() {
        browser.click("#znode button", "Data");
        browser.click("#znode button", "Edit ACL");
        browser.awaitText("dialog", "Edit the ACL");
        browser.value(EXPIRE);
        browser.awaitText("#notice", "Your login has ended");
        browser.awaitText("#znode", "does not allow");
        assertCleared();
    }

    @Test
    void pollsReportTheTimeOfTheLastInput() {
        browser.click("#znode button", "Data");
        browser.awaitText("#live", "Live");
        browser.value("""
                window.idle = {};
                const [send, now] = [fetch, Date.now];
                Date.now = () => now() + 3_600_000;
                window.fetch = (url, options) => {
                  idle[url.match(/api.(\\w+)/)[1]] = options.headers?.['Console-Idle-Millis'];
                  return send(url, options);
                };
                0""");
        browser.until("idle.stats && idle.visitor");
        assertEquals(true, browser.value("Object.values(idle).every(millis => millis >= 3_600_000)"));
        browser.press("Tab");
        browser.until("idle.visitor < 3_600_000");
        browser.value(EXPIRE);
    }
}
