package io.zookit.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A relay with an open session, its recorded effects, and methods that send it frames. */
abstract class RelayFixture {
    static final int TIMEOUT = 30_000;
    static final int SILENCE = 500;
    static final int CHANGED = 3;
    static final int NO_NODE = -101;

    final List<byte[]> toClient = new ArrayList<>();
    final List<byte[]> toMember = new ArrayList<>();
    final List<CloseCause> closes = new ArrayList<>();
    final List<MoveCause> disconnects = new ArrayList<>();
    long now;
    final List<Integer> attempts = new ArrayList<>();
    final List<MoveCause> cancels = new ArrayList<>();
    int addresses = 3;
    int timeoutMillis = TIMEOUT;
    byte[] connectFrame;
    int flags = RelayNotice.MOVABLE;
    SessionRelay<Integer> relay;
    final RelayEffects<Integer> effects = new RelayEffects<>() {
        @Override
        public void sendToClient(byte[] frame) {
            toClient.add(frame);
        }

        @Override
        public void sendToMember(byte[] frame) {
            toMember.add(frame);
        }

        @Override
        public void memberUnresponsive(boolean cutOff) {}

        @Override
        public void disconnect(MoveCause cause) {
            disconnects.add(cause);
        }

        /** Takes up to three addresses in turn. */
        @Override
        public Integer connect(Predicate<Integer> eligible) {
            int last = attempts.isEmpty() ? 0 : attempts.get(attempts.size() - 1);
            Integer next = Stream.of(last % 3 + 1, (last + 1) % 3 + 1, last)
                    .filter(member -> member <= addresses && eligible.test(member))
                    .findFirst()
                    .orElse(null);
            if (next != null) {
                attempts.add(next);
            }
            return next;
        }

        @Override
        public void sendToCandidate(byte[] frame) {
            connectFrame = frame;
        }

        @Override
        public void cancel(MoveCause cause) {
            cancels.add(cause);
        }

        @Override
        public void promote() {
            toMember.clear();
        }

        @Override
        public void moved(MoveCause cause, long pauseMillis) {}

        @Override
        public void close(CloseCause cause) {
            closes.add(cause);
        }
    };

    @BeforeEach
    void openSession() {
        attempts.clear();
        relay = new SessionRelay<>(new RelayOptions(100, SILENCE, 200_000), effects, null);
        client(0, 0L, timeoutMillis, 0L, "", false);
        assertEquals(RelayConnect.ABILITY, accept().connect().protocolVersion());
        notice(Kind.HEARTBEAT, 10);
        assertXids(toClient, 0);
    }

    void assertNotMoved() {
        assertTrue(relay.isServing());
        relay.memberClosed(now);
        assertEquals(List.of(CloseCause.NOT_MOVABLE), closes);
    }

    String watchesAfterCrash() {
        crash();
        return Stream.generate(Frames.after(16, toMember.get(0))::readStrings)
                .limit(5)
                .toList()
                .toString();
    }

    RelayConnect crash() {
        relay.memberClosed(now);
        return accept();
    }

    RelayConnect accept() {
        relay.candidateConnected(now);
        JuteReader first = Frames.payload(connectFrame);
        assertTrue(RelayConnect.isPrefix(ConnectRequest.read(first)));
        candidate(RelayConnect.ABILITY, timeoutMillis, 7L, "password", false);
        return RelayConnect.read(first);
    }

    void refuse(Kind kind, int refusalFlags) {
        relay.candidateConnected(now);
        relay.candidateFrame(noticeFrame(kind, 0, refusalFlags), now);
    }

    void tickAt(long millis) {
        now = millis;
        relay.tick(now);
    }

    void candidate(Object... fields) {
        relay.candidateFrame(frame(fields), now);
    }

    void call(int error, OpCode operation, String path, Object argument) {
        client(1, operation, path, argument);
        member(1, 10L, error);
    }

    void event(long zxid, String path) {
        member(Xid.NOTIFICATION, zxid, 0, CHANGED, 3, path);
    }

    void notice(Kind kind, long zxid) {
        relay.memberFrame(noticeFrame(kind, zxid, flags), now);
    }

    static byte[] noticeFrame(Kind kind, long zxid, int noticeFlags) {
        JuteWriter writer = new JuteWriter(64);
        new RelayNotice(kind, zxid, noticeFlags, new byte[] {'x'}).write(writer);
        return writer.toByteArray();
    }

    void client(Object... fields) {
        relay.clientFrame(frame(fields), now);
    }

    void member(Object... fields) {
        relay.memberFrame(frame(fields), now);
    }

    static byte[] frame(Object... fields) {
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

    static void assertXids(List<byte[]> frames, Integer... xids) {
        assertEquals(
                List.of(xids),
                frames.stream().map(frame -> Frames.payload(frame).readInt()).toList());
        frames.clear();
    }
}
