package io.zookit.pipeline;

import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A connection whose other end is the test. */
public final class SilentConnection implements Connection {
    private boolean closed;
    private long sentBytes;
    private long pendingBytes;
    private int timesResumed;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    /** Returns the bodies of the frames that have been sent, each beginning with its xid. */
    public List<ByteBuffer> frames() {
        List<ByteBuffer> frames = new ArrayList<>();
        ByteBuffer bytes = ByteBuffer.wrap(received.toByteArray());
        while (bytes.hasRemaining()) {
            int length = bytes.getInt();
            frames.add(bytes.slice(bytes.position(), length));
            bytes.position(bytes.position() + length);
        }
        return frames;
    }

    public int timesResumed() {
        return timesResumed;
    }

    public boolean isClosed() {
        return closed;
    }

    /** The other end takes some of what was sent. */
    public void take(long bytes) {
        pendingBytes = Math.max(0, pendingBytes - bytes);
    }

    public long sentBytes() {
        return sentBytes;
    }

    public SilentConnection() {}

    @Override
    public PeerFacts peer() {
        InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return new PeerFacts(nowhere, nowhere, List.of());
    }

    @Override
    public void send(ByteBuffer sent) {
        received.write(sent.array(), sent.arrayOffset() + sent.position(), sent.remaining());
        sentBytes += sent.remaining();
        pendingBytes += sent.remaining();
    }

    @Override
    public long pendingBytes() {
        return pendingBytes;
    }

    @Override
    public void resumeReading() {
        timesResumed++;
    }

    @Override
    public void close() {
        closed = true;
    }
}
