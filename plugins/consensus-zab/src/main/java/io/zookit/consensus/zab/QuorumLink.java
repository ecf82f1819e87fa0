package io.zookit.consensus.zab;

import io.zookit.ensemble.Incoming;
import io.zookit.ensemble.Outgoing;
import io.zookit.ensemble.TransferLink;
import io.zookit.spi.consensus.ObserverFacts;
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

/** The link between a leader and a learner: a reader, a writer, and what waits between them and the loop. */
final class QuorumLink implements TransferLink {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLink.class);

    /**
     * The most bytes of a packet's data. Logs may hold long transactions of earlier versions, which listed all ephemerals of a session that ended.
     * Memory is taken as bytes arrive, not as they are announced.
     */
    private static final int DATA_BYTES_MAX = 512 << 20;

    /** What was read and not handled, in kilobytes; the reader waits at so many, and the other side is held back by TCP. */
    private static final int ARRIVED_KILOBYTES_MAX = 8 << 10;

    private final long name;
    private final PeerStream stream;
    private final ByteIntake intake;
    private final LinkOutput output;
    private final Semaphore permits = new Semaphore(ARRIVED_KILOBYTES_MAX);

    private final LinkCounts counts;
    private final int standstillMillis;

    /** Who takes the stream after a SNAP packet; the reader waits for it there. */
    private final LinkedBlockingQueue<Incoming> takers = new LinkedBlockingQueue<>();

    /** Has a permit once what the reader waits for is done. */
    private final Semaphore done = new Semaphore(0);

    /** The kilobytes of packets that were handed over and cannot be worked on yet. Owned by the loop. */
    private int keptKilobytes;

    private boolean readerEnded;
    private volatile boolean closed;

    /**
     * @param sinceMillis now, milliseconds since 1970
     * @param standstillMillis how long a leader's snapshot may stand still
     */
    QuorumLink(long name, PeerStream stream, long sinceMillis, int standstillMillis) {
        this.name = name;
        this.standstillMillis = standstillMillis;
        this.counts = new LinkCounts(sinceMillis);
        this.stream = stream;
        this.intake = stream.intake();
        this.output = new LinkOutput(stream);
    }

    long name() {
        return name;
    }

    @Override
    public Object peer() {
        return stream.peer();
    }

    // ---- on the loop

    /** Sends a packet with the others of this round. */
    void send(QuorumMessage message) {
        if (!closed) {
            output.add(message);
            counts.countSent(message);
        }
    }

    /** Tells of the observer at the other end. */
    ObserverFacts observer(long serverId) {
        return counts.facts(String.valueOf(peer()), serverId, waiting(), output.waitingBytes());
    }

    /** How many packets wait to be written. */
    int waiting() {
        return output.waiting();
    }

    LinkCounts counts() {
        return counts;
    }

    /** Sends the packets of the round, together. */
    void endRound() {
        try {
            if (!closed && !output.endRound()) {
                LOG.warn("closing the link with {}: it does not take what is sent to it", peer());
                close();
            }
        } catch (IOException e) {
            cannotWrite(e);
            close();
        }
    }

    private void cannotWrite(IOException reason) {
        LOG.debug("the link with {} cannot be written: {}", peer(), reason.getMessage());
    }

    @Override
    public void send(Outgoing source) {
        endRound();
        output.add(source);
    }

    /** Ends the link after everything sent before. The caller closes it as well, if that takes too long. */
    void finish() {
        endRound();
        output.finish();
    }

    boolean isClosed() {
        return closed;
    }

    /**
     * Packets that were read were handed over.
     *
     * @param kept whether some have to wait there until {@link #keptAreHandled}
     */
    void handled(ArrivedPackets packets, boolean kept) {
        packets.messages().forEach(counts::countReceived);
        if (kept) {
            keptKilobytes += packets.kilobytes();
        } else {
            permits.release(packets.kilobytes());
        }
    }

    /** Nothing that was handed over waits any more. */
    void keptAreHandled() {
        if (keptKilobytes > 0) {
            permits.release(keptKilobytes);
            keptKilobytes = 0;
        }
    }

    // ---- threads of the link

    /**
     * Reads packets until the link ends, and closes it then.
     *
     * @param arrived gets all that have come together; {@link #handled} answers it
     * @param rest called before the reader waits for anything: what has arrived is to be worked on
     */
    void read(Consumer<ArrivedPackets> arrived, Runnable rest) {
        try {
            while (!closed) {
                ArrivedPackets packets = new ArrivedPackets(ARRIVED_KILOBYTES_MAX);
                try {
                    packets.take(intake.unread(), DATA_BYTES_MAX);
                } finally {
                    // Also those before one that is none.
                    hand(packets, arrived, rest);
                }
                if (packets.endWithSnapshot()) {
                    rest.run();
                    takeStream(takers.take());
                } else if (!packets.isFull()) {
                    rest.run();
                    intake.more();
                }
            }
        } catch (WireFormatException e) {
            LOG.warn("closing the link with {}: {}", peer(), e.getMessage());
        } catch (IOException e) {
            LOG.debug("the link with {} has ended: {}", peer(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
            endTakers();
        }
    }

    private void hand(ArrivedPackets packets, Consumer<ArrivedPackets> arrived, Runnable rest)
            throws InterruptedException {
        if (packets.messages().isEmpty()) {
            return;
        }
        if (!permits.tryAcquire(packets.kilobytes())) {
            rest.run();
            permits.acquire(packets.kilobytes());
        }
        arrived.accept(packets);
    }

    private void takeStream(Incoming taker) throws IOException {
        boolean ended = false;
        try {
            if (!closed) {
                stream.readTimeoutMillis(standstillMillis);
                while (!taker.take(intake.unread())) {
                    intake.more();
                }
                awaitProceed();
                taker.end();
                ended = true;
                stream.readTimeoutMillis(0);
            }
        } finally {
            if (!ended) {
                taker.abandoned();
            }
        }
    }

    private synchronized void endTakers() {
        readerEnded = true;
        for (Incoming taker : takers) {
            taker.abandoned();
        }
        takers.clear();
    }

    @Override
    public synchronized void receive(Incoming taker) {
        if (readerEnded) {
            taker.abandoned();
        } else {
            takers.add(taker);
        }
    }

    @Override
    public void proceed() {
        done.release();
    }

    /**
     * On the reader's thread: waits for {@link #proceed}.
     *
     * @throws IOException when the link is closed meanwhile
     */
    private void awaitProceed() throws IOException {
        try {
            done.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the reader of the link with " + peer() + " was interrupted");
        }
        if (closed) {
            throw new IOException("the link was closed");
        }
    }

    /** Writes what the loop leaves to it until the link is closed. */
    void write() {
        boolean ended = false;
        try {
            ended = output.write();
        } catch (IOException e) {
            cannotWrite(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!ended) {
                close();
            }
        }
    }

    /** Ends both threads. Any thread. */
    void close() {
        if (!closed) {
            closed = true;
            stream.close();
            permits.release(ARRIVED_KILOBYTES_MAX);
            done.release();
            output.close();
            takers.add(new Discarding());
        }
    }

    /** Wakes a reader that waits for a taker. */
    private static final class Discarding implements Incoming {
        @Override
        public boolean take(ByteBuffer arrived) {
            // It is there only once the link is closed, and then nothing is read.
            return true;
        }

        @Override
        public void end() {
            // Nothing was taken.
        }

        @Override
        public void abandoned() {
            // No thread waits for it.
        }
    }
}
