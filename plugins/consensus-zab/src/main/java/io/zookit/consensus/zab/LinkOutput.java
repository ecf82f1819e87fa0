package io.zookit.consensus.zab;

import io.zookit.replication.Outgoing;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The output side of a connection between a leader and a learner. The event loop writes packets directly if the socket
 * accepts them without blocking, which avoids waking a thread. The connection's writer thread sends the remaining
 * packets, bulk transfers, and everything queued behind them.
 */
final class LinkOutput {
    /** The maximum number of queued packets. The node disconnects a slow learner long before this limit. */
    private static final int WAITING_MAX = 1 << 24;

    /** The maximum payload that the event loop writes itself in one cycle. Larger output goes to the writer thread. */
    private static final int DIRECT_BYTES_MAX = 64 << 10;

    private final PeerStream stream;
    private final LinkedBlockingQueue<Piece> queue = new LinkedBlockingQueue<>();
    /** The number of items that the writer thread has not written yet. The event loop may write only while it is 0. */
    private final AtomicInteger unwritten = new AtomicInteger();

    private final Semaphore queuePermits = new Semaphore(WAITING_MAX);
    /** The payload size of the queued packets. */
    private final AtomicLong waitingBytes = new AtomicLong();

    /** The encoding buffer for packets that the event loop writes itself. */
    private final JuteWriter direct = new JuteWriter(1 << 10);

    private List<QuorumMessage> cycle = new ArrayList<>();
    private long cycleBytes;
    private volatile boolean closed;

    LinkOutput(PeerStream stream) {
        this.stream = stream;
    }

    /** A work item for the writer thread. Items are written in order. */
    private sealed interface Piece {
        /** The packets of one cycle. */
        record Packets(List<QuorumMessage> messages) implements Piece {}

        /** The part of a cycle's output that the event loop could not write without blocking. */
        record Rest(byte[] bytes, int packets, long dataBytes) implements Piece {}

        /** A bulk transfer, written as it is read from the storage. */
        record Stream(Outgoing source) implements Piece {}

        /** The end of the output. The writer shuts down its side, and the peer then closes the connection. */
        record End() implements Piece {}
    }

    /** Returns the payload size of a packet, excluding its header. */
    static int bytes(QuorumMessage message) {
        if (message instanceof QuorumMessage.WithTxn transaction) {
            return transaction.txn().length;
        }
        return message instanceof QuorumMessage.Request request ? request.body().length : 0;
    }

    /** Returns the number of queued packets. */
    int waiting() {
        return WAITING_MAX - queuePermits.availablePermits();
    }

    /** Returns the payload size of the queued packets. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    // ---- event loop

    /** Adds a packet to the current cycle. */
    void add(QuorumMessage message) {
        cycle.add(message);
        cycleBytes += bytes(message);
    }

    /**
     * Sends or queues the packets of the current cycle as one batch.
     *
     * @return false if the queue is full
     * @throws IOException if the connection is broken
     */
    boolean endCycle() throws IOException {
        if (cycle.isEmpty()) {
            return true;
        }
        int packets = cycle.size();
        Piece toQueue = new Piece.Packets(cycle);
        if (stream.isNonBlocking() && cycleBytes <= DIRECT_BYTES_MAX && unwritten.get() == 0) {
            ByteBuffer encoded = encodeCycle();
            if (stream.writeNow(encoded)) {
                cycle.clear();
                cycleBytes = 0;
                return true;
            }
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            toQueue = new Piece.Rest(bytes, packets, cycleBytes);
        }
        waitingBytes.addAndGet(cycleBytes);
        cycle = new ArrayList<>();
        cycleBytes = 0;
        boolean fits = queuePermits.tryAcquire(packets);
        if (fits) {
            enqueue(toQueue);
        }
        return fits;
    }

    private ByteBuffer encodeCycle() {
        direct.clear();
        for (QuorumMessage message : cycle) {
            QuorumCodec.write(direct, message);
        }
        return direct.toByteBuffer();
    }

    /** Queues a bulk transfer after all earlier output. Call {@link #endCycle} first. */
    void add(Outgoing source) {
        enqueue(new Piece.Stream(source));
    }

    /** Queues the end of the output. Call {@link #endCycle} first. */
    void finish() {
        enqueue(new Piece.End());
    }

    private void enqueue(Piece piece) {
        unwritten.incrementAndGet();
        queue.add(piece);
    }

    // ---- writer thread

    /**
     * Writes queued items until the link is closed or the end of the output is reached.
     *
     * @return whether the end was reached and the output was shut down
     */
    boolean write() throws IOException, InterruptedException {
        PacketOutput out = new PacketOutput(stream.output());
        boolean ended = false;
        while (!closed && !ended) {
            Piece next = queue.take();
            int written = 0;
            while (next != null && !closed && !ended) {
                write(out, next);
                written++;
                ended = next instanceof Piece.End;
                next = queue.poll();
            }
            out.flush();
            unwritten.addAndGet(-written);
        }
        if (ended) {
            stream.endOutput();
        }
        return ended;
    }

    private void write(PacketOutput out, Piece next) throws IOException {
        switch (next) {
            case Piece.End _ -> {}
            case Piece.Packets packets -> {
                for (QuorumMessage message : packets.messages()) {
                    out.write(message);
                    waitingBytes.addAndGet(-bytes(message));
                }
                queuePermits.release(packets.messages().size());
            }
            case Piece.Rest rest -> {
                out.write(rest.bytes());
                out.flush();
                waitingBytes.addAndGet(-rest.dataBytes());
                queuePermits.release(rest.packets());
            }
            case Piece.Stream stream -> {
                try (Outgoing source = stream.source()) {
                    boolean more = true;
                    while (more && !closed) {
                        more = source.writeNext(out);
                    }
                }
            }
        }
    }

    /** Stops the writer thread because the link is closed. Thread-safe. */
    void close() {
        closed = true;
        // The link can stay reachable for a while, and the memory of its queue is needed now.
        queue.removeIf(piece -> !(piece instanceof Piece.Stream));
        // An empty item wakes the writer thread.
        enqueue(new Piece.Packets(List.of()));
    }
}
