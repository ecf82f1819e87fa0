package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.OpCode;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SessionRelayTest {
    private static final int TIMEOUT = 30_000;
    private static final int CHANGED = 3;
    private static final int NO_NODE = -101;

    private final List<byte[]> toClient = new ArrayList<>();
    private final List<byte[]> toMember = new ArrayList<>();
    private final List<CloseCause> closes = new ArrayList<>();
    private final List<MoveCause> disconnects = new ArrayList<>();
    private long now;
    private final SessionRelay relay = new SessionRelay(
            new RelayOptions(100, 500, 200_000),
            new RelayEffects() {
                @Override
                public void sendToClient(byte[] frame) {
                    toClient.add(frame);
                }

                @Override
                public void sendToMember(byte[] frame) {
                    toMember.add(frame);
                }

                @Override
                public void connect() {
                    toMember.clear();
                }

                @Override
                public void disconnect(MoveCause cause) {
                    disconnects.add(cause);
                }

                @Override
                public void moved(MoveCause cause, long pauseMillis) {}

                @Override
                public void close(CloseCause cause) {
                    closes.add(cause);
                }
            },
            null);

    @BeforeEach
    void openSession() {
        client(RelayConnect.ABILITY, 0L, TIMEOUT, 0L, "", false);
        assertEquals(0, accept().connect().protocolVersion());
        notice(Kind.HEARTBEAT, 10);
        assertXids(toClient, 0);
    }

    @Test
    void resendsWritesBeforeTheEndOfTheReplayAndEverythingElseAfterIt() {
        client(1, OpCode.SET_DATA);
        client(Xid.PING, OpCode.PING);
        client(2, OpCode.DELETE);
        client(3, OpCode.SYNC);
        client(4, OpCode.CREATE);
        assertXids(toMember, 1, Xid.PING, 2, 3);
        assertEquals(new RelayConnect.Move(10, 1, RelayNotice.MOVABLE, false, true), crash().move());
        assertXids(toMember, 1, 2, Xid.RELAY_RESUME, 3, Xid.PING);
        assertXids(toClient);
        member(1, 11L, 0);

        assertEquals(new RelayConnect.Move(11, 2, RelayNotice.MOVABLE, false, true), crash().move());
        assertXids(toMember, 2, Xid.RELAY_RESUME, 3, Xid.PING);
        Stream.of(2, Xid.RELAY_RESUME, 3, Xid.PING, 4).forEach(xid -> member(xid, 12L, 0));
        assertXids(toMember, 4);
        assertXids(toClient, 1, 2, 3, Xid.PING, 4);
        assertEquals(0, relay.requestBytes());
    }

    @Test
    void holdsAWriteWithAReusedXidButNotALatePing() {
        client(1, OpCode.SET_DATA);
        client(1, OpCode.SET_DATA);
        now = TIMEOUT / 3;
        client(Xid.PING, OpCode.PING);
        assertXids(toMember, 1, Xid.PING);
    }

    @Test
    void sendsCredentialsAloneAndRestoresThemOnce() {
        client(1, OpCode.SET_DATA);
        client(Xid.AUTH, OpCode.AUTH, 0, "digest", "a:b");
        client(2, OpCode.AUTH, 0, "digest", "a:b");
        client(3, OpCode.SYNC);
        for (int xid : new int[] {1, Xid.AUTH, 2, 3}) {
            assertXids(toMember, xid);
            member(xid, 0L, 0);
            assertXids(toClient, xid);
        }
        crash();
        assertXids(toMember, Xid.AUTH, Xid.RELAY_RESUME);
        member(Xid.AUTH, 0L, -115);
        assertXids(toClient);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    @Test
    void movesWithTheTicketOnceSaslIsComplete() {
        client(1, OpCode.SASL, "token");
        assertFalse(relay.isMovable());
        notice(Kind.TICKET, 0);
        member(1, 0L, 0, "");
        assertArrayEquals(new byte[] {'x'}, crash().ticket());
    }

    @Test
    void restoresTheWatchesThatAreSet() {
        call(0, OpCode.GET_DATA, "/fired", true);
        call(0, OpCode.GET_CHILDREN2, "/fired", true);
        call(0, OpCode.GET_DATA, "/unwatched", false);
        call(NO_NODE, OpCode.GET_DATA, "/missing", true);
        call(NO_NODE, OpCode.EXISTS, "/awaited", true);
        call(0, OpCode.ADD_WATCH, "/fired", 0);
        call(0, OpCode.ADD_WATCH, "/tree", 0);
        call(0, OpCode.ADD_WATCH, "/tree", 1);
        call(0, OpCode.REMOVE_WATCHES, "/tree", 4);
        event(11, "/fired");
        notice(Kind.HEARTBEAT, 11);
        assertEquals("[[/awaited], [], [/fired], [/fired], [/tree]]", watchesAfterCrash());
    }

    @Test
    void followsTheClientsOwnSetWatches() {
        client(Xid.SET_WATCHES, OpCode.SET_WATCHES, 5L, 2, "/a", "/b", 1, "/c", 1, "/a");
        event(-1, "/a");
        assertFalse(relay.isMovable());
        member(Xid.SET_WATCHES, 10L, 0);
        assertEquals("[[/b, /c], [], [/a], [], []]", watchesAfterCrash());
    }

    @Test
    void deliversEachEventOfAnInterruptedTransactionOnce() {
        call(0, OpCode.GET_DATA, "/a", true);
        call(0, OpCode.GET_DATA, "/b", true);
        event(15, "/a");
        toClient.clear();
        assertEquals("[[/a, /b], [], [], [], []]", watchesAfterCrash());
        event(15, "/a");
        assertXids(toClient);
        event(15, "/b");
        assertXids(toClient, Xid.NOTIFICATION);
    }

    @Test
    void splitsManyWatchesAndStopsCopyingAtTheLimit() {
        call(0, OpCode.EXISTS, "/a".repeat(20_000), true);
        call(0, OpCode.EXISTS, "/b".repeat(20_000), true);
        crash();
        assertXids(toMember, Xid.RELAY_WATCHES, Xid.RELAY_WATCHES, Xid.RELAY_RESUME);
        member(Xid.RELAY_RESUME, 10L, 0);
        call(0, OpCode.EXISTS, "/c".repeat(20_000), true);
        assertEquals(0, relay.retainedBytes());
        assertNotMoved();
    }

    @Test
    void waitsForResponsesBeforeLeavingAMember() {
        client(1, OpCode.SET_DATA);
        notice(Kind.LEAVE, 0);
        client(2, OpCode.SET_DATA);
        assertXids(toMember, 1);
        assertEquals(List.of(), disconnects);
        member(1, 11L, 0);
        assertEquals(List.of(MoveCause.MEMBER_LEAVING), disconnects);
    }

    @Test
    void leavesASilentMemberUnlessReadingIsPaused() {
        relay.memberReadPaused(true, 0);
        relay.tick(1_000);
        relay.memberReadPaused(false, 1_000);
        relay.tick(1_499);
        assertEquals(List.of(), disconnects);
        relay.tick(1_500);
        assertEquals(List.of(MoveCause.UNRESPONSIVE), disconnects);
    }

    @Test
    void givesUpAfterAThirdOfTheSessionTimeout() {
        while (closes.isEmpty()) {
            now = relay.deadlineMillis();
            relay.tick(now);
        }
        assertEquals(List.of(CloseCause.NO_MEMBER), closes);
        assertTrue(now >= TIMEOUT / 3 && now < TIMEOUT / 2);
    }

    @Test
    void passesOnADeliberateClose() {
        notice(Kind.CLOSE, 0);
        relay.memberClosed(now);
        assertEquals(List.of(CloseCause.CLOSED_BY_MEMBER), closes);
        assertEquals("x", relay.closeDetail());
    }

    @Test
    void doesNotExtendTheSessionOfASilentClient() {
        now = TIMEOUT - 1;
        assertNotMoved();
    }

    @Test
    void doesNotMoveAfterAnUnknownOperation() {
        client(1, 777);
        notice(Kind.LEAVE, 0);
        member(1, 10L, 0);
        relay.tick(1_000);
        assertNotMoved();
    }

    @Test
    void stopsResendingARequestThatEndsEveryConnection() {
        client(1, OpCode.SYNC);
        for (int i = 0; i < 8; i++) {
            crash();
            member(Xid.RELAY_RESUME, 10L, 0);
        }
        assertNotMoved();
    }

    @Test
    void rejectsAReservedXid() {
        client(Xid.RELAY_WATCHES, OpCode.SET_WATCHES2);
        assertXids(toMember);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    @Test
    void rejectsATruncatedFrame() {
        client(1);
        assertEquals(List.of(CloseCause.PROTOCOL_ERROR), closes);
    }

    private void assertNotMoved() {
        assertTrue(relay.isServing());
        relay.memberClosed(now);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    private String watchesAfterCrash() {
        crash();
        return Stream.generate(Frames.after(16, toMember.get(0))::readStrings)
                .limit(5)
                .toList()
                .toString();
    }

    private RelayConnect crash() {
        relay.memberClosed(now);
        return accept();
    }

    private RelayConnect accept() {
        relay.memberConnected(now);
        JuteReader first = Frames.payload(toMember.remove(0));
        assertTrue(RelayConnect.isPrefix(ConnectRequest.read(first)));
        member(0, TIMEOUT, 7L, "password", false);
        return RelayConnect.read(first);
    }

    private void call(int error, OpCode operation, String path, Object argument) {
        client(1, operation, path, argument);
        member(1, 10L, error);
    }

    private void event(long zxid, String path) {
        member(Xid.NOTIFICATION, zxid, 0, CHANGED, 3, path);
    }

    private void notice(Kind kind, long zxid) {
        JuteWriter writer = new JuteWriter(64);
        new RelayNotice(kind, zxid, RelayNotice.MOVABLE, new byte[] {'x'}).write(writer);
        relay.memberFrame(writer.toByteArray(), now);
    }

    private void client(Object... fields) {
        relay.clientFrame(frame(fields), now);
    }

    private void member(Object... fields) {
        relay.memberFrame(frame(fields), now);
    }

    private static byte[] frame(Object... fields) {
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        for (Object field : fields) {
            if (field instanceof Long value) {
                writer.writeLong(value);
            } else if (field instanceof Boolean value) {
                writer.writeBoolean(value);
            } else if (field instanceof String value) {
                writer.writeString(value);
            } else {
                writer.writeInt(field instanceof OpCode operation ? operation.code() : (Integer) field);
            }
        }
        writer.endFrame(frame);
        return writer.toByteArray();
    }

    private static void assertXids(List<byte[]> frames, Integer... xids) {
        assertEquals(
                List.of(xids),
                frames.stream().map(frame -> Frames.payload(frame).readInt()).toList());
        frames.clear();
    }
}
