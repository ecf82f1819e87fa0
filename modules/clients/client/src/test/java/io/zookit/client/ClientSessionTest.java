package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests, responses, disconnects and the end of a session. */
class ClientSessionTest extends SessionWithoutSocket {
    private static final long SESSION_ID = 0x17;
    private static final long REJECTED = 0;

    @Test
    void aRequestWaitsForTheConnectionAndCompletes() {
        Call<Integer> call = descendants("/app/a");
        session.submit(call, 0);
        assertEquals(0, session.out().size());
        connect(SESSION_ID, 0);
        JuteReader sent = sentFrame();
        assertEquals(1, sent.readInt());
        assertEquals(OpCode.GET_ALL_CHILDREN_NUMBER.code(), sent.readInt());
        answer(1, 5, ErrorCode.OK, body -> body.writeInt(42));
        assertEquals(42, call.result.join());
        assertEquals(List.of(SessionState.CONNECTED), states);
    }

    @Test
    void lostResponseFailsAWriteAndRetriesARead() {
        connect(SESSION_ID, 0);
        Call<Integer> read = descendants("/app/a");
        Call<Integer> write = setData();
        session.submit(write, 0);
        session.submit(read, 0);
        session.disconnected("connection lost", 0);
        ClientException failure = failureOf(write);
        assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
        assertTrue(failure.mayHaveHappened());
        assertFalse(read.result.isDone());

        connect(SESSION_ID, 100);
        assertEquals(3, sentFrame().readInt(), "the read is resent with a new xid");
        answer(3, 5, ErrorCode.OK, body -> body.writeInt(7));
        assertEquals(7, read.result.join());
    }

    @Test
    void readIsNotResentAfterALaterWriteThatMayHaveHappened() {
        connect(SESSION_ID, 0);
        Call<Integer> before = descendants("/app/a");
        Call<Integer> write = setData();
        Call<Integer> after = descendants("/app/a");
        List<Call<Integer>> completed = new ArrayList<>();
        for (Call<Integer> call : List.of(before, write, after)) {
            var unused = call.result.whenComplete((value, failure) -> completed.add(call));
            session.submit(call, 0);
        }
        session.disconnected("connection lost", 0);
        assertEquals(List.of(before, write), completed);
        assertEquals(ErrorCode.CONNECTION_LOSS, failureOf(before).code());
        assertFalse(failureOf(before).mayHaveHappened());
        assertTrue(failureOf(before).isOvertaken());
        assertFalse(failureOf(write).isOvertaken());

        connect(SESSION_ID, 100);
        answer(4, 5, ErrorCode.OK, body -> body.writeInt(7));
        assertEquals(7, after.result.join());
    }

    /** The request is no longer pending, so the disconnect would not fail it. */
    @Test
    void undecodableResponseFailsItsRequest() {
        connect(SESSION_ID, 0);
        Call<Integer> call = descendants("/app/a");
        session.submit(call, 0);
        assertThrows(WireFormatException.class, () -> answer(1, 5, ErrorCode.OK, body -> {}));
        assertEquals(ErrorCode.MARSHALLING_ERROR, failureOf(call).code());
    }

    /** Some programs request the maximum timeout, and the server may grant it. */
    @Test
    void theLongestTimeoutLeavesTimeToConnect() {
        SessionTimers timers = new SessionTimers(1_500_000_000);
        timers.granted(1_500_000_000);
        timers.received(0);
        timers.acknowledged(0);
        assertEquals(1_000_000_001, timers.readDeadline());
        assertEquals(500_000_000, timers.nextPing());
    }

    /** A server may close the connection after UNIMPLEMENTED. Writes wait until pings show that it has not. */
    @Test
    void unknownRequestIsFollowedByAPing() {
        connect(SESSION_ID, 0);
        session.submit(descendants("/app/a"), 0);
        session.out().clear();
        answer(1, -1, ErrorCode.UNIMPLEMENTED, body -> {});
        Call<Integer> write = setData();
        session.submit(write, 0);
        assertEquals(Xid.PING, sentFrame().readInt());
        session.out().clear();
        assertEquals(0, write.xid, "the write waits");

        session.disconnected("closed", 0);
        assertFalse(write.result.isDone());
        connect(SESSION_ID, 0);
        assertEquals(2, sentFrame().readInt());
        answer(2, 5, ErrorCode.UNIMPLEMENTED, body -> {});
        session.submit(setData(), 0);
        session.out().clear();
        answer(Xid.PING, 5, ErrorCode.OK, body -> {});
        assertEquals(Xid.PING, sentFrame().readInt(), "the first response may precede the close");
        session.out().clear();
        answer(Xid.PING, 5, ErrorCode.OK, body -> {});
        assertEquals(3, sentFrame().readInt(), "the connection is open, so xid 3 is sent");
    }

