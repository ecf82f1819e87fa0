package io.zookit.pipeline.member.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.consensus.ForwardedRequest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class SessionMoveTest {
    private static void assertEncoding(String body, SessionMove move) {
        assertEquals(body, HexFormat.of().formatHex(move.encode().body()));
        assertEquals(Optional.of(move), SessionMove.decode(move.encode()));
    }

    /** Members of different releases exchange these bytes. */
    @Test
    void theBodyIsTheTimeoutAndTheCursor() {
        assertEncoding("00000fa0", new SessionMove(5, -9, 4_000));
        assertEncoding("00000fa00000000100000002", new SessionMove(5, -9, 4_000, OptionalLong.of(0x1_0000_0002L)));
    }

    @Test
    void aBodyOfAnotherLengthIsNoMove() {
        assertEquals(
                Optional.empty(),
                SessionMove.decode(new ForwardedRequest(5, -9, SessionMove.OP_CODE, new byte[8], null)));
    }
}
