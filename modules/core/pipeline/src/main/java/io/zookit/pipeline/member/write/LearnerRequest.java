package io.zookit.pipeline.member.write;

import io.zookit.model.ErrorCode;
import io.zookit.pipeline.member.state.SessionMove;
import io.zookit.spi.consensus.ForwardedRequest;

/** A request of a learner that waits for its turn at the leader. Each {@code learner} identifies the link on which it arrived. */
sealed interface LearnerRequest {
    /** A write of a client. Its body is decoded when its turn has come, because the decoded form takes more memory. */
    record Write(long learner, ForwardedRequest request) implements LearnerRequest {}

    /** A write that was dropped, because the queue had no memory for it. */
    record Dropped(long learner, long sessionId, int cxid) implements LearnerRequest {}

    record Sync(long learner) implements LearnerRequest {}

    record CreateSession(long learner, long sessionId, int cxid, int timeoutMillis) implements LearnerRequest {}

    record Move(long learner, SessionMove move) implements LearnerRequest {}

    /** ZooKeeper's REVALIDATE exchange, which precedes or replaces a move. */
    record Revalidation(long learner, long sessionId, int timeoutMillis) implements LearnerRequest {}

    /** A request of the learner itself whose body cannot be decoded. */
    record Malformed(long sessionId, int cxid, ErrorCode error) implements LearnerRequest {}
}
