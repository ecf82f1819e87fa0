package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for closing a connection whose client does not read the remaining output in time. The client must not
 * mistake a truncated response for a complete one.
 *
 * <p>An optional addition to {@link TransportContract}, for transports that can signal this with a connection reset.
 */
public abstract class CutOffContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    private static final int MORE_THAN_SOCKETS_HOLD = 32 << 20;

    /** Constructor for subclasses. */
    protected CutOffContract() {}

    /** Returns the provider of the transport. */
    protected abstract TransportProvider provider();

    /** Returns settings that override the defaults. A short timeout for draining output keeps the test fast. */
    protected abstract Map<String, String> settings();

    @Test
    @Remedy("Reset a connection that is closed with unsent bytes, so that the client sees an error.")
    void aConnectionClosedWithUnsentOutputIsReset() throws Exception {
        CountDownLatch gone = new CountDownLatch(1);
        try (Transport transport = PluginUnderTest.create(provider(), settings());
                Socket client = new Socket()) {
            client.connect(
                    transport.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), -1, new Flood(gone)));
            assertTrue(gone.await(1, TimeUnit.MINUTES));
            IOException end = assertThrows(
                    IOException.class, () -> client.getInputStream().readAllBytes());
            assertInstanceOf(SocketException.class, end);
        }
    }

    /** Sends more than the buffers of a non-reading client can hold, then closes the connection. */
    private record Flood(CountDownLatch gone) implements ConnectionHandler {
        @Override
        public ByteReceiver opened(Connection connection) {
            connection.send(ByteBuffer.allocate(MORE_THAN_SOCKETS_HOLD));
            connection.close();
            return new ByteReceiver() {
                @Override
                public boolean received(ByteBuffer bytes) {
                    return true;
                }

                @Override
                public void closed() {
                    gone.countDown();
                }
            };
        }

        @Override
        public void batchEnded() {}
    }
}
