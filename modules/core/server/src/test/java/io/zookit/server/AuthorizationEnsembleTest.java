package io.zookit.server;

import static io.zookit.server.KeeperClient.create;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.PluginSource;
import io.zookit.model.OpCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authorization while some members lack the plugin. */
class AuthorizationEnsembleTest {
    private static final int NO_AUTH = -102;
    private static final String KEY = "plugin.authorization";

    @TempDir
    Path directory;

    private static void restartFollower(TestEnsemble ensemble, int follower, String plugins) {
        ensemble.set(KEY, plugins);
        ensemble.stop(follower);
        ensemble.start(follower);
        ensemble.awaitServing();
    }

    @Test
    void aFollowerEnforcesItsPolicyUnderALeaderWithoutThePlugin() {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3, PluginSource.instances(new TestAuthorizer()));
                KeeperClient unrestricted = new KeeperClient(ensemble.address(ensemble.leader()))) {
            int follower = ensemble.follower();
            assertEquals(0, unrestricted.raw.create("/a", "", 0).error());
            restartFollower(ensemble, follower, "test");
            try (KeeperClient client = new KeeperClient(ensemble.address(follower))) {
                client.send(1, create("/b"));
                client.send(OpCode.DELETE.code(), "/a", -1);
                client.send(OpCode.GET_DATA.code(), "/b", false);
                client.send(OpCode.GET_DATA.code(), "/a", false);
                for (int expected : new int[] {0, NO_AUTH, 0, NO_AUTH}) {
                    assertEquals(expected, client.raw.read().error());
                }
                assertEquals("", client.flags());
                client.send(503, "/a", 100);
                assertTrue(client.raw.isClosedByServer());
            }
            assertEquals(0, unrestricted.raw.exists("/a", false).error());
        }
    }

    @Test
    void aLeaderEnforcesItsPolicyOnForwardedWritesButNotOnReads() {
        TestAuthorizer authorizer = new TestAuthorizer();
        authorizer.reserved = "/a/b";
        try (TestEnsemble ensemble =
                TestEnsemble.start(directory, 3, PluginSource.instances(authorizer), KEY, "test")) {
            int follower = ensemble.follower();
            try (KeeperClient client = new KeeperClient(ensemble.address(follower))) {
                KeeperEnsembleTest.awaitFlags(client, "fff0");
                assertEquals(0, client.call(502, create("/a")).error());
                assertEquals(NO_AUTH, client.call(502, create("/a/b")).error());
            }
            authorizer.reserved = "/a";
            restartFollower(ensemble, follower, "");
            try (KeeperClient client = new KeeperClient(ensemble.address(follower))) {
                assertEquals(NO_AUTH, client.raw.setData("/a", "x", -1).error());
                assertEquals(0, client.raw.getData("/a", false).error());
            }
        }
    }
}