    @Test
    void anUnsentRequestFailsWithAKnownOutcome() {
        Call<Integer> write = setData();
        session.submit(write, 0);
        session.tick(TIMEOUT);
        assertFalse(write.result.isDone());
        session.tick(TIMEOUT + 1);
        assertFalse(failureOf(write).mayHaveHappened());
    }

    @Test
    void watchesAreRestoredAndEventsHaveTheClientsPaths() {
        connect(SESSION_ID, 0);
        List<WatchEvent> events = new ArrayList<>();
        submitWatching(OpCode.EXISTS, Watches.Kind.DATA, "/app/a", events::add);
        session.out().clear();
        answer(1, 8, ErrorCode.NO_NODE, body -> {});
        session.disconnected("connection lost", 0);

        connect(SESSION_ID, 10);
        JuteReader resent = sentSetWatches();
        assertEquals(8, resent.readLong(), "the server reports changes after this zxid");
        assertEquals(List.of(), resent.readStrings());
        assertEquals(List.of("/app/a"), resent.readStrings(), "exists watches");

        answer(Xid.NOTIFICATION, 9, ErrorCode.OK, body -> {
            body.writeInt(1); // NodeCreated
            body.writeInt(3); // SyncConnected

            body.writeString("/app/a");
        });
        assertEquals(List.of(new WatchEvent(WatchEvent.Type.CREATED, "/a", 9)), events);
    }

    /** A connection may close between two events of one transaction. */
    @Test
    void reconnectAfterAnEventRequestsTheRestOfItsTransaction() {
        connect(SESSION_ID, 0);
        for (String path : List.of("/app/a", "/app/b")) {
            submitWatching(OpCode.GET_DATA, Watches.Kind.DATA, path, event -> {});
        }
        answer(1, 8, ErrorCode.OK, body -> body.writeInt(0));
        answer(2, 8, ErrorCode.OK, body -> body.writeInt(0));
        answer(Xid.NOTIFICATION, 12, ErrorCode.OK, body -> {
            body.writeInt(3); // NodeDataChanged
            body.writeInt(3); // SyncConnected

            body.writeString("/app/a");
        });
        session.disconnected("connection lost", 0);

        assertEquals(12, connect(SESSION_ID, false, 10).lastZxidSeen(), "a server that lags must refuse");
        JuteReader resent = sentSetWatches();
        assertEquals(11, resent.readLong());
        assertEquals(List.of("/app/b"), resent.readStrings());
    }

    /** Only the last response confirms that all changes since the previous connection were delivered. */
    @Test
    void watchesThatWereSetInPartAreSetFromTheSameZxidAgain() {
        connect(SESSION_ID, 0);
        for (int number = 1; number <= 2; number++) {
            submitWatching(OpCode.GET_DATA, Watches.Kind.DATA, "/app/" + number + "x".repeat(70_000), event -> {});
            answer(number, 8, ErrorCode.OK, body -> body.writeInt(0));
        }
        session.disconnected("connection lost", 0);

        connect(SESSION_ID, 0);
        answer(Xid.AUTH, 20, ErrorCode.OK, body -> {});
        answer(Xid.SET_WATCHES, 20, ErrorCode.OK, body -> {});
        session.disconnected("connection lost", 0);

        assertEquals(20, connect(SESSION_ID, false, 0).lastZxidSeen());
        assertEquals(8, sentSetWatches().readLong());
        answer(Xid.SET_WATCHES, 21, ErrorCode.OK, body -> {});
        answer(Xid.SET_WATCHES, 21, ErrorCode.OK, body -> {});
        session.disconnected("connection lost", 0);

        connect(SESSION_ID, 0);
        assertEquals(21, sentSetWatches().readLong());
    }

    /** Returns the body of the sent setWatches request: the zxid, then the data, exists and child watches. */
    private JuteReader sentSetWatches() {
        JuteReader frame = sentFrame();
        assertEquals(Xid.SET_WATCHES, frame.readInt());
        assertEquals(OpCode.SET_WATCHES.code(), frame.readInt());
        return frame;
    }

    @Test
    void aSilentServerIsPingedAndThenDisconnected() {
        connect(SESSION_ID, 0);
        assertNull(session.tick(TIMEOUT / 3));
        assertEquals(Xid.PING, sentFrame().readInt());
        assertNull(session.tick(TIMEOUT * 2 / 3));
        assertNotNull(session.tick(TIMEOUT * 2 / 3 + 1));
    }

