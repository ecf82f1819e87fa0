package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks across thread interleavings the handoff of bytes from another thread to the event loop. */
@Tag("full")
class OutboundQueueLincheckTest {
    private static final int INTERLEAVINGS = 100;

    @Test
    void bytesThatTheEventLoopHasMissedWakeItAgain() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Connection connection = new Connection();
            connection.sendForeign(1);
            concurrently(connection::writeIfWoken, () -> connection.sendForeign(2));
            connection.writeIfWoken();
            assertEquals(List.of(1, 2), connection.written);
        });
    }

    @Test
    void theEventLoopDoesNotOvertakeAnEarlierSend() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Connection connection = new Connection();
            connection.sendForeign(1);
            concurrently(() -> connection.queue.appendUnchanging(message(2)), () -> connection.sendForeign(3));
            assertEquals(1 + 2 + 3, connection.queue.pendingBytes());
            connection.writeIfWoken();
            assertTrue(
                    List.of(List.of(1, 2, 3), List.of(1, 3, 2)).contains(connection.written),
                    connection.written::toString);
        });
    }

    @Test
    void aReleasedQueueRetainsNothing() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Connection connection = new Connection();
            concurrently(connection.queue::release, () -> connection.sendForeign(1));
            assertEquals(0, connection.queue.pendingBytes());
            assertNull(connection.queue.next());
        });
    }

    private static void concurrently(Runnable eventLoop, Runnable foreign) {
        Thread thread = new Thread(foreign);
        thread.start();
        eventLoop.run();
        assertDoesNotThrow(() -> thread.join());
    }

    /** Returns a message that its length identifies. */
    private static ByteBuffer message(int length) {
        return ByteBuffer.allocate(length);
    }

    /** Sends only immutable bytes, so that the model does not include Netty's allocator. */
    private static final class Connection {
        private final OutboundQueue queue = new OutboundQueue(UnpooledByteBufAllocator.DEFAULT);
        private final AtomicInteger wakeups = new AtomicInteger();
        private final List<Integer> written = new ArrayList<>();

        void sendForeign(int length) {
            if (queue.appendForeign(message(length), true)) {
                wakeups.incrementAndGet();
            }
        }

        void writeIfWoken() {
            if (wakeups.getAndSet(0) > 0) {
                for (ByteBuf chunk = queue.next(); chunk != null; chunk = queue.next()) {
                    written.add(chunk.readableBytes());
                }
            }
        }
    }
}
