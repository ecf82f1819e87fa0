package io.zookit.simulator;

import io.zookit.model.Check;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumCodec;
import io.zookit.wire.QuorumMessage;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Passes messages between simulated servers through the wire encoding and back, as a real connection would. */
final class Messages {
    private static final int BYTES_MAX = 1 << 20;

    private Messages() {}

    static ElectionNotification copy(ElectionNotification vote) {
        JuteWriter writer = new JuteWriter(128);
        vote.write(writer);
        return ElectionNotification.read(JuteReader.of(writer.toByteArray()));
    }

    static QuorumMessage copy(QuorumMessage message) {
        JuteWriter writer = new JuteWriter(128);
        QuorumCodec.write(writer, message);
        byte[] bytes = writer.toByteArray();
        ByteBuffer tooFew = ByteBuffer.wrap(bytes, 0, bytes.length - 1);
        Check.state(QuorumCodec.decode(tooFew, BYTES_MAX) == null, "a packet without its last byte was read");
        QuorumMessage copy = QuorumCodec.decode(ByteBuffer.wrap(bytes), BYTES_MAX);
        Check.state(copy != null, "a packet that was written could not be read: " + message);
        return Objects.requireNonNull(copy);
    }

    /** Returns the zxid or epoch of a message, for traces. */
    static long zxidOf(QuorumMessage message) {
        return switch (message) {
            case QuorumMessage.Proposal proposal -> proposal.zxid();
            case QuorumMessage.Ack ack -> ack.zxid();
            case QuorumMessage.Commit commit -> commit.zxid();
            case QuorumMessage.NewLeader newLeader -> newLeader.epoch();
            case QuorumMessage.AckEpoch ack -> ack.lastZxid();
            case QuorumMessage.Trunc trunc -> trunc.zxid();
            default -> 0;
        };
    }
}