    /** A server without a quorum accepts connections and closes them. */
    @Test
    void eachAcceptedConnectionRestartsTheExpiryTimerButNotTheLease() {
        connect(SESSION_ID, 0);
        session.disconnected("connection lost", 0);
        int lastConnect = 5 * TIMEOUT;
        for (int now = TIMEOUT; now <= lastConnect; now += TIMEOUT) {
            session.tick(now);
            session.connected(now, null);
            assertFalse(session.isCertain(now));
            session.disconnected("closed", now);
        }
        int expiry = lastConnect + TIMEOUT * 4 / 3;
        session.unreachable("refused");
        session.tick(expiry);
        assertEquals(SessionState.CONNECTING, session.state());
        assertEquals(expiry + 1, session.nextTick());
        session.tick(expiry + 1);
        assertEquals(SessionState.EXPIRED, session.state());
    }

    /** After a process pause, the application may call this before the timers have run. */
    @Test
    void aSessionIsCertainForLessThanItsTimeout() {
        assertFalse(session.isCertain(0));
        connect(SESSION_ID, 0);
        assertTrue(session.isCertain(TIMEOUT * 2 / 3 - 1));
        assertFalse(session.isCertain(TIMEOUT * 2 / 3));
        session.readingSuspended(TIMEOUT);
        assertFalse(session.isCertain(TIMEOUT), "nothing was received");
        session.disconnected("connection lost", 0);
        assertFalse(session.isCertain(0), "another server may have ended it");
    }

    @Test
    void anExpiredSessionFailsAllRequests() {
        connect(SESSION_ID, 0);
        session.disconnected("connection lost", 0);
        Call<Integer> waiting = descendants("/app/a");
        session.submit(waiting, 1);
        connect(REJECTED, 2);
        assertEquals(SessionState.EXPIRED, session.state());
        assertEquals(ErrorCode.SESSION_EXPIRED, failureOf(waiting).code());
    }

    @Test
    void writeWhoseResponseIsLostWithTheSessionHasAnUnknownOutcome() {
        connect(SESSION_ID, 0);
        Call<Integer> sent = setData();
        session.submit(sent, 0);
        answer(Xid.AUTH, 5, ErrorCode.AUTH_FAILED, body -> {});
        assertEquals(SessionState.AUTH_FAILED, session.state());
        assertTrue(failureOf(sent).mayHaveHappened());
        Call<Integer> late = setData();
        session.submit(late, 0);
        assertFalse(failureOf(late).mayHaveHappened());
    }

    @Test
    void readThatRepeatedlyBreaksTheConnectionIsAbandoned() {
        Call<Integer> read = descendants("/app/a");
        session.submit(read, 0);
        for (int loss = 0; loss < 3; loss++) {
            assertFalse(read.result.isDone());
            connect(SESSION_ID, 0);
            session.disconnected("an answer that is too long", 0);
        }
        ClientException failure = failureOf(read);
        assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
        assertFalse(failure.mayHaveHappened(), "a read changes nothing");
        assertTrue(failure.getMessage().contains("too long"), failure.getMessage());
    }

    @Test
    void aReadOnlySessionIsNotResumedOnOtherServers() {
        connect(SESSION_ID, true, 0);
        assertEquals(SessionState.CONNECTED_READ_ONLY, session.state());
        session.disconnected("connection lost", 0);
        session.tick(TIMEOUT * 2);
        assertEquals(SessionState.CONNECTING, session.state(), "no other server can have ended it");
        assertEquals(0, connect(0x18, false, TIMEOUT * 2).sessionId());
        session.disconnected("connection lost", TIMEOUT * 2);
        assertEquals(0x18, connect(0x18, false, TIMEOUT * 2).sessionId());
    }

    @Test
    void credentialsAreSentFirstOnEveryConnection() {
        Call<Boolean> accepted = emptyCall(OpCode.AUTH);
        session.authenticate("digest", new byte[] {1}, accepted, 0);
        session.submit(descendants("/app/a"), 0);
        for (int connection = 0; connection < 2; connection++) {
            connect(SESSION_ID, 0);
            assertEquals(Xid.AUTH, sentFrame().readInt());
            answer(Xid.AUTH, 5, ErrorCode.OK, body -> {});
            session.disconnected("connection lost", 0);
        }
        assertTrue(accepted.result.join());
    }

    @Test
    void credentialsThatNoServerAcceptsTimeOut() {
        Call<Boolean> identity = emptyCall(OpCode.AUTH);
        session.authenticate("digest", new byte[] {1}, identity, 0);
        session.unreachable("one:2181: Connection refused");
        assertEquals(TIMEOUT + 1, session.nextTick());
        session.tick(TIMEOUT);
        assertFalse(identity.result.isDone());
        session.tick(TIMEOUT + 1);
        ClientException failure = failureOf(identity);
        assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
        assertEquals("No server of [one:2181] responds. Last tried one:2181: Connection refused", failure.getMessage());
        connect(SESSION_ID, TIMEOUT + 2);
        assertEquals(0, session.out().size(), "failed credentials are not sent");
    }

