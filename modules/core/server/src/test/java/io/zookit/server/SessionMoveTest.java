package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.PluginSource;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The member's side of a move. The test acts as a relay that has lost everything after its first heartbeat. */
class SessionMoveTest {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static TestEnsemble ensemble;

    private final List<RawClient> clients = new ArrayList<>();
    private RawClient relay;
    private ConnectResponse session;
    /** The zxid of the first heartbeat. After a move, the new member replays the events that follow it. */
    private long cursor;

    private int initialMember;
    private int protocolVersion;

    @BeforeAll
    static void start(@TempDir Path directory) {
        ensemble = TestEnsemble.start(
                directory,
                3,
                PluginSource.instances(new AuthPluginTest.Provider(new AuthPluginTest.Tokens(() -> true))),
                "plugin.auth",
                "world,ip,token",
                "tickTime",
                "1000");
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    @BeforeEach
    void open() {
        initialMember = ensemble.follower();
        relay = connect(initialMember);
        session = relay.handshake(RelayConnect.ABILITY, 0, TIMEOUT_MILLIS, 0, new byte[16]);
        RelayNotice first = readNotice(relay);
        assertEquals(RelayNotice.MOVABLE | RelayNotice.REPLAYS_READS | RelayNotice.REPLAYS_ALL_READS, first.flags());
        cursor = first.zxid();
    }

    @AfterEach
    void closeClients() {
        clients.forEach(RawClient::close);
    }

    @Test
    void eachMemberRepeatsTheStreamOfTheOldConnection() {
        List<List<String>> watches = List.of(List.of(), List.of("/a/x"), List.of(), List.of("/a"), List.of("/a/y"));
        Runnable writes = () -> {
            create(1, OpCode.CREATE, "/a");
            create(2, OpCode.CREATE2, "/a/x");
            create(3, OpCode.CREATE, "/a/x");
            send(4, OpCode.MULTI, body -> {
                multiHeader(body, OpCode.DELETE);
                body.writeString("/a/x");
                body.writeInt(-1);
                multiHeader(body, OpCode.CREATE2);
                writeCreate(body, "/a/y");
                multiHeader(body, OpCode.ERROR);
            });
        };
        setWatches(Xid.SET_WATCHES, watches);
        writes.run();
        List<String> original = framesThrough(4);
        assertEquals(10, original.size(), original::toString);

        for (int member = 0; member < 3; member++) {
            move(member, member + 1);
            setWatches(Xid.RELAY_WATCHES, watches);
            writes.run();
            assertEquals(original, framesThrough(4));
        }
        create(5, OpCode.CREATE, "/a/y/new");
        assertEquals("/a/y/new", eventPath(nextFrame()));
        assertEquals(0, nextFrame().error());
        create(6, OpCode.CREATE, "/a/x");
        assertEquals("/a", eventPath(nextFrame()), "the one-time watch has fired");
    }

    @Test
    void missedEventsAreCheckedAgainstTheAclOfTheirTime() {
        RawClient other = plainClient(ensemble.leader());
        other.create("/b", "", 0);
        setPermissions(other, Permissions.ALL & ~Permissions.READ);
        other.setData("/b", "hidden", -1);
        other.create("/b/hidden", "", 0);
        setPermissions(other, Permissions.ALL);
        long visible = other.create("/b/visible", "", 0).zxid();

        move(ensemble.otherFollower(), 1);
        setWatches(Xid.RELAY_WATCHES, List.of(List.of(), List.of(), List.of(), List.of("/b"), List.of()));
        relay.request(OpCode.PING, body -> {});
        assertEquals(cursor, nextFrame().zxid(), "a ping must not skip the missed events");
        create(1, OpCode.CREATE, "/b2");
        assertEquals("/b", eventPath(nextFrame()));
        assertEquals(visible, nextFrame().zxid());
        assertEquals(1, nextFrame().xid());
    }

    @Test
    void anExpiredTokenAheadOfItsRenewalDoesNotDisturbTheReplay() {
        plainClient(ensemble.leader()).call(OpCode.CREATE, body -> {
            body.writeString("/token");
            body.writeBuffer(null);
            body.writeAcls(List.of(new Acl(Permissions.ALL, new Id("token", "alice"))));
            body.writeInt(0);
        });

        move(ensemble.otherFollower(), 1);
        for (String token : List.of("expired", "alice-renewed")) {
            assertEquals(0, authenticate(token).error());
        }
        setWatches(Xid.RELAY_WATCHES, List.of(List.of("/token"), List.of(), List.of(), List.of(), List.of()));
        create(1, OpCode.CREATE, "/token/child");
        assertEquals("/token", eventPath(nextFrame()));
        assertEquals(0, nextFrame().error());
        assertEquals(
                RelayNotice.MOVABLE | RelayNotice.REPLAYS_READS | RelayNotice.REPLAYS_ALL_READS,
                readNotice(relay).flags());
    }

    @Test
    void onlyARelayThatRequestsRenewalKeysGetsThem() {
        move(ensemble.otherFollower(), 1);
        assertEquals(0, authenticate("alice").zxid());

        protocolVersion = RelayConnect.ABILITY;
        move(initialMember, 2);
        assertTrue(authenticate("alice").zxid() < 0);
    }

    @Test
    void aMoveNeverTakesTheSessionFromANewerConnection() {
        RawClient newer = connect(ensemble.otherFollower());
        newer.handshake(0, TIMEOUT_MILLIS, session.sessionId(), session.password());
        assertEquals(Kind.CLOSE, nextNonHeartbeat(relay));
        for (int member = 0; member < 3; member++) {
            assertEquals(Kind.CLOSE, nextNonHeartbeat(attemptMove(member, member + 1)));
        }
        assertEquals(0, newer.create("/c", "", 0).error());
    }

    @Test
    void aDelayedAttemptDoesNotUndoALaterOne() {
        move(ensemble.leader(), 2);
        assertEquals(Kind.CLOSE, nextNonHeartbeat(attemptMove(initialMember, 1)));
        create(1, OpCode.CREATE, "/d");
        assertEquals(0, nextFrame().error());
    }

    @Test
    void aWriteIsNotExecutedAfterALaterOne() {
        create(2, OpCode.CREATE, "/e");
        nextFrame();
        move(ensemble.leader(), 1);
        create(1, OpCode.CREATE, "/e/late");
        assertEquals(Kind.CLOSE, nextNonHeartbeat(relay));
        assertEquals(
                ErrorCode.NO_NODE.code(),
                plainClient(initialMember).exists("/e/late", false).error());
    }

    @Test
    void aDifferentRequestUnderTheSameXidOnlyClosesItsConnection() {
        create(1, OpCode.CREATE, "/f");
        nextFrame();
        move(initialMember, 1);
        send(1, OpCode.RECONFIG, body -> body.writeRaw(new byte[20], 0, 20));
        assertEquals(Kind.CLOSE, nextNonHeartbeat(relay));
        assertEquals(0, plainClient(initialMember).exists("/f", false).error());
    }

    @Test
    void aStoppingMemberAsksToLeaveAndRecoversTheOutcomes() {
        create(1, OpCode.CREATE2, "/g");
        Frame original = nextFrame();
        ensemble.stop(initialMember);
        ensemble.start(initialMember);
        ensemble.awaitServing();
        assertEquals(Kind.LEAVE, nextNonHeartbeat(relay));
        move(initialMember, 1);
        create(1, OpCode.CREATE2, "/g");
        assertArrayEquals(original.body(), nextFrame().body());

        create(2, OpCode.CREATE, "/g/new");
        assertEquals(0, nextFrame().error());
        assertEquals(Kind.CLOSE, nextNonHeartbeat(attemptMove(initialMember, 1)));
        for (String metric : List.of("session_moves", "session_moves_refused", "session_move_recovered_writes")) {
            ensemble.awaitAnswer(initialMember, "mntr", "zk_" + metric + "\t1\n");
        }
    }

    @Test
    void heartbeatsAdvanceTheCursorOfAnIdleSession() {
        long zxid = plainClient(initialMember).create("/h", "", 0).zxid();
        for (int i = 0; readNotice(relay).zxid() < zxid; i++) {
            assertTrue(i < 10);
        }
    }

    @Test
    void aMemberThatIsBehindRefusesWithoutEndingTheSession() {
        cursor += 1_000;
        assertEquals(Kind.LEAVE, nextNonHeartbeat(attemptMove(initialMember, 1)));
        create(1, OpCode.CREATE, "/i");
        assertEquals(0, nextFrame().error());
    }

    @Test
    void anOversizedFrameIsADeliberateClose() {
        relay.sendBytes(new byte[] {0x7F, 0, 0, 0});
        assertEquals(Kind.CLOSE, nextNonHeartbeat(relay));
    }

    private RawClient connect(int member) {
        RawClient client = RawClient.connect(ensemble.address(member));
        clients.add(client);
        return client;
    }

    private RawClient plainClient(int member) {
        RawClient client = connect(member);
        client.handshake(0, TIMEOUT_MILLIS, 0, new byte[16]);
        return client;
    }

    private RawClient attemptMove(int member, int attemptNumber) {
        // Opening a session brings the member up to date.
        plainClient(member);
        RawClient client = connect(member);
        ConnectRequest request = new ConnectRequest(
                protocolVersion, 0, TIMEOUT_MILLIS, session.sessionId(), session.password(), false, true);
        JuteWriter frame = new JuteWriter(256);
        new RelayConnect(request, 50, null, new byte[0], new RelayConnect.Move(cursor, attemptNumber, 0, true, true))
                .write(frame);
        client.sendBytes(frame.toByteArray());
        return client;
    }

    /** Moves the session to a member, and continues on the new connection. */
    private void move(int member, int attemptNumber) {
        relay = attemptMove(member, attemptNumber);
        JuteReader response = JuteReader.of(relay.readAfterHeartbeats());
        assertEquals(protocolVersion, response.readInt());
        assertEquals(TIMEOUT_MILLIS, response.readInt());
        assertEquals(cursor, readNotice(relay).zxid());
    }

    private static RelayNotice readNotice(RawClient client) {
        byte[] frame = client.readFrame();
        assertEquals(Xid.RELAY_NOTICE, JuteReader.of(frame).readInt());
        return RelayNotice.read(JuteReader.of(frame));
    }

    private static Kind nextNonHeartbeat(RawClient client) {
        Kind kind = readNotice(client).kind();
        return kind == Kind.HEARTBEAT ? nextNonHeartbeat(client) : kind;
    }

    private Frame authenticate(String token) {
        send(Xid.AUTH, OpCode.AUTH, body -> {
            body.writeInt(0);
            body.writeString("token");
            body.writeString(token);
        });
        return nextFrame();
    }

    private Frame nextFrame() {
        Frame frame = relay.read();
        return frame.xid() == Xid.RELAY_NOTICE ? nextFrame() : frame;
    }

    private List<String> framesThrough(int xid) {
        List<String> frames = new ArrayList<>();
        Frame frame;
        do {
            frame = nextFrame();
            frames.add(frame.xid() + " " + frame.zxid() + " " + frame.error() + " " + Arrays.toString(frame.body()));
        } while (frame.xid() != xid);
        return frames;
    }

    private static String eventPath(Frame event) {
        assertEquals(Xid.NOTIFICATION, event.xid());
        JuteReader body = event.reader();
        body.readLong();
        return body.readRequiredString();
    }

    private void send(int xid, OpCode code, Consumer<JuteWriter> body) {
        relay.send(writer -> {
            writer.writeInt(xid);
            writer.writeInt(code.code());
            body.accept(writer);
        });
    }

    /** Sets the data, exists, child, persistent and persistent recursive watches, in this order. */
    private void setWatches(int xid, List<List<String>> watches) {
        send(xid, OpCode.SET_WATCHES2, body -> {
            body.writeLong(cursor);
            watches.forEach(body::writeStrings);
        });
        assertEquals(xid, nextFrame().xid());
    }

    private void create(int xid, OpCode code, String path) {
        send(xid, code, body -> writeCreate(body, path));
    }

    private static void writeCreate(JuteWriter body, String path) {
        body.writeString(path);
        body.writeBuffer(new byte[1]);
        body.writeAcls(Acl.OPEN_UNSAFE);
        body.writeInt(0);
    }

    private static void multiHeader(JuteWriter body, OpCode code) {
        body.writeInt(code.code());
        body.writeBoolean(code == OpCode.ERROR);
        body.writeInt(-1);
    }

    private static void setPermissions(RawClient client, int permissions) {
        client.call(OpCode.SET_ACL, body -> {
            body.writeString("/b");
            body.writeAcls(List.of(new Acl(permissions, Acl.OPEN_UNSAFE.get(0).id())));
            body.writeInt(-1);
        });
    }
}
