package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.kernel.PluginSource;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.Xid;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A move of a session that has not logged in, to a member that requires authentication. The test acts as the relay. */
class MoveBeforeLoginTest {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int REJECTED = ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code();

    @Test
    void theReplayMayEndButNothingElseIsServed(@TempDir Path directory) {
        try (TestEnsemble ensemble = TestEnsemble.start(
                        directory,
                        3,
                        PluginSource.instances(new AuthPluginTest.Provider(new AuthPluginTest.TwoSteps(() -> true))),
                        "plugin.auth",
                        "world,ip,sasl",
                        "enforce.auth.enabled",
                        "true",
                        "enforce.auth.schemes",
                        "sasl",
                        "tickTime",
                        "1000");
                RawClient loggingIn = moved(ensemble);
                RawClient watching = moved(ensemble);
                RawClient repeating = moved(ensemble)) {
            assertEquals(0, resume(loggingIn, List.of()));
            for (String token : List.of("alice", "me")) {
                loggingIn.request(OpCode.SASL, body -> body.writeString(token));
                assertEquals(0, nextError(loggingIn));
            }
            loggingIn.request(OpCode.WHO_AM_I, body -> {});
            assertEquals(0, nextError(loggingIn));

            assertEquals(REJECTED, resume(watching, List.of("/")));

            assertEquals(0, resume(repeating, List.of()));
            assertEquals(REJECTED, resume(repeating, List.of()));
        }
    }

    /** Opens a session on a follower, and moves it to the leader. */
    private static RawClient moved(TestEnsemble ensemble) {
        JuteWriter frame = new JuteWriter(256);
        try (RawClient first = RawClient.connect(ensemble.address(ensemble.follower()))) {
            ConnectResponse session = first.handshake(RelayConnect.ABILITY, 0, TIMEOUT_MILLIS, 0, new byte[16]);
            long cursor = RelayNotice.read(JuteReader.of(first.readFrame())).zxid();
            ConnectRequest request =
                    new ConnectRequest(0, 0, TIMEOUT_MILLIS, session.sessionId(), session.password(), false, true);
            new RelayConnect(request, 0, null, new byte[0], new RelayConnect.Move(cursor, 1, 0, false, false))
                    .write(frame);
        }
        // Opening a session brings the member up to date.
        try (RawClient other = RawClient.connect(ensemble.address(ensemble.leader()))) {
            other.handshake(0, TIMEOUT_MILLIS, 0, new byte[16]);
        }
        RawClient relay = RawClient.connect(ensemble.address(ensemble.leader()));
        relay.sendBytes(frame.toByteArray());
        assertEquals(0, JuteReader.of(relay.readAfterHeartbeats()).readInt());
        return relay;
    }

    private static int resume(RawClient relay, List<String> watches) {
        relay.send(writer -> {
            writer.writeInt(Xid.RELAY_RESUME);
            writer.writeInt(OpCode.SET_WATCHES2.code());
            writer.writeLong(0);
            for (int kind = 0; kind < 5; kind++) {
                writer.writeStrings(watches);
            }
        });
        return nextError(relay);
    }

    private static int nextError(RawClient relay) {
        Frame frame = relay.read();
        return frame.xid() == Xid.RELAY_NOTICE ? nextError(relay) : frame.error();
    }
}
