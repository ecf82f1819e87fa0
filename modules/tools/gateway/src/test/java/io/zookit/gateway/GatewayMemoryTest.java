package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class GatewayMemoryTest {
    private final GatewayOptions options =
            GatewayOptions.of(new CommandLine(GatewayOptions.specification()).parseArgs("--servers=localhost:1"));

    /** Needs no transport, because no client sends a connect request. */
    private final Gateway gateway = new Gateway(options, null, (delayMillis, task) -> {}, 1_000);

    @Test
    void onlyTheLargestConnectionIsClosedAtTheLimit() {
        UnreadConnection large = open(700);
        UnreadConnection small = open(200);
        assertFalse(large.closed);

        UnreadConnection last = open(200);

        assertTrue(large.closed);
        assertFalse(small.closed || last.closed);
        assertEquals(400, gateway.memory().bytes());
    }

    @Test
    void outputThatWasWrittenMeanwhileDoesNotCount() {
        UnreadConnection first = open(700);
        first.pendingBytes = 0;

        UnreadConnection second = open(600);

        assertFalse(first.closed || second.closed);
    }

    private UnreadConnection open(int unreadBytes) {
        UnreadConnection connection = new UnreadConnection();
        ByteReceiver client = gateway.opened(connection);
        connection.send(ByteBuffer.allocate(unreadBytes));
        client.taken();
        return connection;
    }

    private static final class UnreadConnection implements Connection {
        long pendingBytes;
        boolean closed;

        @Override
        public PeerFacts peer() {
            return new PeerFacts(new InetSocketAddress(0), new InetSocketAddress(0), List.of());
        }

        @Override
        public void send(ByteBuffer bytes) {
            pendingBytes += bytes.remaining();
        }

        @Override
        public long pendingBytes() {
            return pendingBytes;
        }

        @Override
        public void resumeReading() {}

        @Override
        public void close() {
            closed = true;
        }
    }
}
