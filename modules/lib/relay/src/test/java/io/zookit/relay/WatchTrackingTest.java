package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.KeeperOpCodes;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The relay's copy of the watches follows the requests and events of the session. */
class WatchTrackingTest extends RelayFixture {
    private static final int DELETED = 2;
    private static final int CHILDREN_CHANGED = 4;

    /** The 68 bytes of a stat. */
    private static final List<Object> STAT = Collections.nCopies(17, 0);

    private final List<Object> multiRead = new ArrayList<>(List.of(1, OpCode.MULTI_READ));
    private final List<Object> results = new ArrayList<>(List.of(1, 10L, 0));

    @Test
    void anEventRemovesTheWatchesOfItsKind() {
        for (String path : List.of("/deleted", "/children", "/data")) {
            call(0, OpCode.GET_DATA, path, true);
            call(0, OpCode.GET_CHILDREN, path, true);
        }
        member(Xid.NOTIFICATION, 11L, 0, DELETED, 3, "/deleted");
        member(Xid.NOTIFICATION, 11L, 0, CHILDREN_CHANGED, 3, "/children");
        event(11, "/data");
        event(11, "/unwatched");
        notice(Kind.HEARTBEAT, 11);
        assertEquals("[[/children], [], [/data], [], []]", watchesAfterCrash());
    }

    @Test
    void aWithheldEventRemovesItsWatchAtOnce() {
        for (String path : List.of("/old", "/idle", "/busy", "/kept")) {
            call(0, OpCode.GET_DATA, path, true);
        }
        event(5, "/old");
        event(-1, "/idle");
        client(1, OpCode.SYNC);
        event(-1, "/busy");
        assertEquals("[[/kept], [], [], [], []]", watchesAfterCrash());
    }

    @Test
    void followsTheClientsOwnSetWatches2() {
        client(Xid.SET_WATCHES, OpCode.SET_WATCHES2, 5L, 2, "/a", "/fired", 0, 0, 1, "/persistent", 1, "/tree");
        event(-1, "/fired");
        member(Xid.SET_WATCHES, 10L, 0);
        assertEquals("[[/a], [], [], [/persistent], [/tree]]", watchesAfterCrash());
    }

    @Test
    void aBoundSessionStillReceivesItsEventsButRetainsNothing() {
        relay.releaseRetained("short of memory");
        event(11, "/a");
        assertXids(toClient, Xid.NOTIFICATION);
        assertEquals(0, relay.retainedBytes());
    }

    @Test
    void aReplayThatDiffersFromTheDeliveredEventsClosesTheConnection() {
        event(15, "/a");
        crash();
        event(15, "/b");
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void keepersListsSetChildWatches() {
        client(1, KeeperOpCodes.FILTERED_LIST, "/filtered", true, false);
        member(1, 10L, 0);
        client(2, KeeperOpCodes.LIST_WITH_DATA, "/data", true, false, true, true);
        member(2, 10L, 0);
        assertEquals("[[], [], [/filtered, /data], [], []]", watchesAfterCrash());
    }

    /** A part that is skipped by a wrong length would garble all later parts. */
    @Test
    void eachPartOfAnExtendedMultiReadMaySetAWatch() {
        extendMultiRead();
        part(OpCode.GET_DATA, "/data", true).returns(0, "value", STAT);
        part(OpCode.GET_DATA, "/unwatched", false).returns(0, "value", STAT);
        part(OpCode.GET_DATA, "/missing", true).returns(NO_NODE);
        part(OpCode.EXISTS, "/awaited", true).returns(NO_NODE);
        part(OpCode.EXISTS, "/forbidden", true).returns(ErrorCode.NO_AUTH.code());
        part(OpCode.GET_CHILDREN, "/list", true).returns(0, 2, "a", "b");
        part(OpCode.GET_CHILDREN2, "/list2", true).returns(0, 1, "a", STAT);
        part(KeeperOpCodes.FILTERED_LIST, "/filtered", true, false).returns(0, 0, STAT);
        part(KeeperOpCodes.LIST_WITH_DATA, "/full", true, false, true, true)
                .returns(0, 1, "a", STAT, 1, STAT, 1, "value");
        part(KeeperOpCodes.LIST_RECURSIVE, "/tree", 100).returns(0, 1, "/tree/a");
        part(KeeperOpCodes.CHECK_NOT_EXISTS, "/absent", -1).returns(0);
        part(KeeperOpCodes.CHECK_STAT, "/stat", -1, STAT).returns(0);
        part(OpCode.EXISTS, "/last", true).returns(0, STAT);
        completeMultiRead();
        assertEquals("[[/data, /awaited, /last], [], [/list, /list2, /filtered, /full], [], []]", watchesAfterCrash());
    }

    @Test
    void zooKeepersMultiReadSetsNoWatch() {
        part(OpCode.GET_DATA, "/data", true).returns(0, "value", STAT);
        completeMultiRead();
        assertFalse(crash().move().hasWatches());
    }

    @Test
    void aFailedMultiReadSetsNoWatch() {
        extendMultiRead();
        client(1, OpCode.MULTI_READ, OpCode.GET_DATA, false, -1, "/data", true, -1, true, -1);
        member(1, 10L, ErrorCode.BAD_ARGUMENTS.code());
        assertFalse(crash().move().hasWatches());
    }

    @Test
    void anUnknownPartOfAMultiReadBindsTheSession() {
        extendMultiRead();
        part(777, "/unknown").returns(0);
        completeMultiRead();
        assertXids(toClient, 1);
        assertNotMoved();
    }

    private void extendMultiRead() {
        flags |= RelayNotice.EXTENDED_MULTI_READ;
        notice(Kind.HEARTBEAT, 10);
    }

    private interface Part {
        void returns(int error, Object... result);
    }

    private Part part(Object opcode, Object... arguments) {
        add(multiRead, opcode, false, -1);
        add(multiRead, arguments);
        return (error, result) -> {
            add(results, opcode, false, error);
            add(results, result);
        };
    }

    private static void add(List<Object> frame, Object... fields) {
        for (Object field : fields) {
            frame.addAll(field == STAT ? STAT : List.of(field));
        }
    }

    private void completeMultiRead() {
        add(multiRead, -1, true, -1);
        client(multiRead.toArray());
        member(results.toArray());
    }
}
