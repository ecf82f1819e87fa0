package io.zookit.pipeline.member.forward;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.stage.reply.ResponseSequencer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks orphaned writes: those that a learner forwarded for a connection that has since closed. The leader still
 * executes them. When the learner receives the resulting transaction, it releases the memory reserved for the request
 * and audits the write as usual.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class OrphanedWrites {
    private static final int SESSIONS_MAX = 10_000;

    private final ResponseSequencer responses;
    private final SequencedMap<Long, ArrayDeque<InFlight.Write>> bySession = new LinkedHashMap<>();

    OrphanedWrites(ResponseSequencer responses) {
        this.responses = responses;
    }

    /** Takes over the forwarded writes of a closed connection, including any that were forwarded after the close. */
    void add(ClientConnection connection) {
        if (connection.waitingCount() == 0 || connection.forwardedWrites().isEmpty()) {
            return;
        }
        bySession
                .computeIfAbsent(connection.sessionId(), _ -> new ArrayDeque<>())
                .addAll(connection.forwardedWrites());
        if (bySession.size() > SESSIONS_MAX) {
            forget(bySession.pollFirstEntry().getValue());
        }
    }

    /** Removes and returns the orphaned write that produced a transaction, or {@code null} if there is none. */
    InFlight.@Nullable Write match(TxnHeader header, Txn txn) {
        ArrayDeque<InFlight.Write> left = bySession.get(header.sessionId());
        if (left == null || !ForwardedCxids.matches(left.element(), header, txn)) {
            return null;
        }
        InFlight.Write oldest = left.remove();
        if (left.isEmpty()) {
            bySession.remove(header.sessionId());
        }
        return oldest;
    }

    /** Returns whether a closed connection of a session still has writes at the leader. */
    boolean has(long sessionId) {
        return bySession.containsKey(sessionId);
    }

    boolean isEmpty() {
        return bySession.isEmpty();
    }

    /** Discards all orphaned writes, because the leader will never send back their transactions. */
    void end() {
        bySession.values().forEach(this::forget);
        bySession.clear();
    }

    /** Discards the orphaned writes of one session, which will never be executed, and releases their resources. */
    void forget(long sessionId) {
        ArrayDeque<InFlight.Write> left = bySession.remove(sessionId);
        if (left != null) {
            forget(left);
        }
    }

    private void forget(ArrayDeque<InFlight.Write> left) {
        for (InFlight.Write write : left) {
            ClientConnection connection = write.connection();
            // A write without a connection was abandoned earlier, and its resources are already released.
            if (connection != null) {
                responses.abandon(connection);
            }
        }
    }
}
