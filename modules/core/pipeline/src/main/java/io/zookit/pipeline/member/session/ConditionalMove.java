package io.zookit.pipeline.member.session;

import io.zookit.model.Txn;
import io.zookit.pipeline.connection.ConnectionProtocol;
import io.zookit.pipeline.member.state.MoveRecords;
import io.zookit.pipeline.session.PendingConnects;
import io.zookit.wire.ConnectRequest;

/**
 * The protocol of a connection that resumes its session only if the session has had no newer connection since a zxid, its <em>cursor</em>.
 * Called on the state thread.
 */
public interface ConditionalMove extends ConnectionProtocol {
    long cursor();

    /** Returns the number of this attempt, which is higher than those of the earlier attempts from the same cursor. */
    int attempt();

    /** Returns whether this member can continue the connection. Otherwise refuses the move. The session's password is valid. */
    boolean admit(ConnectRequest request, PendingConnects.Connect connect);

    /** Refuses the move, which the leader has rejected with one of the {@link MoveRecords}. */
    void rejected(long sessionId, Txn rejection);
}
