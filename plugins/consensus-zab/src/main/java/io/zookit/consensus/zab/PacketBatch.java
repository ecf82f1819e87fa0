package io.zookit.consensus.zab;

import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of packets that arrived together on a connection from another server and are passed to the event loop as one
 * event.
 */
final class PacketBatch {
    /** The batch size: large enough to amortize the cost of an event, and small enough to keep a cycle short. */
    private static final int PACKETS_MAX = 32;

    /** A batch of large packets is full at this size. */
    private static final int FULL_KILOBYTES = 32;

    private final int kilobytesMax;
    private final List<QuorumMessage> messages = new ArrayList<>();
    private int kilobytes;

    /**
     * Creates an empty batch.
     *
     * @param kilobytesMax the upper limit for {@link #kilobytes}, even if the batch is larger
     */
    PacketBatch(int kilobytesMax) {
        this.kilobytesMax = kilobytesMax;
    }

    /**
     * Decodes complete packets until the batch is full or ends with SNAP, which is followed by a raw stream.
     *
     * @throws io.zookit.wire.WireFormatException if a packet is malformed; the earlier packets remain in the batch
     */
    void take(ByteBuffer bytes, int dataBytesMax) {
        @Nullable QuorumMessage next;
        while (!isFull() && !endWithSnapshot() && (next = QuorumCodec.decode(bytes, dataBytesMax)) != null) {
            add(next);
        }
    }

    private void add(QuorumMessage next) {
        messages.add(next);
        // Charge at least one kilobyte per packet, so that the number of small packets is limited too.
        kilobytes = Math.min(kilobytes + 1 + LinkOutput.bytes(next) / 1024, kilobytesMax);
    }

    List<QuorumMessage> messages() {
        return messages;
    }

    /** Returns the size that this batch is charged against the link's limit on unprocessed input. */
    int kilobytes() {
        return kilobytes;
    }

    /** Returns whether the batch is full, in which case more packets may already be buffered. */
    boolean isFull() {
        return messages.size() >= PACKETS_MAX || kilobytes >= FULL_KILOBYTES;
    }

    /** Returns whether a snapshot stream follows this batch. */
    boolean endWithSnapshot() {
        return !messages.isEmpty() && messages.getLast() instanceof QuorumMessage.Snap;
    }
}
