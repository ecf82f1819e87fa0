package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests for backpressure: reading pauses at the pipeline's request, or when the peer does not read its responses. */
interface TransportStopping extends TransportRules {
    /** More than the socket buffers of both sides can hold. */
    int MORE_THAN_SOCKETS_HOLD = 24 << 20;

    /** An upper bound on the bytes that the socket and transport buffers may accept before reading pauses. */
    long TAKEN_BYTES_MAX = 48L << 20;

    @Test
    @Remedy("Stop reading when received() returns false. After resumeReading(), deliver the rest again.")
    default void stopsReadingUntilToldToResumeAndOffersTheRestAgain() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note(ServedConnection.peek(bytes));
            bytes.position(bytes.position() + 1);
            return false;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        client.send("abc");
        served.awaitNote("abc");
        pipeline.awaitBatch();
        served.assertNoNote();
        served.connection().resumeReading();
        served.awaitNote("bc");
        pipeline.awaitBatch();
        served.connection().resumeReading();
        served.awaitNote("c");
        pipeline.awaitBatch();
        served.connection().resumeReading();
        served.assertNoNote();
        client.send("d");
        served.awaitNote("d");
    }

    @Test
    @Remedy("Do not read from the socket while reading is stopped.")
    default void whileStoppedAFloodIsLeftToTheSystem() throws Exception {
        AtomicBoolean goOn = new AtomicBoolean();
        AtomicLong taken = new AtomicLong();
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            if (goOn.get()) {
                taken.addAndGet(bytes.remaining());
                bytes.position(bytes.limit());
                if (bytes.get(bytes.limit() - 1) == 'z') {
                    served.note("end");
                }
                return true;
            }
            return false;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        long sent = client.sendUntilStalled(TAKEN_BYTES_MAX);
        goOn.set(true);
        served.connection().resumeReading();
        client.send("z");
        served.awaitNote("end");
        assertEquals(sent + 1, taken.get());
    }

    @Test
    @Remedy("Remember a resumeReading() that is called during received(), and apply it after that call.")
    default void resumingFromWithinTheCallThatStopsCounts() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            served.note(ServedConnection.take(bytes, 1));
            served.connection().resumeReading();
            return false;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        client.send("abc");
        served.awaitNote("a");
        served.awaitNote("b");
        served.awaitNote("c");
        client.send("d");
        served.awaitNote("d");
    }

    @Test
    @Remedy("Pause reading while much output is pending, count it in pendingBytes(), and resume when it drains.")
    default void aClientThatDoesNotReadIsNotReadFrom() throws Exception {
        AtomicLong taken = new AtomicLong();
        AtomicLong mostPending = new AtomicLong();
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            ByteBuffer all = bytes.slice();
            taken.addAndGet(bytes.remaining());
            for (int i = 0; i < 4; i++) {
                served.connection().send(all);
            }
            mostPending.accumulateAndGet(served.connection().pendingBytes(), Math::max);
            bytes.position(bytes.limit());
            return true;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();
        long sent = client.sendUntilStalled(TAKEN_BYTES_MAX);
        assertTrue(mostPending.get() < (16L << 20), "held for a client that does not read: " + mostPending);
        assertTrue(served.connection().pendingBytes() > 0, "a slow reader shows as pending bytes");
        client.skip(4 * sent);
        assertEquals(sent, taken.get());
        awaitNothingPending(served);
        client.send("again");
        assertEquals("againagainagainagain", client.readText(20));
    }

    @Test
    @Remedy("Track pending output and a false from received() separately, and read only if neither applies.")
    default void bothReasonsToPauseMustGo() throws Exception {
        ScriptedPipeline pipeline = new ScriptedPipeline((served, bytes) -> {
            String taken = ServedConnection.take(bytes, 1);
            served.note(taken);
            if (!taken.equals("c")) {
                served.connection().send(ByteBuffer.allocate(MORE_THAN_SOCKETS_HOLD));
            }
            return false;
        });
        LoopbackClient client = listen(pipeline).connect();
        ServedConnection served = pipeline.next();

        client.send("ab");
        served.awaitNote("a");
        pipeline.awaitBatch();
        client.skip(MORE_THAN_SOCKETS_HOLD);
        awaitNothingPending(served);
        // Reading must stay paused: the client has read all output, but the pipeline has not resumed reading.
        served.assertNoNote();

        served.connection().resumeReading();
        served.awaitNote("b");
        pipeline.awaitBatch();
        served.connection().resumeReading();
        client.send("c");
        // Reading must stay paused: the pipeline has resumed reading, but the client has not read its output.
        served.assertNoNote();
        client.skip(MORE_THAN_SOCKETS_HOLD);
        served.awaitNote("c");
    }

    /** Waits until the transport reports that all output was handed to the operating system. */
    static void awaitNothingPending(ServedConnection served) {
        long deadline = System.nanoTime() + TransportBench.PATIENCE_MILLIS * 1_000_000;
        while (served.connection().pendingBytes() > 0) {
            assertTrue(
                    System.nanoTime() < deadline,
                    () -> "still pending: " + served.connection().pendingBytes());
            Thread.onSpinWait();
        }
        assertEquals(0, served.connection().pendingBytes());
    }
}
