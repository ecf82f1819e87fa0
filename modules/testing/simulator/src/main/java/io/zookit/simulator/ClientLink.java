package io.zookit.simulator;

import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The server end of a simulated client connection, which the server's request pipeline uses as an ordinary byte
 * connection.
 */
final class ClientLink implements Endpoint<ClientFrame>, Connection {
    private static final InetSocketAddress SERVER = InetSocketAddress.createUnresolved("server", 2181);

    private final ServerProcess process;
    private final int client;
    private final SimulatedConnection<ClientFrame> line;
    private final ConnectionHandler handler;
    private final Consumer<ClientLink> ended;
    private final PeerFacts peer;
    private final ClientCodec codec;
    private ByteBuffer received = ByteBuffer.allocate(0);
    private @Nullable ByteReceiver receiver;
    private boolean reads = true;
    private boolean raw;
    private boolean closing;
    private boolean closed;
    /**
     * The bytes that the client has not read. A simulated client either reads all output immediately or never reads
     * any.
     */
    private long unreadBytes;

    ClientLink(
            World world,
            ServerProcess process,
            int client,
            SimulatedConnection<ClientFrame> line,
            ConnectionHandler handler,
            Consumer<ClientLink> ended) {
        this.process = process;
        this.client = client;
        this.line = line;
        this.codec = new ClientCodec(world, client);
        this.handler = handler;
        this.ended = ended;
        this.peer = new PeerFacts(SimulatedAuthScheme.address(client), SERVER, List.of());
    }

    /** Returns whether a client expects bytes instead of decoded frames. */
    static boolean decodesResponses(int client) {
        return client == ChangeStreamClient.NUMBER || KeeperScenario.hasClient(client);
    }

    void open() {
        process.enter(() -> receiver = handler.opened(this));
    }

    @Override
    public void received(ClientFrame frame) {
        process.enter(() -> {
            if (!closing) {
                raw |= frame instanceof ClientFrame.Raw;
                byte[] bytes = codec.request(frame);
                received = ByteBuffer.allocate(received.remaining() + bytes.length)
                        .put(received)
                        .put(bytes)
                        .flip();
                deliver();
            }
        });
    }

    private void deliver() {
        ByteReceiver target = receiver;
        if (target != null && reads && !closing && received.hasRemaining()) {
            reads = target.received(received);
            handler.batchEnded();
        }
    }

    @Override
    public void closed() {
        process.enter(this::gone);
    }

    private void gone() {
        closing = true;
        ByteReceiver target = receiver;
        if (!closed && target != null) {
            closed = true;
            ended.accept(this);
            target.closed();
        }
    }

    /** Called when the server process dies. */
    void die(boolean powerIsLost, RandomStream random) {
        closing = true;
        line.die(false, powerIsLost, random);
    }

    // ---- called by the pipeline

    @Override
    public PeerFacts peer() {
        return peer;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (closing) {
            return;
        }
        if (raw || decodesResponses(client)) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.duplicate().get(copy);
            line.send(false, new ClientFrame.Raw(copy));
        } else if (StalledReaders.reads(client)) {
            codec.replies(bytes.duplicate(), this::respond);
        } else {
            unreadBytes += bytes.remaining();
        }
    }

    private void respond(ClientFrame frame) {
        if (frame instanceof ClientFrame.Connected || frame instanceof ClientFrame.Reply) {
            process.repair().requireTrust("responds to a client");
        }
        line.send(false, frame);
    }

    @Override
    public long pendingBytes() {
        return closing ? 0 : unreadBytes;
    }

    @Override
    public void resumeReading() {
        process.enter(() -> {
            reads = true;
            deliver();
        });
    }

    @Override
    public void close() {
        if (!closing) {
            closing = true;
            line.close(false);
            process.enter(this::gone);
        }
    }
}
