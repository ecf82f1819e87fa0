package io.zookit.transport.netty;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;

/** A pipeline that responds to all input as the test specifies. */
final class RespondingPipeline implements ConnectionHandler {
    private final BiConsumer<Connection, byte[]> answer;
    /** The number of certificates that each connection had when it was opened. */
    private final Queue<Integer> knownAtFirst = new ConcurrentLinkedQueue<>();

    private final Queue<Connection> connections = new ConcurrentLinkedQueue<>();

    RespondingPipeline(BiConsumer<Connection, byte[]> answer) {
        this.answer = answer;
    }

    static RespondingPipeline echo() {
        return new RespondingPipeline((connection, bytes) -> connection.send(ByteBuffer.wrap(bytes)));
    }

    Queue<Integer> knownAtFirst() {
        return knownAtFirst;
    }

    Queue<Connection> connections() {
        return connections;
    }

    @Override
    public ByteReceiver opened(Connection connection) {
        knownAtFirst.add(connection.peer().certificates().size());
        connections.add(connection);
        return new ByteReceiver() {
            @Override
            public boolean received(ByteBuffer bytes) {
                byte[] copy = new byte[bytes.remaining()];
                bytes.get(copy);
                answer.accept(connection, copy);
                return true;
            }

            @Override
            public void closed() {}
        };
    }

    @Override
    public void batchEnded() {}
}