    @Test
    void connectFailureIsReportedOnceUntilAConnectSucceeds() {
        session.unreachable("one (::1): refused");
        session.disconnected("one (127.0.0.1): closed", 0);
        session.unserved(0);
        session.unserved(0);
        String both = "No server of [one:2181] responds."
                + " Last tried one (127.0.0.1): closed; before that one (::1): refused";
        assertEquals(List.of(both), connectFailures);
        connect(SESSION_ID, 0);
        session.disconnected("one: gone", 0);
        session.unserved(0);
        assertEquals(List.of(both, "No server of [one:2181] responds. Last tried one: gone"), connectFailures);
    }

    /** Otherwise the ephemeral znodes would remain until the session expires. */
    @Test
    void closeSessionIsRetriedWhenItsResponseIsLost() {
        connect(SESSION_ID, 0);
        session.close(emptyCall(OpCode.CLOSE_SESSION), 5000, 0);
        session.disconnected("connection lost", 0);
        assertEquals(SessionState.CONNECTING, session.state());
        connect(SESSION_ID, 1);
        JuteReader resent = sentFrame();
        resent.readInt();
        assertEquals(OpCode.CLOSE_SESSION.code(), resent.readInt());
        session.disconnected("connection lost", 1);
        connect(REJECTED, 2);
        assertEquals(SessionState.CLOSED, session.state(), "the first attempt has closed it");
    }

    @Test
    void removedWatchesAreNotifiedAndNotRestored() {
        connect(SESSION_ID, 0);
        List<WatchEvent> events = new ArrayList<>();
        submitWatching(OpCode.GET_DATA, Watches.Kind.DATA, "/app/a", events::add);
        answer(1, 8, ErrorCode.OK, body -> body.writeInt(0));
        assertEquals(ErrorCode.NO_WATCHER, errorOf(removal(WatchType.CHILDREN, "/app/a", false)));

        Call<Integer> removal = removal(WatchType.ANY, "/app/a", false);
        session.submit(removal, 0);
        assertEquals(List.of(), events, "the server has not confirmed the removal");
        answer(2, 8, ErrorCode.OK, body -> {});
        assertEquals(0, removal.result.join());
        assertEquals(List.of(new WatchEvent(WatchEvent.Type.DATA_WATCH_REMOVED, "/a", -1)), events);
        session.disconnected("connection lost", 0);
        connect(SESSION_ID, 0);
        assertEquals(0, session.out().size());
    }

    @Test
    void watchesCanBeRemovedWithoutAServer() {
        connect(SESSION_ID, 0);
        List<WatchEvent> events = new ArrayList<>();
        submitWatching(OpCode.ADD_WATCH, Watches.Kind.PERSISTENT, "/app/a", events::add);
        answer(1, 8, ErrorCode.OK, body -> body.writeInt(0));
        session.disconnected("connection lost", 0);
        Call<Integer> needsServer = removal(WatchType.ANY, "/app/a", false);
        session.submit(needsServer, 0);
        assertFalse(needsServer.result.isDone());
        Call<Integer> local = removal(WatchType.ANY, "/app/a", true);
        session.submit(local, 0);
        assertEquals(0, local.result.join());
        assertEquals(List.of(new WatchEvent(WatchEvent.Type.PERSISTENT_WATCH_REMOVED, "/a", -1)), events);
    }

    private static Call<Boolean> emptyCall(OpCode code) {
        return new Call<>(code, "", new byte[0], body -> true, new CompletableFuture<>(), new OutstandingBytesLimit(1));
    }

    private ErrorCode errorOf(Call<?> call) {
        session.submit(call, 0);
        return failureOf(call).code();
    }

    @Test
    void watchesThatTheServerDoesNotSetAgainAreReported() {
        connect(SESSION_ID, 0);
        answer(Xid.SET_WATCHES, 8, ErrorCode.QUOTA_EXCEEDED, body -> {});
        assertEquals(List.of("The server did not restore all watches after a reconnect: QUOTA_EXCEEDED"), warnings);
    }

    @Test
    void responseToAnotherRequestClosesTheConnection() {
        connect(SESSION_ID, 0);
        session.submit(descendants("/app/a"), 0);
        assertThrows(WireFormatException.class, () -> answer(2, 5, ErrorCode.OK, body -> body.writeInt(42)));
    }
}
