package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RequestEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A session without a socket. The test acts as the server, and controls the clock. */
abstract class SessionWithoutSocket {
    static final int TIMEOUT = 9000;

    final List<SessionState> states = new ArrayList<>();
    final List<String> connectFailures = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    final ClientSession session;

    SessionWithoutSocket() {
        this(false);
    }

    SessionWithoutSocket(boolean isLongLived) {
        session = new ClientSession(
                new SessionSeries(
                        ClientOptions.of("one/app")
                                .withSessionTimeout(Duration.ofMillis(TIMEOUT))
                                .withStateListener(states::add)
                                .withTroubleListener(connectFailures::add),
                        isLongLived),
                ServerList.parse("one/app", new Random(1)),
                new ClientSession.Callbacks() {
                    @Override
                    public void later(Runnable step) {
                        step.run();
                    }

                    @Override
                    public void warn(String problem) {
                        warnings.add(problem);
                    }
                });
    }

    static Call<Integer> descendants(String path) {
        return call(OpCode.GET_ALL_CHILDREN_NUMBER, path);
    }

    static Call<Integer> setData() {
        return call(OpCode.SET_DATA, "/app/a");
    }

    static Call<Integer> call(OpCode operation, String path) {
        return new Call<>(
                operation,
                path,
                RequestEncoder.path(path),
                JuteReader::readInt,
                new CompletableFuture<>(),
                new OutstandingBytesLimit(1));
    }

    void submitWatching(OpCode operation, Watches.Kind kind, String path, Consumer<WatchEvent> watcher) {
        Call<Integer> call = call(operation, path);
        call.watching = new Call.WatchRegistration(kind, path, watcher);
        session.submit(call, 0);
    }

    static Call<Integer> removal(WatchType type, String path, boolean evenAlone) {
        Call<Integer> call = new Call<>(
                OpCode.REMOVE_WATCHES,
                path,
                RequestEncoder.path(path),
                body -> body.remaining(),
                new CompletableFuture<>(),
                new OutstandingBytesLimit(1));
        call.watchRemoval = new Call.WatchRemoval(type, path, evenAlone);
        return call;
    }

    static ClientException failureOf(Call<?> call) {
        return assertThrows(ClientException.class, () -> Client.await(call.result));
    }

    /** Connects, and delivers the connect response. A session id of 0 rejects the session. */
    void connect(long sessionId, long now) {
        connect(sessionId, false, now);
    }

    ConnectRequest connect(long sessionId, boolean readOnly, long now) {
        session.connected(now, null);
        ConnectRequest request = ConnectRequest.read(sentFrame());
        assertEquals(TIMEOUT, request.timeoutMillis());
        greet(sessionId, sessionId == 0 ? 0 : TIMEOUT, readOnly, now);
        return request;
    }

    /** Delivers the connect response. */
    void greet(long sessionId, int timeout, boolean readOnly, long now) {
        session.out().clear();
        JuteWriter greeting = new JuteWriter(64);
        greeting.writeInt(0);
        greeting.writeInt(timeout);
        greeting.writeLong(sessionId);
        greeting.writeBuffer(new byte[16]);
        greeting.writeBoolean(readOnly);
        session.received(JuteReader.of(greeting.toByteArray()), now);
    }

    JuteReader sentFrame() {
        JuteReader sent = JuteReader.of(session.out().toByteArray());
        sent.readInt();
        return sent;
    }

    interface Body {
        void write(JuteWriter body);
    }

    void answer(int xid, long zxid, ErrorCode code, Body body) {
        answerAt(0, xid, zxid, code, body);
    }

    void answerAt(long now, int xid, long zxid, ErrorCode code, Body body) {
        JuteWriter frame = new JuteWriter(64);
        frame.writeInt(xid);
        frame.writeLong(zxid);
        frame.writeInt(code.code());
        body.write(frame);
        session.received(JuteReader.of(frame.toByteArray()), now);
    }
}
