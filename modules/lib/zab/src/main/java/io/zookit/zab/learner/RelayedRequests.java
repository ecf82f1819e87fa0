package io.zookit.zab.learner;

import io.zookit.model.OpCode;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.ZabEffects;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Routes the leader's responses on a follower that serves observers. For each outstanding request, this class records
 * whether the follower itself or one of its observers is waiting. Responses are matched by order: the leader completes
 * syncs and channel requests in request order, and session revalidations in request order for each session.
 */
final class RelayedRequests {

    private final ArrayDeque<Long> syncs = new ArrayDeque<>();
    private final ArrayDeque<Long> channelRequests = new ArrayDeque<>();
    private final Map<Long, ArrayDeque<Long>> revalidations = new HashMap<>();

    /** Records a message that is sent to the leader. */
    void sent(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.Request request && request.opCode() == OpCode.SYNC.code()) {
            syncs.add(link);
        } else if (message instanceof QuorumMessage.ChannelRequest) {
            channelRequests.add(link);
        } else if (message instanceof QuorumMessage.Revalidate revalidate) {
            revalidations
                    .computeIfAbsent(revalidate.sessionId(), id -> new ArrayDeque<>())
                    .add(link);
        }
    }

    /** Returns the link that is waiting for a message of the leader, or {@link ZabEffects#LOCAL} if no observer is. */
    long recipientOf(QuorumMessage message) {
        Long link = null;
        if (message instanceof QuorumMessage.Sync) {
            link = syncs.poll();
        } else if (message instanceof QuorumMessage.ChannelResponse) {
            link = channelRequests.poll();
        } else if (message instanceof QuorumMessage.Revalidated response) {
            ArrayDeque<Long> waiting = revalidations.get(response.sessionId());
            link = waiting == null ? null : waiting.poll();
            if (waiting != null && waiting.isEmpty()) {
                revalidations.remove(response.sessionId());
            }
        }
        return link == null ? ZabEffects.LOCAL : link;
    }
}
