package io.zookit.assembly.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Chromium;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.ports.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows an outage in the console of member 1, without reloading the page. */
class ConsoleOutageIT {
    private static final String STATES =
            "[...document.querySelectorAll('#members td:nth-child(2)')].map(cell => cell.textContent).join()";
    private static final String LINKS = "[...document.querySelectorAll('#members a')].map(link => link.href).join()";

    @Test
    void theOverviewIsRightInEachStageOfAnOutage(@TempDir Path directory) throws Exception {
        Optional<Path> program = Chromium.installed();
        assumeTrue(program.isPresent(), "chromium is not installed");
        int port = Ports.free();
        int secondPort = Ports.free();
        try (ServerSocket takenPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Ensemble ensemble = Ensemble.ofOurs(directory, 3);
                Chromium browser = Chromium.start(program.get(), Files.createDirectory(directory.resolve("browser")))) {
            ensemble.start(
                    1,
                    "admin.enableServer=true",
                    "admin.serverPort=" + port,
                    "management.console.users=ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=",
                    "management.console.writes=true");
            ensemble.start(2, "admin.enableServer=true", "admin.serverPort=" + secondPort);
            // This member cannot open its admin port, so a link to that port would lead to another program.
            ensemble.start(3, "admin.enableServer=true", "admin.serverPort=" + takenPort.getLocalPort());
            ensemble.awaitAll();
            browser.setViewport(1280, 900, false);
            browser.open("http://127.0.0.1:" + port + "/");
            awaitOverview(browser, "Serving,Serving,Serving", "Healthy", "1 failure");
            browser.awaitText("#elections", "leads");
            assertEquals("http://127.0.0.1:" + secondPort + "/console", browser.value(LINKS));
            assertEquals("auth,digest,VERSION,VERSION,VERSION", firstPlugin(browser));

            ensemble.member(3).kill();
            awaitOverview(browser, "Serving,Serving,Down", "Degraded", "0 failures");
            browser.awaitText("#summary", "start it again");
            browser.awaitText("#election-gaps", "lacks the records of server 3.");
            assertEquals("auth,digest,VERSION,VERSION,?", firstPlugin(browser));
            String members = HttpPage.get(port, "/console/api/members").body();
            assertTrue(members.contains("\"state\":\"down\""), members);

            ensemble.member(2).kill();
            awaitOverview(browser, "No leader,Down,Down", "Unavailable", "No quorum");
            assertPlanIsReadable(browser);
            Object outageStart = browser.value(
                    "fetch('/console/api/status').then(response => response.json()).then(status => `${status.elections[0].time}`)");
            browser.setViewport(400, 700, true);
            assertEquals(0, browser.value("document.documentElement.scrollWidth - innerWidth"));
            browser.setViewport(1280, 900, false);

            ensemble.member(1).pause();
            browser.awaitText("#health", "Stale");
            browser.awaitText("#stale", "Last update at");
            browser.screenshot("stale");

            ensemble.member(1).resume();
            ensemble.start(2);
            awaitOverview(browser, "Serving,Serving,Down", "Degraded", "0 failures");
            assertEquals(true, browser.value("document.getElementById('stale').hidden"));
            // Only member 1 has seen the whole outage, whichever member has won.
            assertEquals(
                    true,
                    browser.value("fetch('/console/api/status').then(response => response.json())"
                            + ".then(({elections: [last]}) => last.member === 1 && last.time === " + outageStart
                            + ")"));

            assertEditSurvivesRestart(browser, ensemble);
            browser.click("#tab-overview", "");
            browser.awaitText("#election-gaps", "may be incomplete before");
            assertEquals(
                    List.of(),
                    browser.complaints().stream()
                            .filter(each -> !each.contains("source=network"))
                            .toList());
        }
    }

    private static void assertPlanIsReadable(Chromium browser) throws Exception {
        browser.awaitText("#plans details[open] pre", "$CONFIG");
        browser.awaitText("#plans details[open] ul", "CONFIG=");
        assertEquals(true, browser.value("document.getElementById('members').getBoundingClientRect().bottom < 600"));
        assertEquals(1, browser.value("document.querySelectorAll('#plans details[open]').length"));
        browser.screenshot("plan");
    }

    private static void assertEditSurvivesRestart(Chromium browser, Ensemble ensemble) throws Exception {
        browser.click("#tab-znodes", "");
        logIn(browser);
        browser.click("#znode button", "New child");
        browser.type("private");
        browser.value("document.querySelector('dialog [name=own]').click()");
        browser.click("dialog button", "Create");
        browser.awaitText("#acl", "digest:ann");
        browser.click("#znode button", "Edit");
        browser.until("document.activeElement.matches('.editor textarea')");
        browser.type("unsaved");

        ensemble.member(1).kill();
        browser.awaitText("#health", "Stale");
        ensemble.member(1).startAgain();
        browser.awaitText("#notice", "Your login has ended");
        browser.awaitText("#health", "Degraded");
        browser.awaitText("#live", "Live");
        assertEquals("", browser.value("document.getElementById('user').textContent"));
        assertEquals(true, browser.value("document.querySelector('#znode .callout').hidden"), "there is no conflict");
        browser.screenshot("restarted");
        logIn(browser);
        browser.click("#znode button", "Save");
        browser.awaitText("#znode pre.ace-zookit", "unsaved");
    }

    private static void logIn(Chromium browser) {
        browser.click("#login", "Log in");
        browser.type("ann");
        browser.press("Tab");
        browser.type("secret");
        browser.press("Enter");
        browser.awaitText("#user", "ann");
    }

    private static String firstPlugin(Chromium browser) {
        return browser.value(
                        "[...document.querySelector('#plugins tbody tr').cells].map(cell => cell.textContent).join()")
                .toString()
                .replace(System.getProperty("zookit.version"), "VERSION");
    }

    private static void awaitOverview(Chromium browser, String states, String health, String tolerance)
            throws Exception {
        browser.until(STATES + " === " + Chromium.quoted(states));
        browser.awaitText("#health", health);
        browser.awaitText("#summary dl", tolerance);
        browser.screenshot(health);
    }
}
