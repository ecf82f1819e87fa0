package io.zookit.server;

import static io.zookit.server.KeeperClient.create;
import static io.zookit.server.KeeperClient.hex;
import static io.zookit.server.KeeperClient.part;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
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

/**
 * ClickHouse Keeper's operations on a standalone server, byte by byte. {@code hex} encodes the expected fields. Each result of a
 * multi starts with its opcode (-1 for a failure), a done flag and an error code.
 */
class KeeperOperationsTest {

    private static final int CREATE = OpCode.CREATE.code();
    private static final int GET_DATA = OpCode.GET_DATA.code();
    private static final int FILTERED_LIST = 500;
    private static final int CHECK_NOT_EXISTS = 501;
    private static final int CREATE_IF_NOT_EXISTS = 502;
    private static final int REMOVE_RECURSIVE = 503;
    private static final int CHECK_STAT = 504;
    private static final int TRY_REMOVE = 505;
    private static final int LIST_WITH_DATA = 506;
    private static final int LIST_RECURSIVE = 507;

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
                Set.copyOf(client.call(OpCode.GET_CHILDREN.code(), "/", false)
                        .reader()
                        .readStrings()));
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
        assertResult(ErrorCode.UNIMPLEMENTED, REMOVE_RECURSIVE, "/a", 100);
    }

    @Test
    void theFormOfMultiReadIsChosenPerConnection() {
        start();
        assertEquals(hex(-1, false, -101, -101), client.parts(OpCode.MULTI_READ, part(GET_DATA, "/none", false)));
        client.flags();
        assertEquals(
                hex(4, false, -101, 3, false, -101, 12, false, -101, 12, false, 0, 1, "b", stat("/a")),
                client.parts(
                        OpCode.MULTI_READ,
                        part(GET_DATA, "/none", false),
                        part(OpCode.EXISTS.code(), "/none", true),
                        part(FILTERED_LIST, "/none", false, ALL),
                        part(FILTERED_LIST, "/a", true, ALL)));
        try (KeeperClient other = new KeeperClient(server.address())) {
            assertEquals(hex(-1, false, -101, -101), other.parts(OpCode.MULTI_READ, part(GET_DATA, "/none", false)));
            other.raw.create("/none", "", 0);
            other.raw.create("/a/new", "", 0);
        }
        assertEquals(hex(1, 3, "/none"), nextEvent());
        assertEquals(hex(4, 3, "/a"), nextEvent());
    }

    @Test
    void listsAreFilteredAndNeedReadPermissionOnWhatTheyReveal() {
        start();
        client.raw.create("/a/e", "data", 1);
        assertEquals(hex(1, "b", stat("/a")), body(FILTERED_LIST, "/a", false, PERSISTENT));
        assertEquals(
                hex(1, "e", stat("/a"), 1, stat("/a/e"), 1, "data"),
                body(LIST_WITH_DATA, "/a", false, EPHEMERAL, true, true));
        assertEquals(hex(1, "c", stat("/a/b"), 0, 1, "x"), body(LIST_WITH_DATA, "/a/b", false, ALL, false, true));
        client.call(CREATE, create("/a/secret", "", Permissions.CREATE));
        client.raw.create("/a/secret/below", "", 0);
        assertEquals(
                3,
                client.call(FILTERED_LIST, "/a", false, ALL)
                        .reader()
                        .readStrings()
                        .size());
        assertResult(ErrorCode.NO_AUTH, FILTERED_LIST, "/a", false, PERSISTENT);
        assertResult(ErrorCode.NO_AUTH, LIST_WITH_DATA, "/a", false, ALL, true, false);
        List<String> paths = client.call(LIST_RECURSIVE, "/a", -1).reader().readStrings();
        assertEquals(Set.of("/a/b", "/a/e"), Set.copyOf(paths.subList(0, 2)));
        assertEquals(List.of("/a/b/c"), paths.subList(2, paths.size()));
        assertEquals(
                1, client.call(LIST_RECURSIVE, "/a", 1).reader().readStrings().size());
    }

    @Test
    void conditionsAndConditionalWritesWorkOutsideAMulti() {
        start();
        assertResult(ErrorCode.NODE_EXISTS, CHECK_NOT_EXISTS, "/a", -1);
        assertResult(ErrorCode.OK, CHECK_NOT_EXISTS, "/a", 7);
        assertResult(ErrorCode.OK, CHECK_NOT_EXISTS, "/no/parent", -1);
        assertResult(ErrorCode.OK, CHECK_STAT, "/a", 0, stat("/a"));
        assertResult(ErrorCode.BAD_VERSION, CHECK_STAT, "/a", -1, stat("/a/b"));
        assertResult(ErrorCode.NO_NODE, CHECK_STAT, "/none", -1, stat("/a"));
        Stat before = stat("/a");
        assertEquals(hex("/a/b"), body(CREATE_IF_NOT_EXISTS, create("/a/b")));
        assertEquals(
                "", body(TRY_REMOVE, "/a/b", -1) + body(TRY_REMOVE, "/a/b/c", 5) + body(TRY_REMOVE, "/no/parent", -1));
        assertEquals(before, stat("/a"));
        assertTrue(exists("/a/b/c"));
        assertEquals("", body(TRY_REMOVE, "/a/b/c", 0));
        assertFalse(exists("/a/b/c"));
        assertEquals(hex("/a/new"), body(CREATE_IF_NOT_EXISTS, create("/a/new")));
        assertTrue(exists("/a/new"));
        assertResult(ErrorCode.NO_NODE, CREATE_IF_NOT_EXISTS, create("/no/parent"));
        assertResult(ErrorCode.MARSHALLING_ERROR, CREATE_IF_NOT_EXISTS, "/truncated");
    }

    @Test
    void createIfNotExistsNeedsNoPermissionForAnExistingZnode() {
        start();
        int readOnly = 1;
        assertResult(ErrorCode.OK, OpCode.SET_ACL.code(), "/", 1, readOnly, "world", "anyone", -1);
        assertEquals(hex("/a"), body(CREATE_IF_NOT_EXISTS, create("/a")));
        assertResult(ErrorCode.NO_AUTH, CREATE_IF_NOT_EXISTS, create("/new"));
    }

    @Test
    void aPartOfAMultiSeesTheEarlierOnes() {
        start();
        Stat twoChildren = new Stat(-1, -1, -1, -1, -1, 2, -1, -1, -1, 2, -1);
        String results = hex(ok(CREATE), "/a/n", ok(CREATE_IF_NOT_EXISTS), "/a/n/m", ok(CHECK_STAT))
                + hex(ok(OpCode.CHECK.code()), ok(REMOVE_RECURSIVE), ok(CHECK_NOT_EXISTS), ok(TRY_REMOVE))
                + hex(ok(CREATE), "/a");
        assertEquals(
                results,
                client.parts(
                        OpCode.MULTI,
                        part(CREATE, create("/a/n")),
                        part(CREATE_IF_NOT_EXISTS, create("/a/n/m")),
                        part(CHECK_STAT, "/a", -1, twoChildren),
                        part(OpCode.CHECK.code(), "/a", 0),
                        part(REMOVE_RECURSIVE, "/a", 5),
                        part(CHECK_NOT_EXISTS, "/a", -1),
                        part(TRY_REMOVE, "/a", -1),
                        part(CREATE, create("/a"))));
        assertEquals(0, stat("/a").numChildren());
    }

    @Test
    void aFailedMultiHasOneResultForEachPartAndNoEffect() {
        start();
        assertEquals(
                hex(-1, false, 0, 0, -1, false, -101, -101, -1, false, -2, -2),
                client.parts(
                        OpCode.MULTI,
                        part(REMOVE_RECURSIVE, "/a", 100),
                        part(OpCode.CHECK.code(), "/a/b", -1),
                        part(CREATE_IF_NOT_EXISTS, create("/n"))));
        assertTrue(exists("/a/b/c"));
    }

    @Test
    void aRecursiveRemoveIsAtomicAndBounded() {
        start("jute.maxbuffer", "4096");
        assertResult(ErrorCode.NOT_EMPTY, REMOVE_RECURSIVE, "/a", 2);
        assertResult(ErrorCode.BAD_ARGUMENTS, REMOVE_RECURSIVE, "/", 100);
        assertResult(ErrorCode.BAD_ARGUMENTS, REMOVE_RECURSIVE, "/zookeeper", 100);
        client.call(CREATE, create("/a/b/kept", "", Permissions.READ));
        assertResult(ErrorCode.NO_AUTH, REMOVE_RECURSIVE, "/a", 100);
        client.call(OpCode.DELETE.code(), "/a/b/kept", -1);
        for (int i = 0; i < 5; i++) {
            client.raw.create("/a/" + "n".repeat(1000) + i, "", 0);
        }
        assertResult(ErrorCode.NOT_EMPTY, REMOVE_RECURSIVE, "/a", -1);
        assertTrue(exists("/a/b/c"));
        client.raw.exists("/a/b", true);
        client.raw.exists("/a/b/c", true);
        assertEquals(hex(2, 3, "/a/b/c"), body(REMOVE_RECURSIVE, "/a/b", 2));
        assertEquals(hex(2, 3, "/a/b"), nextEvent());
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
        assertResult(ErrorCode.QUOTA_EXCEEDED, CREATE_IF_NOT_EXISTS, create("/a/new"));
        List<Object> large = create("/large", "x".repeat(300_000), Permissions.ALL);
        assertResult(ErrorCode.API_ERROR, CREATE_IF_NOT_EXISTS, large);
        assertEquals(
                hex(-1, false, 0, 0, -1, false, -100, -100, -1, false, -2, -2),
                client.parts(
                        OpCode.MULTI,
                        part(REMOVE_RECURSIVE, "/a/b", 100),
                        part(CREATE_IF_NOT_EXISTS, large),
                        part(CHECK_NOT_EXISTS, "/none", -1)));
        assertTrue(exists("/a/b/c"));
    }

    @Test
    void aLongFilteredListHasTheStatAndTheDataOfEachName() {
        start();
        List<?> creates = IntStream.range(0, 11_000)
                .mapToObj(i -> part(CREATE, create("/a/b/c/" + i, "" + i, Permissions.ALL)))
                .toList();
        client.parts(OpCode.MULTI, creates);
        client.raw.create("/a/b/c/ephemeral", "", 1);
        JuteReader reply = client.call(LIST_WITH_DATA, "/a/b/c", false, PERSISTENT, true, true)
                .reader();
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
        assertResult(ErrorCode.OK, LIST_WITH_DATA, "/a/b", false, ALL, false, true);
        for (int count : List.of(2, 200)) {
            List<?> lists = Collections.nCopies(count, part(LIST_WITH_DATA, "/a/b", false, ALL, false, true));
            assertResult(ErrorCode.BAD_ARGUMENTS, OpCode.MULTI_READ.code(), lists, -1, true, -1);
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
                Collections.nCopies(500, List.of(part(GET_DATA, "/a", false), part(GET_DATA, "/none", false))),
                part(GET_DATA, "/a/b", false));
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
            client.send(
                    OpCode.MULTI_READ.code(),
                    Collections.nCopies(100, part(OpCode.EXISTS.code(), "/a", false)),
                    -1,
                    true,
                    -1);
        }
        assertEquals(0, client.raw.read().error());
    }

    /** Sends only the length and the header of a request. */
    private static void announce(KeeperClient sender, int length, OpCode code) {
        sender.raw.sendBytes(HexFormat.of().parseHex(hex(length, 1, code.code())));
    }

    /** Returns the next frame's body, which for a watch event is its type, the session state and the path. */
    private String nextEvent() {
        return HexFormat.of().formatHex(client.raw.read().body());
    }

    /** Returns the header of a successful result of a multi. */
    private static List<Object> ok(int opcode) {
        return List.of(opcode, false, 0);
    }

    private void assertResult(ErrorCode expected, int opcode, Object... fields) {
        assertEquals(expected.code(), client.call(opcode, fields).error());
    }
}
