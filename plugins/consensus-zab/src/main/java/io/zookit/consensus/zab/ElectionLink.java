package io.zookit.consensus.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An established election connection with a reader thread and a writer thread. At most one vote waits to be sent,
 * because only the latest matters.
 */
final class ElectionLink {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLink.class);

    /** The maximum number of votes that were read but not yet handled. The reader blocks at this limit. */
    private static final int ARRIVED_MAX = 100;

    private final long serverId;
    private final PeerStream stream;
    /** The vote to send next. An empty value wakes the writer so that it can exit. */
    private final ArrayBlockingQueue<Optional<ElectionNotification>> newest = new ArrayBlockingQueue<>(1);

    private final Semaphore permits = new Semaphore(ARRIVED_MAX);
    private volatile boolean closed;

    ElectionLink(long serverId, PeerStream stream) {
        this.serverId = serverId;
        this.stream = stream;
    }

    long serverId() {
        return serverId;
    }

    /** Signals that a received vote has been handled. */
    void handled() {
        permits.release();
    }

    /** Queues a vote, replacing any unsent one. Called only on the event loop. */
    void send(ElectionNotification vote) {
        newest.clear();
        newest.offer(Optional.of(vote));
    }

    /**
     * Reads votes until the connection ends, and then closes the link.
     *
     * @param arrived receives each vote; {@link #handled} must be called once for each
     */
    void read(Consumer<ElectionNotification> arrived) {
        PeerInputBuffer intake = stream.intake();
        try {
            while (!closed) {
                int length = intake.need(Integer.BYTES).getInt();
                if (length < 1 || length > ElectionNotification.FRAME_BYTES_MAX) {
                    throw new WireFormatException(
                            "invalid frame length of " + length + " bytes on an election connection");
                }
                ByteBuffer frame = intake.need(length);
                ByteBuffer payload = frame.slice(frame.position(), length);
                frame.position(frame.position() + length);
                offer(payload, arrived);
            }
        } catch (WireFormatException e) {
            LOG.warn("Closing the election connection to server {}: {}", serverId, e.getMessage());
        } catch (IOException e) {
            LOG.debug("Election connection to server {} ended: {}", serverId, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    /**
     * Decodes and delivers a vote. A malformed one is ignored, since the peer may use a format that is unknown here.
     */
    private void offer(ByteBuffer payload, Consumer<ElectionNotification> arrived) throws InterruptedException {
        ElectionNotification vote;
        try {
            vote = ElectionNotification.read(new JuteReader(payload));
        } catch (WireFormatException e) {
            LOG.debug("Received an invalid vote from server {}: {}", serverId, e.getMessage());
            return;
        }
        permits.acquire();
        arrived.accept(vote);
    }

    /** Writes votes until the link is closed. */
    void write() {
        try {
            while (!closed) {
                Optional<ElectionNotification> vote = newest.take();
                if (!closed && vote.isPresent()) {
                    write(vote.get());
                }
            }
        } catch (IOException e) {
            LOG.debug("Cannot write to the election connection to server {}: {}", serverId, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    /** Writes one vote on the calling thread. */
    void write(ElectionNotification vote) throws IOException {
        JuteWriter writer = new JuteWriter(512);
        int frame = writer.beginFrame();
        vote.write(writer);
        writer.endFrame(frame);
        stream.output().write(writer.toByteArray());
    }

    /** Closes the link, which ends both threads. Thread-safe. */
    void close() {
        if (!closed) {
            closed = true;
            stream.close();
            permits.release(ARRIVED_MAX);
            newest.offer(Optional.empty());
        }
    }
}
