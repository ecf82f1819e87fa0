package io.zookit.server;

import static io.zookit.server.KeeperClient.create;
import static io.zookit.server.KeeperClient.hex;
import static io.zookit.server.KeeperClient.part;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ClickHouse Keeper's operations in an ensemble whose members fail, or lack the plugin. */
@Tag("slow")
class KeeperEnsembleTest {

    @TempDir
    Path directory;

    static void awaitFlags(KeeperClient client, String expected) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!client.flags().equals(expected)) {
            assertTrue(System.nanoTime() - end < 0, "the flags did not become '" + expected + "'");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    @Test
    void theFlagsFollowTheMembersAndNoRequestReachesALeaderWithoutThePlugin() {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3)) {
            int first = ensemble.leader();
            try (KeeperClient client = new KeeperClient(ensemble.address(ensemble.follower()))) {
                awaitFlags(client, "fff0");
                assertEquals(
                        hex(502, false, 0, "/a", 1, false, 0, "/a/b", 503, false, 0, 502, false, 0, "/c"),
                        client.parts(
                                OpCode.MULTI,
                                part(502, create("/a")),
                                part(1, create("/a/b")),
                                part(503, "/a", 2),
                                part(502, create("/c"))));
                assertEquals(-101, client.call(502, create("/a/b")).error());
            }

            ensemble.stop(first);
            ensemble.awaitServing();
            int second = ensemble.leader();
            int follower = 3 - first - second;
            try (KeeperClient client = new KeeperClient(ensemble.address(follower))) {
                assertEquals("fff0", client.flags(), "a failed member does not withdraw the flags");
                ensemble.set("protocol.keeper.enabled", "false");
                ensemble.start(first);
                ensemble.awaitServing();
                awaitFlags(client, "");
                assertEquals(0, client.call(502, create("/d")).error(), "the leader still has the plugin");
            }
            try (KeeperClient client = new KeeperClient(ensemble.address(first))) {
                client.call(OpCode.SYNC.code(), "/");
                assertEquals(
                        0,
                        client.raw.exists("/d", false).error(),
                        "a member without the plugin applies the transaction");
            }

            ensemble.stop(second);
            ensemble.stop(follower);
            ensemble.start(second);
            ensemble.awaitServing();
            ensemble.set("protocol.keeper.enabled", "true");
            ensemble.start(follower);
            ensemble.awaitServing();
            try (KeeperClient client = new KeeperClient(ensemble.address(follower))) {
                assertEquals("", client.flags());
                client.send(503, "/d", 100);
                assertTrue(client.raw.isClosedByServer());
            }
        }
    }

    @Test
    void theFlagsStayAnnouncedWhileAMemberRestarts() {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3);
                KeeperClient client = new KeeperClient(ensemble.address(ensemble.leader()))) {
            int follower = ensemble.follower();
            CompletableFuture<Void> restarts = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 3; i++) {
                    ensemble.stop(follower);
                    ensemble.start(follower);
                    ensemble.awaitServing();
                    try (KeeperClient early = new KeeperClient(ensemble.address(follower))) {
                        assertEquals("fff0", early.flags());
                    }
                }
            });
            try {
                while (!restarts.isDone()) {
                    assertEquals("fff0", client.flags());
                }
            } finally {
                restarts.join();
            }
        }
    }
}
