package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {
    private static final long MILLI = 1_000_000;
    private static final int WATCHER = 0;
    private static final int WRITER = 1;
    private static final int ZNODE = 50;

    private final TreeLoad tree = new TreeLoad(TreeShape.named("flat"), 100);
    private final LatencyRecording recording = new LatencyRecording(0, ZonedDateTime.parse("2030-01-01T12:00:00Z"), 2);
    private final PendingRequests pending = new PendingRequests(tree, 2, 2, recording);
    private final PendingRequests.Watch watch = new PendingRequests.Watch(WATCHER, ZNODE);

    @Test
    void aLatencyIncludesTheTimeByWhichTheRequestWasLate() throws ProtocolException {
        ByteBuffer request = pending.read(WATCHER, ZNODE, 10 * MILLI);
        pending.sent(WATCHER, 10 * MILLI, 40 * MILLI);
        assertEquals(1, pending.responsesMissing());
        assertNull(pending.received(WATCHER, data(request, 0), 41 * MILLI));
        assertEquals(31_000, worstMicros(LatencyKind.READ));
        assertEquals(30_000, worstMicros(LatencyKind.DRIVER));
        assertTrue(pending.isEmpty());
    }

    @Test
    void anEventCountsFromTheDueTimeOfItsWrite() throws ProtocolException {
        ByteBuffer write = watchAndWrite(10 * MILLI);
        assertSame(watch, pending.received(WATCHER, event(ZNODE), 12 * MILLI));
        pending.received(WRITER, response(write, 0, 68), 13 * MILLI);
        assertEquals(2_000, worstMicros(LatencyKind.EVENT));
        assertEquals(3_000, worstMicros(LatencyKind.WRITE));
    }

    @Test
    void aWriteIsPendingUntilItsWatchIsRenewed() throws ProtocolException {
        pending.received(WRITER, response(watchAndWrite(0), 0, 68), 0);
        assertEquals(List.of(0, 1), List.of(pending.responsesMissing(), pending.eventsMissing()));
        pending.received(WATCHER, event(ZNODE), 0);
        assertFalse(pending.isEmpty());
        ByteBuffer renewal = pending.watch(watch, 0);
        assertFalse(pending.canWrite());
        pending.received(WATCHER, data(renewal, 8), 0);
        assertTrue(pending.isEmpty());
        assertTrue(pending.canWrite());
    }

    @Test
    void aReadThatLacksTheWriteOfItsEventIsRejected() throws ProtocolException {
        watchAndWrite(0);
        pending.received(WATCHER, event(ZNODE), 0);
        ByteBuffer stale = data(pending.watch(watch, 0), 7);
        assertThrows(ProtocolException.class, () -> pending.received(WATCHER, stale, 0));
    }

    @Test
    void anEventIsAcceptedOnceAndOnlyByItsWatcher() throws ProtocolException {
        watchAndWrite(0);
        assertThrows(ProtocolException.class, () -> pending.received(WRITER, event(ZNODE), 0));
        assertThrows(ProtocolException.class, () -> pending.received(WATCHER, event(ZNODE + 1), 0));
        pending.received(WATCHER, event(ZNODE), 0);
        assertThrows(ProtocolException.class, () -> pending.received(WATCHER, event(ZNODE), 0));
    }

    @Test
    void aSkippedResponseIsRejected() {
        pending.read(WATCHER, ZNODE, 0);
        ByteBuffer second = data(pending.read(WATCHER, ZNODE, 0), 0);
        assertThrows(ProtocolException.class, () -> pending.received(WATCHER, second, 0));
    }

    @Test
    void errorsWrongLengthsAndUnrequestedResponsesAreRejected() {
        ByteBuffer failed = response(pending.read(WATCHER, ZNODE, 0), -101, 172);
        ByteBuffer tooShort = response(pending.read(WATCHER, ZNODE, 0), 0, 171);
        ByteBuffer unrequested = data(pending.read(WRITER, ZNODE, 0), 0);
        for (ByteBuffer frame : List.of(failed, tooShort, unrequested, ByteBuffer.allocate(3))) {
            assertThrows(ProtocolException.class, () -> pending.received(WATCHER, frame, 0));
        }
    }

    @Test
    void theTimelineHasTheSlowestIntervalsInTheOrderOfTime() {
        recording.add(LatencyKind.READ, 0, 110 * MILLI, 111 * MILLI);
        recording.add(LatencyKind.WRITE, 1, 120 * MILLI, 140 * MILLI);
        recording.add(LatencyKind.READ, 0, 250 * MILLI, 255 * MILLI);
        recording.add(LatencyKind.EVENT, 0, 1_500 * MILLI, 1_800 * MILLI);
        assertEquals(
                List.of(
                        "2030-01-01T12:00:00.120+0000\t1.0\t0.0\t0.0\t20.0\t0.0\t0.0\t0.0\t0.0",
                        "2030-01-01T12:00:01.500+0000\t0.0\t0.0\t0.0\t0.0\t300.0\t0.0\t0.0\t0.0"),
                recording.timeline(2).lines().skip(1).toList());
    }

    /** Sets the watch on version 7, and returns a write of its znode. */
    private ByteBuffer watchAndWrite(long dueNanos) throws ProtocolException {
        pending.received(WATCHER, data(pending.watch(watch, 0), 7), 0);
        return pending.write(WRITER, dueNanos);
    }

    private double worstMicros(LatencyKind kind) {
        return recording.histogram(kind).worstMicros();
    }

    private static ByteBuffer response(ByteBuffer request, int error, int bodyBytes) {
        return ByteBuffer.allocate(16 + bodyBytes)
                .putInt(0, request.getInt(RequestFrames.XID_OFFSET))
                .putInt(12, error);
    }

    /** Returns the response to a read: a header, a value of 100 bytes with its length, and a stat. */
    private static ByteBuffer data(ByteBuffer request, int version) {
        return response(request, 0, 104 + 68).putInt(16 + 104 + 32, version);
    }

    private ByteBuffer event(int znode) {
        byte[] path = tree.shape().path(znode).getBytes(StandardCharsets.UTF_8);
        int dataChanged = 3;
        return ByteBuffer.allocate(28 + path.length)
                .putInt(0, -1)
                .putInt(16, dataChanged)
                .putInt(24, path.length)
                .put(28, path);
    }
}
