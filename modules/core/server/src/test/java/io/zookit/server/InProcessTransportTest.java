package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class InProcessTransportTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 2181);
    private static final PeerFacts PEER = new PeerFacts(ADDRESS, ADDRESS, List.of());

    /** The events so far, in order. */
    private final List<String> events = new ArrayList<>();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final LineReceiver server = new LineReceiver("server");
    private final LineReceiver client = new LineReceiver("client");
    private final InProcessTransport transport = new InProcessTransport(new ManualTransport());

    /** A transport that runs on the test's thread. */
    private final class ManualTransport implements Transport {
        @Override
        public InetSocketAddress start(InetSocketAddress address, int backlog, ConnectionHandler handler) {
            return address;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void close() {
            tasks.clear();
        }
    }

    /** The server side, with at most one connection. */
    private final class Pipeline implements ConnectionHandler {
        private Connection connection;

        @Override
        public ByteReceiver opened(Connection opened) {
            connection = opened;
            events.add("opened");
            return server;
        }

        @Override
        public void batchEnded() {
            events.add("batch ended");
        }
    }

    /** Consumes complete lines and records their first 20 characters. If it is not reading, it consumes nothing and pauses. */
    private final class LineReceiver implements ByteReceiver {
        private final String name;
        private boolean reading = true;

        LineReceiver(String name) {
            this.name = name;
        }

        @Override
        public boolean received(ByteBuffer bytes) {
            String text = StandardCharsets.US_ASCII.decode(bytes.duplicate()).toString();
            int consumed = reading ? text.lastIndexOf('\n') + 1 : 0;
            String excerpt = text.substring(0, Math.min(consumed, 20)).strip();
            events.add(name + (reading ? " read " + excerpt : " paused"));
            bytes.position(bytes.position() + consumed);
            return reading;
        }

        @Override
        public void taken() {
            events.add(name + " output drained");
        }

        @Override
        public void closed() {
            events.add(name + " closed");
        }
    }

    private final Pipeline pipeline = new Pipeline();

    /** Runs the queued tasks, and returns the events since the previous call. */
    private List<String> runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        List<String> recorded = List.copyOf(events);
        events.clear();
        return recorded;
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private Connection connect() {
        transport.start(ADDRESS, -1, pipeline);
        return transport.connect(PEER, client);
    }

    @Test
    void connectBeforeStartupFails() {
        assertThrows(ServerBusyException.class, () -> transport.connect(PEER, client));
    }

    @Test
    void messagesArriveCompleteAndInOrder() {
        Connection clientEnd = connect();
        clientEnd.send(bytes("one\ntw"));
        assertEquals(List.of("opened", "server read one", "batch ended"), runTasks());
        assertEquals(2, clientEnd.pendingBytes());
        clientEnd.send(bytes("o\n"));
        pipeline.connection.send(bytes("response\n"));
        assertEquals(List.of("server read two", "batch ended", "client read response"), runTasks());
        assertEquals(0, clientEnd.pendingBytes());
        assertEquals(PEER, pipeline.connection.peer());
    }

    @Test
    void pausedEndReceivesRemainingDataOnResume() {
        Connection clientEnd = connect();
        server.reading = false;
        clientEnd.send(bytes("one\n"));
        assertEquals(List.of("opened", "server paused", "batch ended"), runTasks());
        clientEnd.send(bytes("two\n"));
        assertEquals(List.of(), runTasks());
        server.reading = true;
        pipeline.connection.resumeReading();
        assertEquals(List.of("server read one\ntwo", "batch ended"), runTasks());
    }

    @Test
    void clientThatReadsNoResponsesIsPaused() {
        Connection clientEnd = connect();
        runTasks();
        client.reading = false;
        pipeline.connection.send(bytes("x".repeat(100_000) + "\n"));
        clientEnd.send(bytes("more\n"));
        assertEquals(List.of("client paused"), runTasks());
        client.reading = true;
        clientEnd.resumeReading();
        assertEquals(
                List.of("client read xxxxxxxxxxxxxxxxxxxx", "server output drained", "server read more", "batch ended"),
                runTasks());
    }

    @Test
    void dataSentBeforeCloseIsDelivered() {
        Connection clientEnd = connect();
        runTasks();
        pipeline.connection.send(bytes("last\n"));
        pipeline.connection.close();
        pipeline.connection.send(bytes("too late\n"));
        assertEquals(List.of("client read last", "server closed", "client closed"), runTasks());
        clientEnd.send(bytes("more\n"));
        clientEnd.close();
        assertEquals(List.of(), runTasks());
    }

    @Test
    void throwingReceiverClosesItsConnection() {
        transport.start(ADDRESS, -1, pipeline);
        Connection clientEnd = transport.connect(PEER, new ByteReceiver() {
            @Override
            public boolean received(ByteBuffer bytes) {
                throw new IllegalStateException("a bug");
            }

            @Override
            public void closed() {
                events.add("closed");
            }
        });
        runTasks();
        pipeline.connection.send(bytes("response\n"));
        assertEquals(List.of("server closed", "closed"), runTasks());
        assertEquals(0, clientEnd.pendingBytes());
    }

    @Test
    void bothEndsAreNotifiedWhenTheTransportCloses() {
        Connection clientEnd = connect();
        runTasks();
        clientEnd.send(bytes("never read\n"));
        transport.close();
        assertEquals(List.of("server closed", "client closed"), runTasks());
        assertThrows(ServerBusyException.class, () -> transport.connect(PEER, client));
    }
}
