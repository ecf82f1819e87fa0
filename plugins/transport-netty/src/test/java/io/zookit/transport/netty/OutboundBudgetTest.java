package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.tck.PluginUnderTest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A gateway would take a member for frozen if that member's response waited for stalled clients. */
@Timeout(60)
class OutboundBudgetTest {
    private static final int PARTIAL_BYTES = 2 << 20;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @Test
    void anOutboundConnectionDoesNotWaitForStalledClients() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Map<String, String> settings =
                Map.of("threads", "1", "partialRequestBytes", "1048576", "closeTimeoutMillis", "500");
        List<Socket> sockets = new ArrayList<>();
        try (Transport transport = PluginUnderTest.create(new NettyTransportProvider(), settings);
                ServerSocket member = new ServerSocket(0, 1, loopback)) {
            Retaining clients = new Retaining("client", events);
            int port = transport
                    .start(new InetSocketAddress(loopback, 0), -1, clients)
                    .getPort();
            // These exhaust the budget, and are the four connections that may finish their request.
            for (int i = 0; i < 4; i++) {
                sockets.add(new Socket(loopback, port));
                sockets.get(i).getOutputStream().write(new byte[PARTIAL_BYTES]);
                assertEquals("client received", events.take());
            }

            transport.connect(
                    new InetSocketAddress(loopback, member.getLocalPort()),
                    null,
                    new Retaining("member", events)::opened,
                    failure -> events.add(failure.toString()));
            try (Socket link = member.accept()) {
                link.getOutputStream().write(new byte[PARTIAL_BYTES]);
                assertEquals("member received", events.take());
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Consumes nothing, so all input counts as a partial frame. */
    private record Retaining(String name, BlockingQueue<String> events) implements ConnectionHandler, ByteReceiver {
        @Override
        public ByteReceiver opened(Connection connection) {
            return this;
        }

        @Override
        public void batchEnded() {}

        @Override
        public boolean received(ByteBuffer bytes) {
            if (bytes.remaining() == PARTIAL_BYTES) {
                events.add(name + " received");
            }
            return true;
        }

        @Override
        public void closed() {
            events.add(name + " closed");
        }
    }
}
