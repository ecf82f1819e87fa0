package io.zookit.pipeline.ensemble;

import io.zookit.model.TxnHeader;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.InFlight;
import io.zookit.pipeline.request.AnswerStep;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes that a learner had its leader decide, and whose clients have gone since. The leader carries them out all the same. When their transaction
 * comes back, what they hold of the bytes in flight is given back, and the audit log tells of them as of any other. Runs on the owner of the
 * state.
 */
final class LeftWrites {
    private static final int SESSIONS_MAX = 10_000;

    private final AnswerStep answers;
    private final Map<Long, ArrayDeque<InFlight>> bySession = new LinkedHashMap<>();

    LeftWrites(AnswerStep answers) {
        this.answers = answers;
    }

    /** A connection is gone, or what it asked for before that has gone to the leader after it. */
    void leaves(ClientConnection connection) {
        if (connection.waitingCount() == 0 || connection.away().isEmpty()) {
            return;
        }
        bySession
                .computeIfAbsent(connection.sessionId(), unused -> new ArrayDeque<>())
                .addAll(connection.away());
        if (bySession.size() > SESSIONS_MAX) {
            Iterator<ArrayDeque<InFlight>> oldest = bySession.values().iterator();
            forget(oldest.next());
            oldest.remove();
        }
    }

    /** The write that has become this transaction; {@code null} when it is none of these. */
    @Nullable
    InFlight arrived(TxnHeader header) {
        ArrayDeque<InFlight> left = bySession.get(header.sessionId());
        if (left == null || !LearnerStep.isFor(header, left.element().request())) {
            return null;
        }
        InFlight oldest = left.remove();
        if (left.isEmpty()) {
            bySession.remove(header.sessionId());
        }
        return oldest;
    }

    /** Returns whether a closed connection of a session still has writes at the leader. */
    boolean has(long sessionId) {
        return bySession.containsKey(sessionId);
    }

    /** Nothing comes back any more. */
    void end() {
        bySession.values().forEach(this::forget);
        bySession.clear();
    }

    private void forget(ArrayDeque<InFlight> left) {
        for (InFlight write : left) {
            ClientConnection connection = write.connection();
            // Without one it was let go before, and what it held is given back.
            if (connection != null) {
                answers.abandon(connection);
            }
        }
    }
}
