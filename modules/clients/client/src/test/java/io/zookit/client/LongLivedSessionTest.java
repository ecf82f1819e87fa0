package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.security.Login;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which failures of a SASL exchange end a long-lived client. */
class LongLivedSessionTest extends SessionWithoutSocket {
    /** Cannot evaluate any token of the server. */
    private static final class FailingLogin implements Login {
        @Override
        public byte[] begin() {
            return new byte[0];
        }

        @Override
        public byte @Nullable [] next(byte @Nullable [] token) throws IOException {
            throw new IOException("no ticket");
        }
    }

    LongLivedSessionTest() {
        super(true);
    }

    private void logIn(ErrorCode response) {
        session.connected(0, new FailingLogin());
        greet(7, TIMEOUT, false, 0);
        answer(1, 0, response, body -> body.writeBuffer(new byte[1]));
    }

    @Test
    void aLocalFailureEndsOnlyTheConnection() {
        Call<Integer> write = setData();
        session.submit(write, 0);
        logIn(ErrorCode.OK);
        assertEquals("no ticket", session.tick(0));
        session.disconnected("no ticket", 0);
        assertFalse(write.result.isDone());
        assertEquals(7, connect(7, false, 0).sessionId());
        assertEquals(List.of(SessionState.CONNECTED), states);
    }

    @Test
    void aRejectionEndsTheClient() {
        logIn(ErrorCode.AUTH_FAILED);
        assertEquals(SessionState.AUTH_FAILED, session.series().latest().state());
    }

    @Test
    void theLatestCauseOfAnOutageIsLoggedAtIntervals() {
        session.unreachable("connection refused");
        session.unserved(0);
        session.unreachable("no ticket");
        session.unserved(29_999);
        assertEquals(1, warnings.size());
        session.unserved(30_000);
        assertTrue(warnings.get(1).contains("no ticket"), warnings::toString);
    }
}
