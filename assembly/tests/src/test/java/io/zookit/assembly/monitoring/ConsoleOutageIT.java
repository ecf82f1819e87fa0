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
            ensemble.start(1, "admin.enableServer=true", "admin.serverPort=" + port);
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
            assertEquals("auth,digest,VERSION,VERSION,?", firstPlugin(browser));
            String members = HttpPage.get(port, "/console/api/members").body();
            assertTrue(members.contains("\"state\":\"down\""), members);

            ensemble.member(2).kill();
            awaitOverview(browser, "No leader,Down,Down", "Unavailable", "No quorum");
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
            assertEquals(
                    List.of(),
                    browser.complaints().stream()
                            .filter(each -> !each.contains("source=network"))
                            .toList());
        }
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
