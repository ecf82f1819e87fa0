package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.JuteWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Responds to each request of an in-process client with the next prepared response, in parts of a few bytes. */
final class ScriptedServer implements WatchedServer, Connection {
    static final long ZXID = 77;

    private static final int PART_BYTES = 7;

    /** The opcode of each request after a connect request. */
    final List<Integer> opcodes = new ArrayList<>();

    int connections;

    private final Deque<Consumer<JuteWriter>> responses = new ArrayDeque<>();
    private ByteReceiver client;
    private boolean connected;

    /** Adds a response. If a request finds none, the server closes the connection. */
    void prepare(ErrorCode error, Consumer<JuteWriter> body) {
        responses.add(response -> {
            response.writeLong(ZXID);
            response.writeInt(error.code());
            body.accept(response);
        });
    }

    @Override
    public Connection connect(PeerFacts peer, ByteReceiver receiver) {
        connections++;
        client = receiver;
        connected = false;
        return this;
    }

    @Override
    public void send(ByteBuffer request) {
        JuteWriter response = new JuteWriter(64);
        int frame = response.beginFrame();
        if (connected) {
            opcodes.add(request.getInt(request.position() + 2 * Integer.BYTES));
            if (responses.isEmpty()) {
                close();
                return;
            }
            response.writeInt(request.getInt(request.position() + Integer.BYTES));
            responses.remove().accept(response);
        } else {
            connected = true;
            // The protocol version and the session timeout.
            response.writeInt(0);
            response.writeInt(30_000);
        }
        response.endFrame(frame);
        ByteBuffer bytes = ByteBuffer.wrap(response.toByteArray()).limit(0);
        while (bytes.limit() < bytes.capacity()) {
            client.received(bytes.limit(Math.min(bytes.limit() + PART_BYTES, bytes.capacity())));
        }
    }

    @Override
    public void close() {
        client.closed();
    }

    @Override
    public PeerFacts peer() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new PeerFacts(address, address, List.of());
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void resumeReading() {}

    @Override
    public List<Metric> metrics() {
        return List.of();
    }

    @Override
    public List<Command> commands() {
        return List.of();
    }

    @Override
    public Health life() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Health readiness() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        throw new UnsupportedOperationException();
    }
}
