package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class EtcdCallsTest {
    private static final String RESPONSE_HEADERS = "000002 01 04 00000001 88bf";
    private static final String MESSAGE = "000007 00 00 00000001 00000000020a00";
    private static final String TRAILERS = "000001 01 05 00000001 be";

    private final LatencyHistogram latencies = new LatencyHistogram();

    @Test
    void callEndsWithItsTrailersHoweverTheBytesArrive() throws ProtocolException {
        EtcdCalls calls = started("set-100-1x1");
        ByteBuffer input = frames(RESPONSE_HEADERS + MESSAGE + TRAILERS);

        for (int limit = 0; limit <= input.capacity(); limit++) {
            assertFalse(calls.isIdle());
            calls.receive(input.limit(limit), 5_000, latencies);
        }

        assertTrue(calls.isIdle());
        assertEquals(1, latencies.total());
        assertEquals(5.0, latencies.worstMicros());
    }

    @Test
    void errorWithoutAMessageFails() {
        assertThrows(ProtocolException.class, () -> started("set-100-1x1").receive(frames(TRAILERS), 0, latencies));
    }

    @Test
    void getOfAMissingKeyFails() {
        assertThrows(
                ProtocolException.class,
                () -> started("get-100-1x1").receive(frames(RESPONSE_HEADERS + MESSAGE + TRAILERS), 0, latencies));
    }

    @Test
    void pingIsAcknowledged() throws ProtocolException {
        EtcdCalls calls = started("set-100-1x1");
        calls.output().clear();

        calls.receive(frames("000008 06 00 00000000 0102030405060708"), 0, latencies);

        assertEquals(
                frames("000008 06 01 00000000 0102030405060708"), calls.output().flip());
    }

    private static EtcdCalls started(String scenario) {
        EtcdCalls calls = new EtcdCalls(Scenario.parse(scenario), 0);
        calls.start(0);
        return calls;
    }

    private static ByteBuffer frames(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
