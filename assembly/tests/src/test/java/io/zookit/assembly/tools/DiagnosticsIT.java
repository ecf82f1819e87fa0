package io.zookit.assembly.tools;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Chromium;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.SlowDisk;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Finds a lock holder, a heavy client and a slow disk in a {@link SecureEnsemble}, with the runbook's commands and one address. */
@Timeout(300)
class DiagnosticsIT {
    static final List<String> SECTIONS = List.of("Stuck lock", "High load", "Slow requests");

    private static final int SLOW_SYNC_MILLIS = 300;

    private static SecureEnsemble ensemble;
    private static Manual manual;
    private static Path syncMillis;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        manual = new Manual();
        ensemble = new SecureEnsemble(directory);
        ensemble.with("management.console.writes=true", "audit.enable=true", SecureEnsemble.NO_HEARTBEAT_TIMEOUT)
                .install();
        syncMillis = ensemble.giveToServer(Files.writeString(directory.resolve("sync-millis"), "0"));
        if (SlowDisk.isAvailable()) {
            ensemble.set("LD_PRELOAD", ensemble.giveToServer(SlowDisk.compile(directory, "slow-disk")));
            ensemble.set("SYNC_MILLIS_FILE", syncMillis);
        }
        ensemble.startDaemons();
        ensemble.set("SERVERS", ensemble.address(1));
        try (Client client = ensemble.connect(ensemble.address(1))) {
            client.zk().create("/shop", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @Test
    void closingTheHoldersSessionPassesTheLockOn() throws Exception {
        try (CuratorFramework holder = ensemble.curator(2, "stuck", 10_000);
                CuratorFramework waiter = ensemble.curator(3, "patient", 60_000)) {
            new InterProcessMutex(holder, "/shop/lock").acquire();
            ZooKeeper held = holder.getZookeeperClient().getZooKeeper();
            FutureTask<Boolean> overlapped = new FutureTask<>(() -> {
                new InterProcessMutex(waiter, "/shop/lock").acquire();
                return held.getState().isConnected();
            });
            new Thread(overlapped).start();
            Waiting.until(() -> held.getChildren("/shop/lock", false).size() == 2, () -> "the waiter has queued");
            String id = "0x" + Long.toHexString(held.getSessionId());
            ensemble.set("ZNODE", "/shop/lock");
            ensemble.set("SESSION", held.getSessionId());

            assertMatches(
                    "holder +" + id + " +connected +2 .*digest:stuck.*\nwaiter .* 3 .*digest:patient",
                    run(manual.next("Stuck lock")));
            ensemble.shell("ZK_AUTH=digest:stuck:password zkTool.sh session close --server $SERVERS $SESSION")
                    .expect(3, "Permission denied");
            run("grep -r operation=operatorRequest $ZOO_LOG_DIR").expect(0, "stuck");
            run(manual.next("Stuck lock")).expect(0, "/shop/lock/_c_", "Closed session " + id);

            assertFalse(overlapped.get(), "both clients believed that they held the lock");
            assertMatches(
                    "user=[^\t]*super.*operation=closeSession\ttarget_session=" + id,
                    run("grep -rh operation=close $ZOO_LOG_DIR"));
        }
    }

    @Test
    void topNamesTheScannedSubtreeAndItsClient() throws Exception {
        try (CuratorFramework scanner = ensemble.curator(3, "reports", 60_000)) {
            scanner.blockUntilConnected();
            ZooKeeper zk = scanner.getZookeeperClient().getZooKeeper();
            for (int i = 0; i < 10_000; i++) {
                zk.exists("/orders/open/" + i + "-state", false, (code, path, context, stat) -> {}, null);
            }
            zk.sync("/");

            ToolRun top = run(manual.next("High load"));

            assertMatches("subtrees by requests per second\n.* /orders/open\n", top);
            assertMatches(
                    "sessions by requests per second\n.* 0x" + Long.toHexString(zk.getSessionId()) + " 127.0.0.1 ",
                    top);
        }
    }

    @Test
    void aSlowDiskShowsInTheRequestsThatWaitForIt() throws Exception {
        assumeTrue(SlowDisk.isAvailable(), SlowDisk.MISSING);
        try (Client client = ensemble.connect(ensemble.address(2))) {
            SlowDisk.setDelay(syncMillis, SLOW_SYNC_MILLIS);
            client.zk().create("/shop/slow", Client.bytes("confidential"), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        } finally {
            SlowDisk.setDelay(syncMillis, 0);
        }

        ToolRun slow = run(manual.next("Slow requests"));

        assertMatches(" create .*digest:app.* /shop/slow\n", slow);
        assertMatches("server 2: [0-9]{3,} ms", slow);
        assertFalse(slow.text().contains("confidential"));
    }

    @Test
    void aSubtreeIsUndeletedFromTheHistoryOfAnotherMember() throws Exception {
        ensemble.set("THIRD", ensemble.address(3));
        byte[] value = new byte[600_000];
        new Random(1).nextBytes(value);
        try (Client client = ensemble.connect(ensemble.address(1))) {
            client.zk().create("/shop/lost", value, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            client.zk().delete("/shop/lost", -1);
            run("zkTool.sh purge --server $THIRD --member 3 --reclaim").expect(0, "server 3 left: snapshots");
            ensemble.shell("zkTool.sh undelete /shop/lost --server $THIRD --member 3 --yes")
                    .expect(1, "No client deleted /shop/lost");

            run("zkTool.sh undelete /shop/lost --server $THIRD --yes")
                    .expect(0, "Reading the history of server", "1 znode created");

            assertArrayEquals(value, client.zk().getData("/shop/lost", false, null));
        }
        ensemble.run("grep -rh operation=readHistory $ZOO_LOG_DIR", 3).expect(0, "znode=/shop/lost");
        ensemble.shell("zkTool.sh purge --server $SERVERS --reclaim").expect(2, "Add --yes");
        ensemble.shell("ZK_SERVER=$SERVERS zkTool.sh purge -n 5").expect(2, "Add --yes");
        run("zkTool.sh purge --server $SERVERS").expect(0, "server 1 left", "server 2 left", "server 3 left");
    }

    @Test
    void onlyTheSuperuserReadsOrDeletesTheHistory() throws Exception {
        String operator = "ZK_AUTH=digest:operator:password zkTool.sh ";
        run("zkCli.sh -server $SERVERS setAcl /zookeeper/config world:anyone:r,digest:"
                + DigestAuthenticationProvider.generateDigest("operator:password") + ":rw");
        run(operator + "slow --server $SERVERS");

        ensemble.shell(operator + "read /shop --server $SERVERS").expect(3, "bypasses all ACLs");
        // A server's own files serve only its own ensemble.
        String undelete = operator + "--config $CONFIG_DIR undelete --list --server ";
        run(undelete + "$SERVERS").expect(0, "Reading the history in ");
        ensemble.shell(undelete + "127.0.0.1:" + Ports.free()).expect(3, "add --data");
        ensemble.shell(operator + "purge --server $SERVERS").expect(3, "bypasses all ACLs");
    }

    @Test
    void theOperatorsCertificateIsNoServerSetting() throws Exception {
        String text =
                run("zkTool.sh --config $CONFIG_DIR check-config --config-only").text();

        assertFalse(text.contains("-Dzookeeper.ssl."), text);
    }

    @Test
    void anOperatorSeesTheFiguresOfAllMembers() throws Exception {
        String options = "--cert $ZK_CERT --key $ZK_KEY --cacert=$ZK_CACERT";
        String withoutVariables = "env -u ZK_CERT -u ZK_KEY -u ZK_CACERT ";

        assertMatches(
                "(\n[123] .* MiB .*){3}",
                ensemble.shell(withoutVariables + "zkTool.sh " + options + " status --timeout 20 --server $SERVERS"));
        run(withoutVariables + "zkCli.sh -server $SERVERS " + options + " whoami")
                .expect(0, "CN=operator");
        run(withoutVariables + "zkTool.sh session list --server $SERVERS " + options)
                .expect(0, "x509:CN=operator");
    }

    @Test
    void theConsoleFindsAndClosesASessionOfAnotherMember(@TempDir Path profile) throws Exception {
        assumeTrue(Chromium.installed().isPresent(), "there is no chromium on the path");
        try (Chromium browser = Chromium.start(Chromium.installed().get(), profile);
                CuratorFramework holder = ensemble.curator(3, "<b>bold", 60_000)) {
            new InterProcessMutex(holder, "/shop/job").acquire();
            ZooKeeper held = holder.getZookeeperClient().getZooKeeper();
            browser.open("http://localhost:" + ensemble.port(8080, 1) + "/console#/sessions");
            browser.awaitText("#health", "Healthy");
            browser.awaitText("#sessions", "Log in as an operator");
            browser.click("#login", "Log in");
            browser.type("super");
            browser.press("Tab");
            browser.type(ensemble.superuserPassword());
            browser.press("Enter");
            assertFits(browser, "#sessions", "digest:<b>bold");
            browser.click("#tab-load", "");
            assertFits(browser, "#load", "Subtrees");
            browser.click("#tab-slow", "");
            assertFits(browser, "#slow", "log write");
            browser.click("#tab-watches", "");
            assertFits(browser, "#watches", "atch");
            browser.value("location.hash = '#/znodes/shop/job/'");
            browser.awaitText("#znode h2", "/shop/job");
            browser.click("#znode button", "Lock");
            assertFits(browser, "#lock", "holder");

            browser.click("#lock a", Long.toHexString(held.getSessionId()));
            assertFits(browser, "#sessions .findings", "/shop/job/_c_");
            browser.click("#sessions button", "Close session");
            browser.click("dialog [name=now]", "");
            browser.click("dialog button.danger", "Close session");
            browser.awaitText("#notice", "has ended");
            Waiting.until(() -> !held.getState().isAlive(), () -> "the holder's session has expired");
        }
    }

    private static void assertFits(Chromium browser, String view, String text) throws IOException {
        browser.awaitText(view, text);
        for (int width : List.of(390, 1_200)) {
            for (boolean dark : List.of(false, true)) {
                browser.setViewport(width, 640, dark);
                assertEquals(0, browser.value("document.documentElement.scrollWidth - innerWidth"));
                assertEquals(
                        true,
                        browser.value(
                                "[...document.querySelectorAll('th')].filter(th => /^(User|Address)$/.test(th.textContent))"
                                        + ".every(th => th.getBoundingClientRect().right <= innerWidth)"));
                browser.screenshot(view.replaceAll("\\W", "") + "-" + width + (dark ? "-dark" : ""));
            }
        }
    }

    private static ToolRun run(String commands) throws Exception {
        return ensemble.run(commands, 1);
    }

    private static void assertMatches(String regex, ToolRun run) {
        assertTrue(Pattern.compile(regex).matcher(run.text()).find(), () -> regex + " in:\n" + run.text());
    }
}
