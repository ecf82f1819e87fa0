package io.zookit.consensus.zab;

import io.zookit.replication.Incoming;
import io.zookit.replication.Outgoing;
import io.zookit.replication.TransferLink;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.WireFormatException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection between a leader and a learner, with its reader thread, its writer thread, and their queues to and from
 * the event loop.
 */
final class QuorumLink implements TransferLink {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLink.class);

    /**
     * The maximum size of a packet's data. Logs from earlier versions may contain very large transactions that list all
     * ephemeral znodes of a closed session. Memory is allocated as bytes arrive, not for the announced length.
     */
    private static final int DATA_BYTES_MAX = 512 << 20;

    /** The limit on input that was read but not yet handled. The reader then blocks, and TCP applies backpressure. */
    private final int inputKilobytesMax;

    private final long name;
    private final PeerStream stream;
    private final PeerInputBuffer input;
    private final LinkOutput output;
    private final Semaphore inputPermits;

    private final LinkCounts counts;
    private final int snapshotReadTimeoutMillis;

    /**
     * Passes the consumer of a snapshot stream to the reader thread, which waits for the consumer after a SNAP packet.
     */
    private final LinkedBlockingQueue<Incoming> streamConsumers = new LinkedBlockingQueue<>();

    /** Released by {@link #proceed} to let the reader finish a snapshot. */
    private final Semaphore proceedSignal = new Semaphore(0);

    /** The size of the delivered packets that the Zab node is still buffering. Used only by the event loop. */
    private int bufferedKilobytes;

    private boolean readerEnded;
    private volatile boolean closed;

    /**
     * Creates the link.
     *
     * @param sinceMillis the current time, in milliseconds since the Unix epoch
     * @param snapshotReadTimeoutMillis the read timeout while a leader's snapshot is being received
     * @param inputBytesMax the limit on unhandled input; a larger packet is admitted by itself
     */
    QuorumLink(long name, PeerStream stream, long sinceMillis, int snapshotReadTimeoutMillis, long inputBytesMax) {
        this.inputKilobytesMax = Math.toIntExact(Math.max(1, inputBytesMax >> 10));
        this.inputPermits = new Semaphore(inputKilobytesMax);
        this.name = name;
        this.snapshotReadTimeoutMillis = snapshotReadTimeoutMillis;
        this.counts = new LinkCounts(sinceMillis);
        this.stream = stream;
        this.input = stream.intake();
        this.output = new LinkOutput(stream);
    }

    long name() {
        return name;
    }

    @Override
    public Object peer() {
        return stream.peer();
    }

    // ---- event loop

    /** Adds a packet to the output of the current cycle. */
    void send(QuorumMessage message) {
        if (!closed) {
            output.add(message);
            counts.countSent(message);
        }
    }

    /** Returns the statistics of the observer on this link. */
    ObserverFacts observer(long serverId) {
        return counts.facts(String.valueOf(peer()), serverId, waiting(), output.waitingBytes());
    }

    /** Returns the number of packets waiting to be written. */
    int waiting() {
        return output.waiting();
    }

    LinkCounts counts() {
        return counts;
    }

    /** Sends the packets of the current cycle as one batch. */
    void endCycle() {
        try {
            if (!closed && !output.endCycle()) {
                LOG.warn("Closing the quorum connection to {}: the peer is not reading", peer());
                close();
            }
        } catch (IOException e) {
            logWriteFailure(e);
            close();
        }
    }

    private void logWriteFailure(IOException reason) {
        LOG.debug("Cannot write to the quorum connection to {}: {}", peer(), reason.getMessage());
    }

    @Override
    public void send(Outgoing source) {
        endCycle();
        output.add(source);
    }

    /**
     * Ends the link after all earlier output. The caller must close the link if writing that output takes too long.
     *
     * @param queuedBytesMax a longer queue is discarded, because its memory is no longer charged and the next write may need it
     */
    void finish(long queuedBytesMax) {
        endCycle();
        if (output.waitingBytes() > queuedBytesMax) {
            close();
        } else {
            output.finish();
        }
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Records that a batch of packets has been delivered.
     *
     * @param kept whether the Zab node is buffering some of the packets; the batch then counts toward the input limit
     *     until {@link #keptAreHandled}
     */
    void handled(PacketBatch packets, boolean kept) {
        packets.messages().forEach(counts::countReceived);
        if (kept) {
            bufferedKilobytes += packets.kilobytes();
        } else {
            inputPermits.release(packets.kilobytes());
        }
    }

    /** Releases the input capacity of the buffered packets, which have now been processed. */
    void keptAreHandled() {
        if (bufferedKilobytes > 0) {
            inputPermits.release(bufferedKilobytes);
            bufferedKilobytes = 0;
        }
    }

    // ---- reader and writer threads

    /**
     * Reads packets until the connection ends, and then closes the link.
     *
     * @param arrived receives each batch; {@link #handled} must be called once for each
     * @param onProgress is called when bytes have arrived that do not complete a packet
     * @param beforeBlocking is called before the reader blocks, to process the batches delivered so far
     */
    void read(Consumer<PacketBatch> arrived, Runnable onProgress, Runnable beforeBlocking) {
        try {
            while (!closed) {
                PacketBatch packets = new PacketBatch(inputKilobytesMax);
                try {
                    packets.take(input.unread(), DATA_BYTES_MAX);
                    input.shrink();
                } finally {
                    // If a packet is malformed, still deliver the packets that precede it.
                    deliver(packets, arrived, beforeBlocking);
                }
                if (packets.endWithSnapshot()) {
                    beforeBlocking.run();
                    readSnapshotStream(streamConsumers.take());
                } else if (!packets.isFull()) {
                    if (packets.messages().isEmpty() && input.unread().hasRemaining()) {
                        onProgress.run();
                    }
                    beforeBlocking.run();
                    input.more(QuorumCodec.announcedBytes(input.unread()));
                }
            }
        } catch (WireFormatException e) {
            LOG.warn("Closing the quorum connection to {}: {}", peer(), e.getMessage());
        } catch (IOException e) {
            LOG.debug("Quorum connection to {} ended: {}", peer(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            abandonStreamConsumers();
        }
    }

    private void deliver(PacketBatch packets, Consumer<PacketBatch> arrived, Runnable beforeBlocking)
            throws InterruptedException {
        if (packets.messages().isEmpty()) {
            return;
        }
        if (!inputPermits.tryAcquire(packets.kilobytes())) {
            beforeBlocking.run();
            inputPermits.acquire(packets.kilobytes());
        }
        arrived.accept(packets);
    }

    private void readSnapshotStream(Incoming streamConsumer) throws IOException {
        boolean ended = false;
        try {
            if (!closed) {
                stream.readTimeoutMillis(snapshotReadTimeoutMillis);
                input.enlarge();
                while (!streamConsumer.take(input.unread())) {
                    input.more();
                }
                awaitProceed();
                streamConsumer.end();
                ended = true;
                stream.readTimeoutMillis(0);
            }
        } finally {
            if (!ended) {
                streamConsumer.abandoned();
            }
        }
    }

    private synchronized void abandonStreamConsumers() {
        readerEnded = true;
        streamConsumers.forEach(Incoming::abandoned);
        streamConsumers.clear();
    }

    @Override
    public synchronized void receive(Incoming streamConsumer) {
        if (readerEnded) {
            streamConsumer.abandoned();
        } else {
            streamConsumers.add(streamConsumer);
        }
    }

    @Override
    public void proceed() {
        proceedSignal.release();
    }

    /**
     * Waits on the reader thread for {@link #proceed}.
     *
     * @throws IOException if the link is closed while waiting
     */
    private void awaitProceed() throws IOException {
        try {
            proceedSignal.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the reader thread of the connection to " + peer() + " was interrupted");
        }
        if (closed) {
            throw new IOException("the link was closed");
        }
    }

    /** Runs the writer thread until the link is closed or its output has ended. */
    void write() {
        boolean ended = false;
        try {
            ended = output.write();
        } catch (IOException e) {
            logWriteFailure(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!ended) {
                close();
            }
        }
    }

    /** Closes the link, which ends both threads. Thread-safe. */
    void close() {
        if (!closed) {
            closed = true;
            stream.close();
            inputPermits.release(inputKilobytesMax);
            proceedSignal.release();
            output.close();
            streamConsumers.add(new Discarding());
        }
    }

    /** A placeholder that wakes a reader that is waiting for a snapshot consumer. */
    private static final class Discarding implements Incoming {
        @Override
        public boolean take(ByteBuffer arrived) {
            // Used only after the link is closed, when nothing more is read.
            return true;
        }

        @Override
        public void end() {
            // Nothing was received.
        }

        @Override
        public void abandoned() {
            // No thread needs to be notified.
        }
    }
}
