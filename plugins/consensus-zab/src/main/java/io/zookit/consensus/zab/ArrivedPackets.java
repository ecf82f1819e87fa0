package io.zookit.consensus.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Packets that have come over a link together, and go to the loop as one event. */
final class ArrivedPackets {
    /** So many that what is done for each event does not count, and so few that a round has an end. */
    private static final int PACKETS_MAX = 32;

    private final int kilobytesMax;
    private final List<QuorumMessage> messages = new ArrayList<>();
    private int kilobytes;

    /**
     * @param kilobytesMax with more data than this it counts as much
     */
    ArrivedPackets(int kilobytesMax) {
        this.kilobytesMax = kilobytesMax;
    }

    /**
     * Takes what has arrived as a whole, up to a snapshot, which is no packet.
     *
     * @throws io.zookit.wire.WireFormatException when something is no packet; those before it are here
     */
    void take(ByteBuffer bytes, int dataBytesMax) {
        @Nullable QuorumMessage next;
        while (!isFull() && !endWithSnapshot() && (next = QuorumCodec.read(bytes, dataBytesMax)) != null) {
            add(next);
        }
    }

    private void add(QuorumMessage next) {
        int last = messages.size() - 1;
        if (last >= 0 && covers(next, messages.get(last))) {
            messages.set(last, next);
        } else {
            messages.add(next);
            // At least one, so that small ones are bounded too.
            kilobytes = Math.min(kilobytes + 1 + LinkOutput.bytes(next) / 1024, kilobytesMax);
        }
    }

    /** The protocol has an ACK and a COMMIT for each transaction. The core takes both as watermarks, so of a run it needs only the last one. */
    private static boolean covers(QuorumMessage next, QuorumMessage before) {
        if (next instanceof QuorumMessage.Ack ack && before instanceof QuorumMessage.Ack earlier) {
            return isNextTransaction(ack.zxid(), earlier.zxid());
        }
        return next instanceof QuorumMessage.Commit commit
                && before instanceof QuorumMessage.Commit earlier
                && isNextTransaction(commit.zxid(), earlier.zxid());
    }

    /** Counter 0 is no transaction: its ACK answers NEWLEADER. */
    private static boolean isNextTransaction(long zxid, long before) {
        return zxid == before + 1 && Zxid.counter(before) != 0 && Zxid.counter(zxid) != 0;
    }

    List<QuorumMessage> messages() {
        return messages;
    }

    /** What they count among all that was read and not handled. */
    int kilobytes() {
        return kilobytes;
    }

    /** Whether there may be more that has arrived. */
    boolean isFull() {
        return messages.size() >= PACKETS_MAX || kilobytes >= PACKETS_MAX;
    }

    /** Whether the bytes of a snapshot follow. */
    boolean endWithSnapshot() {
        return !messages.isEmpty() && messages.get(messages.size() - 1) instanceof QuorumMessage.Snap;
    }
}
