package io.zookit.zab;

import io.zookit.wire.QuorumMessage;
import io.zookit.wire.QuorumMessage.TouchedSession;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports session activity from a learner to the leader. */
final class LearnerService {
    private final LeaderLink leader;
    private final Map<Long, Integer> touched = new LinkedHashMap<>();

    LearnerService(LeaderLink leader) {
        this.leader = leader;
    }

    void touched(long sessionId, int timeoutMillis) {
        touched.put(sessionId, timeoutMillis);
    }

    /** Responds to a ping with all sessions that were active since the previous response. */
    void respondToPing(long zxid) {
        List<TouchedSession> sessions = new ArrayList<>(touched.size());
        touched.forEach((id, timeoutMillis) -> sessions.add(new TouchedSession(id, timeoutMillis)));
        touched.clear();
        leader.send(new QuorumMessage.Pong(zxid, sessions));
    }
}
