package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Tests for outbound connections. They are skipped for a transport that has none. */
interface TransportConnecting extends TransportRules {
    @Test
    @Remedy("In connect(), pass the connection to the callback, and then serve it like an accepted one.")
    default void exchangesBytesOnAnOutboundConnection() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            BlockingQueue<String> events = connectTo(server.getLocalSocketAddress());
            try (Socket peer = server.accept()) {
                assertEquals(7, peer.getInputStream().read());
                peer.getOutputStream().write(8);
            }
            assertEquals("received 8", events.take());
            assertEquals("closed", events.take());
        }
    }

    @Test
    @Remedy("In connect(), pass a failure to the callback instead of throwing it.")
    default void reportsARefusedOutboundConnection() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(TransportBench.anyPort());
            assertEquals(
                    "failed", connectTo(notListening.getLocalSocketAddress()).take());
        }
    }

    private BlockingQueue<String> connectTo(SocketAddress address) {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        ByteReceiver receiver = new ByteReceiver() {
            @Override
            public boolean received(ByteBuffer bytes) {
                return events.add("received " + bytes.get());
            }

            @Override
            public void closed() {
                events.add("closed");
            }
        };
        bench().assumePlainTcp();
        Transport transport = bench().transport(provider());
        transport.start(TransportBench.anyPort(), -1, new ConnectionHandler() {
            @Override
            public ByteReceiver opened(Connection connection) {
                throw new IllegalStateException("no inbound connection is expected");
            }

            @Override
            public void batchEnded() {}
        });
        try {
            transport.connect(
                    (InetSocketAddress) address,
                    null,
                    connection -> {
                        connection.send(ByteBuffer.wrap(new byte[] {7}));
                        return receiver;
                    },
                    failure -> events.add("failed"));
        } catch (TransportException unsupported) {
            Assumptions.abort("the transport has no outbound connections");
        }
        return events;
    }
}
