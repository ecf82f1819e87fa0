package io.zookit.server;

import static io.zookit.server.KeeperClient.create;
import static io.zookit.server.KeeperClient.hex;
import static io.zookit.server.KeeperClient.part;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.wire.JuteReader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ClickHouse Keeper's operations on a standalone server, byte by byte. */
class KeeperOperationsTest {

    private static final byte ALL = 0;
    private static final byte PERSISTENT = 1;
    private static final byte EPHEMERAL = 2;

    @TempDir
    Path directory;

    private TestServer server;
    private KeeperClient client;

    private void start(String... settings) {
        server = TestServer.start(directory, settings);
        client = new KeeperClient(server.address());
        for (String path : List.of("/a", "/a/b", "/a/b/c")) {
            assertEquals(0, client.raw.create(path, "x", 0).error());
        }
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private boolean exists(String path) {
        return client.raw.exists(path, false).error() == 0;
    }

    private Stat stat(String path) {
        return client.raw.exists(path, false).reader().readStat();
    }

    private String body(int opcode, Object... fields) {
        RawClient.Frame reply = client.call(opcode, fields);
        assertEquals(0, reply.error());
        return HexFormat.of().formatHex(reply.body());
    }

    @Test
    void theFlagsAreInvisibleAndARealZnodeTakesPrecedence() {
        start();
        assertEquals("fff0", client.flags());
        assertFalse(exists("/keeper") || exists(KeeperClient.FLAGS));
        assertEquals(
                Set.of("a", "zookeeper"),
                Set.copyOf(client.call(8, "/", false).reader().readStrings()));
        client.raw.create("/keeper", "", 0);
        assertEquals("fff0", client.flags());
        client.raw.create(KeeperClient.FLAGS, "a", 0);
        assertEquals("61", client.flags());
    }

    @Test
    void ttlIsAnnouncedIfItIsEnabled() {
        start("extendedTypesEnabled", "true");
        assertEquals("fff8", client.flags());
    }

    @Test
    void aDisabledPluginServesNothing() {
        start("protocol.keeper.enabled", "false");
        assertEquals("", client.flags());
        assertEquals(-6, client.call(503, "/a", 100).error());
    }

    @Test
    void theFormOfMultiReadIsChosenPerConnection() {
        start();
        assertEquals(hex(-1, false, -101, -101), client.parts(OpCode.MULTI_READ, part(4, "/none", false)));
        client.flags();
        assertEquals(
                hex(4, false, -101, 3, false, -101, 12, false, -101, 12, false, 0, 1, "b", stat("/a")),
                client.parts(
                        OpCode.MULTI_READ,
                        part(4, "/none", false),
                        part(3, "/none", true),
                        part(500, "/none", false, ALL),
                        part(500, "/a", true, ALL)));
        try (KeeperClient other = new KeeperClient(server.address())) {
            assertEquals(hex(-1, false, -101, -101), other.parts(OpCode.MULTI_READ, part(4, "/none", false)));
            other.raw.create("/none", "", 0);
            other.raw.create("/a/new", "", 0);
        }
        assertEquals(
                hex(1, 3, "/none"), HexFormat.of().formatHex(client.raw.read().body()));
        assertEquals(hex(4, 3, "/a"), HexFormat.of().formatHex(client.raw.read().body()));
    }

    @Test
    void listsAreFilteredAndNeedReadPermissionOnWhatTheyReveal() {
        start();
        client.raw.create("/a/e", "data", 1);
        assertEquals(hex(1, "b", stat("/a")), body(500, "/a", false, PERSISTENT));
        assertEquals(
                hex(1, "e", stat("/a"), 1, stat("/a/e"), 1, "data"), body(506, "/a", false, EPHEMERAL, true, true));
        assertEquals(hex(1, "c", stat("/a/b"), 0, 1, "x"), body(506, "/a/b", false, ALL, false, true));
        client.call(1, create("/a/secret", "", Permissions.CREATE));
        client.raw.create("/a/secret/below", "", 0);
        assertEquals(
                3, client.call(500, "/a", false, ALL).reader().readStrings().size());
        assertEquals(-102, client.call(500, "/a", false, PERSISTENT).error());
        assertEquals(-102, client.call(506, "/a", false, ALL, true, false).error());
        List<String> paths = client.call(507, "/a", -1).reader().readStrings();
        assertEquals(Set.of("/a/b", "/a/e"), Set.copyOf(paths.subList(0, 2)));
        assertEquals(List.of("/a/b/c"), paths.subList(2, paths.size()));
        assertEquals(1, client.call(507, "/a", 1).reader().readStrings().size());
    }

    @Test
    void conditionsAndConditionalWritesWorkOutsideAMulti() {
        start();
        assertEquals(-110, client.call(501, "/a", -1).error());
        assertEquals(0, client.call(501, "/a", 7).error());
        assertEquals(0, client.call(501, "/no/parent", -1).error());
        assertEquals(0, client.call(504, "/a", 0, stat("/a")).error());
        assertEquals(-103, client.call(504, "/a", -1, stat("/a/b")).error());
        assertEquals(-101, client.call(504, "/none", -1, stat("/a")).error());
        Stat before = stat("/a");
        assertEquals(hex("/a/b"), body(502, create("/a/b")));
        assertEquals("", body(505, "/a/b", -1) + body(505, "/a/b/c", 5) + body(505, "/no/parent", -1));
        assertEquals(before, stat("/a"));
        assertTrue(exists("/a/b/c"));
        assertEquals("", body(505, "/a/b/c", 0));
        assertFalse(exists("/a/b/c"));
        assertEquals(hex("/a/new"), body(502, create("/a/new")));
        assertTrue(exists("/a/new"));
        assertEquals(-101, client.call(502, create("/no/parent")).error());
        assertEquals(-5, client.call(502, "/truncated").error());
    }

    @Test
    void createIfNotExistsNeedsNoPermissionForAnExistingZnode() {
        start();
        int readOnly = 1;
        assertEquals(
                0,
                client.call(OpCode.SET_ACL.code(), "/", 1, readOnly, "world", "anyone", -1)
                        .error());
        assertEquals(hex("/a"), body(502, create("/a")));
        assertEquals(-102, client.call(502, create("/new")).error());
    }

    @Test
    void aPartOfAMultiSeesTheEarlierOnes() {
        start();
        Stat twoChildren = new Stat(-1, -1, -1, -1, -1, 2, -1, -1, -1, 2, -1);
        assertEquals(
                hex(
                        1, false, 0, "/a/n", 502, false, 0, "/a/n/m", 504, false, 0, 13, false, 0, 503, false, 0, 501,
                        false, 0, 505, false, 0, 1, false, 0, "/a"),
                client.parts(
                        OpCode.MULTI,
                        part(1, create("/a/n")),
                        part(502, create("/a/n/m")),
                        part(504, "/a", -1, twoChildren),
                        part(13, "/a", 0),
                        part(503, "/a", 5),
                        part(501, "/a", -1),
                        part(505, "/a", -1),
                        part(1, create("/a"))));
        assertEquals(0, stat("/a").numChildren());
    }

    @Test
    void aFailedMultiHasOneResultForEachPartAndNoEffect() {
        start();
        assertEquals(
                hex(-1, false, 0, 0, -1, false, -101, -101, -1, false, -2, -2),
                client.parts(OpCode.MULTI, part(503, "/a", 100), part(13, "/a/b", -1), part(502, create("/n"))));
        assertTrue(exists("/a/b/c"));
    }

    @Test
    void aRecursiveRemoveIsAtomicAndBounded() {
        start("jute.maxbuffer", "4096");
        assertEquals(-111, client.call(503, "/a", 2).error());
        assertEquals(-8, client.call(503, "/", 100).error());
        assertEquals(-8, client.call(503, "/zookeeper", 100).error());
        client.call(1, create("/a/b/kept", "", Permissions.READ));
        assertEquals(-102, client.call(503, "/a", 100).error());
        client.call(2, "/a/b/kept", -1);
        for (int i = 0; i < 5; i++) {
            client.raw.create("/a/" + "n".repeat(1000) + i, "", 0);
        }
        assertEquals(-111, client.call(503, "/a", -1).error());
        assertTrue(exists("/a/b/c"));
        client.raw.exists("/a/b", true);
        client.raw.exists("/a/b/c", true);
        assertEquals(hex(2, 3, "/a/b/c"), body(503, "/a/b", 2));
        assertEquals(
                hex(2, 3, "/a/b"), HexFormat.of().formatHex(client.raw.read().body()));
        assertEquals(0, client.raw.read().error());
        client.close();
        server.close();
        server = TestServer.start(directory);
        client = new KeeperClient(server.address());
        assertEquals(5, stat("/a").numChildren());
    }

    @Test
    void quotasAndTheDataLimitApply() {
        start("enforceQuota", "true", "limits.dataBytes", "200000");
        client.raw.create("/zookeeper/quota/a", "", 0);
        client.raw.create(
                "/zookeeper/quota/a/zookeeper_limits", "count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=3", 0);
        client.raw.create("/zookeeper/quota/a/zookeeper_stats", "count=0,bytes=0", 0);
        assertEquals(-125, client.call(502, create("/a/new")).error());
        List<Object> large = create("/large", "x".repeat(300_000), Permissions.ALL);
        assertEquals(-100, client.call(502, large).error());
        assertEquals(
                hex(-1, false, 0, 0, -1, false, -100, -100, -1, false, -2, -2),
                client.parts(OpCode.MULTI, part(503, "/a/b", 100), part(502, large), part(501, "/none", -1)));
        assertTrue(exists("/a/b/c"));
    }

    @Test
    void aLongFilteredListHasTheStatAndTheDataOfEachName() {
        start();
        List<?> creates = IntStream.range(0, 11_000)
                .mapToObj(i -> part(1, create("/a/b/c/" + i, "" + i, Permissions.ALL)))
                .toList();
        client.parts(OpCode.MULTI, creates);
        client.raw.create("/a/b/c/ephemeral", "", 1);
        JuteReader reply =
                client.call(506, "/a/b/c", false, PERSISTENT, true, true).reader();
        List<String> names = reply.readStrings();
        assertEquals(11_001, reply.readStat().numChildren());
        assertEquals(11_000, reply.readInt());
        names.forEach(name -> assertEquals(name.length(), reply.readStat().dataLength()));
        assertEquals(names, reply.readStrings());
    }

    @Test
    void theWorkAndTheResponseOfAReadAreBounded() {
        start("multiRead.maxResponseBytes", "600000");
        client.flags();
        client.raw.setData("/a/b/c", "x".repeat(500_000), -1);
        assertEquals(0, client.call(506, "/a/b", false, ALL, false, true).error());
        for (int count : List.of(2, 200)) {
            assertEquals(
                    -8,
                    client.call(
                                    22,
                                    Collections.nCopies(count, part(506, "/a/b", false, ALL, false, true)),
                                    -1,
                                    true,
                                    -1)
                            .error());
        }
        try (RawClient monitor = RawClient.connect(server.address())) {
            monitor.sendBytes(RawClient.word("mntr"));
            assertTrue(monitor.readText().contains("zk_expensive_extended_requests_rejected\t1\n"));
        }
    }

    @Test
    void aMultiReadMayExceedTheRequestLimitButAWriteMayNot() {
        start("jute.maxbuffer", "100000");
        client.flags();
        String large = "y".repeat(70_000);
        client.raw.setData("/a/b", large, -1);
        List<Object> reads = List.of(
                Collections.nCopies(500, List.of(part(4, "/a", false), part(4, "/none", false))),
                part(4, "/a/b", false));
        String results =
                hex(4, false, 0, "x", stat("/a"), 4, false, -101).repeat(500) + hex(4, false, 0, large, stat("/a/b"));
        assertTrue(results.repeat(20).equals(client.parts(OpCode.MULTI_READ, Collections.nCopies(20, reads))));

        announce(client, 100_001, OpCode.MULTI);
        assertTrue(client.raw.isClosedByServer());
    }

    @Test
    void aLargeMultiReadNeedsTheFlagsAndMustFitIntoMemory() {
        start();
        announce(client, 2_000_000, OpCode.MULTI_READ);
        assertTrue(client.raw.isClosedByServer());
        try (KeeperClient other = new KeeperClient(server.address())) {
            other.flags();
            announce(other, Integer.MAX_VALUE, OpCode.MULTI_READ);
            assertTrue(other.raw.isClosedByServer());
        }
    }

    @Test
    void anAbandonedLargeMultiReadReleasesItsReservation() {
        start("jute.maxbuffer", "1000", "limits.unreadAnswerBytes", Integer.toString(1 << 30));
        client.flags();
        try (KeeperClient stalled = new KeeperClient(server.address())) {
            stalled.flags();
            announce(stalled, 1 << 27, OpCode.MULTI_READ);
            assertEquals(0, client.raw.setData("/a", "x".repeat(900), -1).error());
            client.send(OpCode.MULTI_READ.code(), Collections.nCopies(100, part(3, "/a", false)), -1, true, -1);
        }
        assertEquals(0, client.raw.read().error());
    }

    /** Sends only the length and the header of a request. */
    private static void announce(KeeperClient sender, int length, OpCode code) {
        sender.raw.sendBytes(HexFormat.of().parseHex(hex(length, 1, code.code())));
    }
}
