package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.PluginCompiler;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code zkTool.sh roll} on a secure ensemble of each supported release, while clients write. */
@Timeout(600)
class RollIT {
    private static final Duration ROLLOUT_TIMEOUT = Duration.ofMinutes(4);
    private static final String TOOL = "new/bin/zkTool.sh ";
    private static final String RESTART = "export ZOOPIDFILE=$PWD/server-$ZK_ID.pid ZOO_LOG_DIR=$PWD/logs-$ZK_ID;"
            + " test $ZK_HOST = 127.0.0.1 && new/bin/zkServer.sh restart $PWD/etc-${ZK_ID}/zoo.cfg";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @MethodSource("io.zookit.assembly.fixture.Release#supported")
    void anUpgradeAndAPluginRolloutLoseNoSessionOrWrite(Release release) throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory, release.distribution())) {
            Distribution.built().copyTo(directory.resolve("new"));
            PluginCompiler.build(
                    directory,
                    Distribution.built(),
                    Maven.source().resolve("plugins/example-auth-token"),
                    directory.resolve("auth-token"));
            Files.writeString(directory.resolve("tokens"), "open-sesame=alice\n");
            ensemble.with(SecureEnsemble.NO_HEARTBEAT_TIMEOUT).install();
            // These save CPU time in the nine startups.
            ensemble.set("ZOO_CLASS_ARCHIVE", "none");
            ensemble.set("SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1");
            ensemble.startDaemons();
            try (Writer first = new Writer(ensemble, "/first");
                    Writer second = new Writer(ensemble, "/second")) {
                assertFailuresUndoTheDrain(ensemble);
                assertHealthyOn(release.distribution(), ensemble);

                roll(ensemble, RESTART);
                assertHealthyOn(Distribution.built(), ensemble);

                ensemble.shell(TOOL + "plugin install auth-token").expect(0);
                for (int id : SecureEnsemble.IDS) {
                    ensemble.configure(
                            id,
                            "plugin.auth=world,ip,digest,super,token",
                            "auth.token.file=" + directory.resolve("tokens"));
                }
                // This command returns while the member is still serving.
                roll(ensemble, "(" + RESTART + ") > restart-$ZK_ID.log 2>&1 &");
                for (int id : SecureEnsemble.IDS) {
                    ensemble.shell("ZK_AUTH=token:open-sesame zkCli.sh -server " + ensemble.address(id) + " whoami")
                            .expect(0, "token: alice");
                }
                first.verify();
                second.verify();
            }
        }
    }

    private static void assertFailuresUndoTheDrain(SecureEnsemble ensemble) throws Exception {
        ensemble.shell("ZK_AUTH= " + TOOL + "roll --timeout 5 --restart true")
                .expect(1, "Cannot drain", "has restarted and serves", "ids: 1 2 3");
        ensemble.shell("ZK_AUTH=unknown:x " + TOOL + "roll --restart 'exit 7'")
                .expect(1, "Authentication failed", "ids: 1 2 3");
        ensemble.shell("ZK_AUTH=digest:super:typo " + TOOL + "roll --restart 'exit 7'")
                .expect(1, "does not accept the superuser's password", "ids: 1 2 3");
        ensemble.shell(TOOL + "roll --restart 'exit 7'")
                .expect(1, "exit code 7", "accepts clients again", "ids: 1 2 3");
        try (Running tool = ensemble.launch("exec " + TOOL + "roll --restart 'echo nothing to do'")) {
            tool.awaitLine("nothing to do");
            // Unlike Process.destroy, this leaves the output open.
            ProcessHandle.of(tool.pid()).orElseThrow().destroy();
            new ToolRun(tool.exitCode(), tool.text()).expect(143, "interrupted", "accepts clients again");
        }
    }

    private static void assertHealthyOn(Distribution distribution, SecureEnsemble ensemble) throws Exception {
        StatusVersions.assertAre(ensemble.shell(TOOL + "status --timeout 20").expect(0), distribution);
    }

    /** Passes only the address of one member, which is down during its own step. */
    private static void roll(SecureEnsemble ensemble, String command) throws Exception {
        int leader = SecureEnsemble.IDS.stream()
                .filter(id -> ensemble.mode(id).equals("leader"))
                .findFirst()
                .orElseThrow();
        try (Running tool = ensemble.launch(
                "exec " + TOOL + "roll --server " + ensemble.address(1) + " --restart '" + command + "'")) {
            new ToolRun(tool.exitCode(ROLLOUT_TIMEOUT), tool.text())
                    .expect(
                            0,
                            "[3/3] Restarting server " + leader,
                            "Moved the leadership",
                            "Restarted 3 of 3 members.");
        }
    }

    /** A session with an ephemeral znode, which creates one child after another. */
    private static final class Writer implements AutoCloseable {
        private static final int CHECKS_PER_MULTI = 5_000;

        private final Client client;
        private final String home;
        private final FutureTask<List<String>> acknowledged = new FutureTask<>(this::write);
        private volatile boolean stopped;

        Writer(SecureEnsemble ensemble, String home) throws Exception {
            this.client = ensemble.connect(ensemble.servers());
            this.home = home;
            client.zk().create(home, null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            client.zk().create(home + "-alive", null, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
            new Thread(acknowledged).start();
        }

        /** Any failure but a lost connection, such as an expired session, ends the task. */
        private List<String> write() throws Exception {
            List<String> paths = new ArrayList<>();
            while (!stopped) {
                try {
                    paths.add(client.zk()
                            .create(home + "/", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT_SEQUENTIAL));
                } catch (KeeperException.ConnectionLossException moving) {
                    // The outcome is unknown, so the write need not exist.
                }
            }
            return paths;
        }

        void verify() throws Exception {
            stopped = true;
            List<String> paths = acknowledged.get();
            assertFalse(paths.isEmpty());
            assertEquals(
                    client.zk().getSessionId(),
                    client.zk().exists(home + "-alive", false).getEphemeralOwner());
            // A lost create would give its sequence number to a later one.
            assertEquals(paths.size(), paths.stream().distinct().count());
            for (int from = 0; from < paths.size(); from += CHECKS_PER_MULTI) {
                client.zk()
                        .multi(paths.subList(from, Math.min(from + CHECKS_PER_MULTI, paths.size())).stream()
                                .map(path -> Op.check(path, 0))
                                .toList());
            }
        }

        @Override
        public void close() {
            stopped = true;
            client.close();
        }
    }
}
