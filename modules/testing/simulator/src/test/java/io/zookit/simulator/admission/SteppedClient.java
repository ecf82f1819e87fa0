package io.zookit.simulator.admission;

import io.zookit.model.OpCode;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** A client together with the server's end of its connection. It starts by requesting a session. */
final class SteppedClient implements Connection {
    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private static final int READ_BYTES = 64 << 10;

    private final SteppedServer server;
    private final ByteReceiver receiver;
    private final Queue<ByteBuffer> frames = new ArrayDeque<>();
    private int arrivedBytes;
    private boolean paused;
    private boolean closed;
    private boolean closeReported;
    private long unreadBytes;

    // The length and the header of the response that is arriving, and the bytes that remain of it.
    private final ByteBuffer header = ByteBuffer.allocate(20);
    private int restBytes;

    /** The bytes that each call of {@link #deliver} may add. */
    int bytesPerRound = Integer.MAX_VALUE;

    boolean reads = true;
    long sessionId;
    int outstanding;
    int errors;

    /** The time at which the server last accepted a request or produced a response. */
    long progressMillis;

    SteppedClient(SteppedServer server, int timeoutMillis) {
        this.server = server;
        receiver = server.open(this);
        request(frame(new ConnectRequest(0, 0, timeoutMillis, 0, new byte[0], false, true)::writePayload));
    }

    static ByteBuffer frame(OpCode code, Consumer<JuteWriter> body) {
        return frame(payload -> {
            payload.writeInt(1);
            payload.writeInt(code.code());
            body.accept(payload);
        });
    }

    private static ByteBuffer frame(Consumer<JuteWriter> payload) {
        JuteWriter writer = new JuteWriter(64);
        int frame = writer.beginFrame();
        payload.accept(writer);
        writer.endFrame(frame);
        return ByteBuffer.wrap(writer.toByteArray());
    }

    /** Queues a frame, which other clients may share. */
    void request(ByteBuffer frame) {
        frames.add(frame);
        outstanding++;
    }

    /** Passes the next bytes to the server, as a transport would. */
    void deliver() {
        if (closed && !closeReported) {
            closeReported = true;
            receiver.closed();
        }
        int left = bytesPerRound;
        while (!closed && !paused && !frames.isEmpty() && left > 0) {
            int more = Math.min(Math.min(left, READ_BYTES), frames.element().limit() - arrivedBytes);
            arrivedBytes += more;
            left -= more;
            ByteBuffer bytes = frames.element().slice(0, arrivedBytes);
            paused = !receiver.received(bytes);
            if (!bytes.hasRemaining()) {
                frames.remove();
                arrivedBytes = 0;
                progressMillis = server.clock.monotonicMillis();
            }
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public PeerFacts peer() {
        return new PeerFacts(ADDRESS, ADDRESS, List.of());
    }

    @Override
    public void send(ByteBuffer sent) {
        progressMillis = server.clock.monotonicMillis();
        unreadBytes += reads ? 0 : sent.remaining();
        for (ByteBuffer bytes = sent.duplicate(); bytes.hasRemaining(); ) {
            if (restBytes > 0) {
                int skipped = Math.min(restBytes, bytes.remaining());
                bytes.position(bytes.position() + skipped);
                restBytes -= skipped;
            } else if (!header.put(bytes.get()).hasRemaining()) {
                responded();
            }
        }
    }

    private void responded() {
        restBytes = header.getInt(0) + Integer.BYTES - header.capacity();
        if (sessionId == 0) {
            sessionId = header.getLong(12);
        } else if (header.getInt(16) != 0) {
            errors++;
        }
        outstanding--;
        header.clear();
    }

    @Override
    public long pendingBytes() {
        return closed ? 0 : unreadBytes;
    }

    @Override
    public void resumeReading() {
        paused = false;
    }

    @Override
    public void close() {
        closed = true;
    }
}
