package io.zookit.pipeline.stage.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.SilentConnection;
import io.zookit.model.ErrorCode;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The responses to a client whose authentication fails. */
class DeniedLoginTest {
    private static final int NUMBER = 7;

    private final ByteBuffer answer = ByteBuffer.allocate(64);
    private final SilentConnection silent = new SilentConnection();

    private final class RecordingConnection implements Connection {
        @Override
        public PeerFacts peer() {
            return silent.peer();
        }

        @Override
        public void send(ByteBuffer sent) {
            answer.put(sent);
        }

        @Override
        public long pendingBytes() {
            return 0;
        }

        @Override
        public void resumeReading() {
            silent.resumeReading();
        }

        @Override
        public void close() {
            silent.close();
        }
    }

    private int deny(int xid, boolean saslRequest, boolean needsSasl) {
        ReplyStage replies = new ReplyStage(
                new Statistics(new MetricRegistry()), Accounts.unlimited(), (limit, message) -> {}, needsSasl);
        replies.deny(new ClientConnection(1, new RecordingConnection(), replies, List.of(), 0), xid, saslRequest);
        assertTrue(silent.isClosed());
        answer.flip().getInt();
        assertEquals(xid, answer.getInt());
        assertEquals(0, answer.getLong());
        return answer.getInt();
    }

    @Test
    void aFailedSaslLogin() {
        assertEquals(ErrorCode.AUTH_FAILED.code(), deny(NUMBER, true, false));
        assertEquals(-1, answer.getInt(), "no token");
    }

    @Test
    void aFailedSaslLoginWhenSaslIsRequired() {
        assertEquals(ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH.code(), deny(NUMBER, true, true));
        assertEquals(-1, answer.getInt(), "no token");
    }

    @Test
    void credentialsOfAnotherScheme() {
        assertEquals(ErrorCode.AUTH_FAILED.code(), deny(Xid.AUTH, false, true));
        assertEquals(0, answer.remaining());
    }

    /** Clients may use any xid for an auth packet. */
    @Test
    void anAuthPacketWithACustomXid() {
        assertEquals(ErrorCode.AUTH_FAILED.code(), deny(NUMBER, false, true));
        assertEquals(0, answer.remaining(), "no body");
    }
}
