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
    private final List<String> seen = new ArrayList<>();

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    /** Consumes only complete lines. */
    private final Lines server = new Lines("server");

    private final Lines client = new Lines("client");
    private final InProcessTransport door = new InProcessTransport(new Steps());

    /** A transport that runs on the test's thread. */
    private final class Steps implements Transport {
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
            seen.add("opened");
            return server;
        }

        @Override
        public void batchEnded() {
            seen.add("batch");
        }
    }

    private final class Lines implements ByteReceiver {
        private final String name;
        private boolean takes = true;

        Lines(String name) {
            this.name = name;
        }

        @Override
        public boolean received(ByteBuffer bytes) {
            String text = StandardCharsets.US_ASCII.decode(bytes.duplicate()).toString();
            int end = takes ? text.lastIndexOf('\n') + 1 : 0;
            seen.add((name + " " + text.substring(0, Math.min(end, 20))).strip());
            bytes.position(bytes.position() + end);
            return takes;
        }

        @Override
        public void taken() {
            seen.add(name + " is taken from");
        }

        @Override
        public void closed() {
            seen.add(name + " closed");
        }
    }

    private final Pipeline pipeline = new Pipeline();

    private List<String> run() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        List<String> now = List.copyOf(seen);
        seen.clear();
        return now;
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    private Connection connect() {
        door.start(ADDRESS, -1, pipeline);
        return door.connect(PEER, client);
    }

    @Test
    void connectBeforeStartupFails() {
        assertThrows(ServerBusyException.class, () -> door.connect(PEER, client));
    }

    @Test
    void messagesArriveCompleteAndInOrder() {
        Connection end = connect();
        end.send(bytes("one\ntw"));
        assertEquals(List.of("opened", "server one", "batch"), run());
        assertEquals(2, end.pendingBytes());
        end.send(bytes("o\n"));
        pipeline.connection.send(bytes("answer\n"));
        assertEquals(List.of("server two", "batch", "client answer"), run());
        assertEquals(0, end.pendingBytes());
        assertEquals(PEER, pipeline.connection.peer());
    }

    @Test
    void pausedEndReceivesRemainingDataOnResume() {
        Connection end = connect();
        server.takes = false;
        end.send(bytes("one\n"));
        assertEquals(List.of("opened", "server", "batch"), run());
        end.send(bytes("two\n"));
        assertEquals(List.of(), run());
        server.takes = true;
        pipeline.connection.resumeReading();
        assertEquals(List.of("server one\ntwo", "batch"), run());
    }

    @Test
    void clientThatReadsNoResponsesIsPaused() {
        Connection end = connect();
        run();
        client.takes = false;
        pipeline.connection.send(bytes("x".repeat(100_000) + "\n"));
        end.send(bytes("more\n"));
        assertEquals(List.of("client"), run());
        client.takes = true;
        end.resumeReading();
        assertEquals(List.of("client xxxxxxxxxxxxxxxxxxxx", "server is taken from", "server more", "batch"), run());
    }

    @Test
    void dataSentBeforeCloseIsDelivered() {
        Connection end = connect();
        run();
        pipeline.connection.send(bytes("last\n"));
        pipeline.connection.close();
        pipeline.connection.send(bytes("too late\n"));
        assertEquals(List.of("client last", "server closed", "client closed"), run());
        end.send(bytes("more\n"));
        end.close();
        assertEquals(List.of(), run());
    }

    @Test
    void throwingReceiverClosesItsConnection() {
        door.start(ADDRESS, -1, pipeline);
        Connection end = door.connect(PEER, new ByteReceiver() {
            @Override
            public boolean received(ByteBuffer bytes) {
                throw new IllegalStateException("a bug");
            }

            @Override
            public void closed() {
                seen.add("closed");
            }
        });
        run();
        pipeline.connection.send(bytes("answer\n"));
        assertEquals(List.of("server closed", "closed"), run());
        assertEquals(0, end.pendingBytes());
    }

    @Test
    void bothEndsAreNotifiedWhenTheTransportCloses() {
        Connection end = connect();
        run();
        end.send(bytes("never taken\n"));
        door.close();
        assertEquals(List.of("server closed", "client closed"), run());
        assertThrows(ServerBusyException.class, () -> door.connect(PEER, client));
    }
}
