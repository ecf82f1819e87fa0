package io.zookit.transport.selector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PartialRequestsTest {
    private static final int REQUEST_BYTES = 1_000;
    private static final int ANSWER = 7;
    private static final int PATIENCE_MILLIS = 60_000;

    @Test
    void onlyTheLargestConsumerIsClosedAboveTheLimit() throws IOException {
        try (Transport transport = new SelectorTransport(new SelectorSettings(false, 50, REQUEST_BYTES), Thread::new)) {
            InetSocketAddress address = transport.start(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    -1,
                    new Answering(REQUEST_BYTES, () -> {}));
            try (Socket large = connect(address);
                    Socket small = connect(address)) {
                large.getOutputStream().write(new byte[900]);
                small.getOutputStream().write(new byte[101]);
                assertEquals(-1, large.getInputStream().read());

                // Each write leaves another partial request, and together they far exceed the limit.
                for (int request = 0; request < 20; request++) {
                    small.getOutputStream().write(new byte[REQUEST_BYTES]);
                    assertEquals(ANSWER, small.getInputStream().read());
                }
            }
        }
    }

    /** A higher limit would not protect a small heap that is full of data. */
    @Test
    void theDefaultLimitIsAQuarterOfTheHeapEvenWithLittleDirectMemory() throws IOException {
        int heapBytes = 64 << 20;
        int admittedBytes = heapBytes / 4;
        SelectorSettings defaults = SelectorSettings.read(
                PluginUnderTest.settings(SelectorSettings.DECLARED, Map.of()), new MemoryBudget(heapBytes, 1 << 20));
        assertEquals(admittedBytes, defaults.partialRequestBytes());
        try (Transport transport = new SelectorTransport(defaults, Thread::new)) {
            InetSocketAddress address = transport.start(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    -1,
                    new Answering(admittedBytes, () -> {}));
            try (Socket client = connect(address)) {
                client.getOutputStream().write(new byte[admittedBytes]);
                assertEquals(ANSWER, client.getInputStream().read());
            }
        }
    }

    @Test
    void aRequestThatArrivesInManyReadsIsCopiedInLinearTime() throws IOException {
        int requestBytes = 16 << 20;
        AtomicLong allocated = new AtomicLong();
        ConnectionHandler handler = new Answering(
                requestBytes,
                () -> allocated.set(
                        ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes()));
        try (Transport transport =
                new SelectorTransport(new SelectorSettings(false, 50, 2L * requestBytes), Thread::new)) {
            InetSocketAddress address =
                    transport.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), -1, handler);
            try (Socket client = connect(address)) {
                client.getOutputStream().write(new byte[requestBytes]);
                assertEquals(ANSWER, client.getInputStream().read());
            }
        }
        assertTrue(allocated.get() < 6L * requestBytes, () -> allocated + " bytes were allocated");
    }

    private static Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    /** Consumes complete requests, and responds to each with one byte. */
    private record Answering(int requestBytes, Runnable onRequest) implements ConnectionHandler {
        @Override
        public ByteReceiver opened(Connection connection) {
            return new ByteReceiver() {
                @Override
                public boolean received(ByteBuffer bytes) {
                    while (bytes.remaining() >= requestBytes) {
                        bytes.position(bytes.position() + requestBytes);
                        onRequest.run();
                        connection.send(ByteBuffer.wrap(new byte[] {ANSWER}));
                    }
                    return true;
                }

                @Override
                public void closed() {}
            };
        }

        @Override
        public void batchEnded() {}
    }
}
