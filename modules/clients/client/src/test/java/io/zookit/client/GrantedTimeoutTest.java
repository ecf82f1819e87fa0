package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers follow the session timeout that the server grants, not the requested one. */
class GrantedTimeoutTest extends SessionWithoutSocket {
    @ParameterizedTest
    @ValueSource(ints = {TIMEOUT / 3, TIMEOUT * 3})
    void requestsWaitForAConnectionForTheGrantedTimeout(int granted) {
        session.connected(0, null);
        greet(1, granted, false, 0);
        Call<Integer> resent = descendants("/a");
        session.submit(resent, 0);
        session.disconnected("cut", 0);
        Call<Integer> unsent = setData();
        session.submit(unsent, 0);
        Call<Boolean> login = new Call<>(
                OpCode.AUTH, "", new byte[0], body -> true, new CompletableFuture<>(), new OutstandingBytesLimit(1));
        session.authenticate("digest", new byte[1], login, 0);
        List<Call<?>> calls = List.of(resent, unsent, login);

        session.tick(granted);
        calls.forEach(call -> assertFalse(call.result.isDone()));
        session.tick(granted + 1);
        for (Call<?> call : calls) {
            assertTrue(call.result.isDone());
            assertEquals(ErrorCode.CONNECTION_LOSS, failureOf(call).code());
        }
    }

    @Test
    void aShortSessionMovesSooner() {
        assertEquals(2_500, silenceAfterGranting(30_000));
        assertEquals(2_000, silenceAfterGranting(4_000));
        assertEquals(1_500, silenceAfterGranting(1_000));
    }

    private static int silenceAfterGranting(int timeoutMillis) {
        return SessionMover.silenceMillis(ByteBuffer.allocate(8).putInt(4, timeoutMillis), TIMEOUT);
    }
}
