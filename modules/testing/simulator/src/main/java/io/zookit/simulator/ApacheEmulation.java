package io.zookit.simulator;

import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes one server process resemble Apache ZooKeeper to its peers. The process runs Zookit's code, but its links
 * negotiate no extension, so as a leader it logs no session moves and grants no leases, and as an observer master it
 * does not identify its observers. {@code ApacheOrderChecker} verifies the messages on those links.
 *
 * <p>As the leader, it may revalidate a session before its earlier writes are committed. As a follower, it
 * {@linkplain ApacheSynchronization keeps its log}. Its votes still carry Zookit's comments.
 */
final class ApacheEmulation {

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;

    /** By learner, for each revalidation that the pipeline has not completed, whether its response was already sent. */
    private final Map<Long, Deque<Boolean>> respondedEarly = new HashMap<>();

    ApacheEmulation(World world, SimulatedServer server, ServerProcess process) {
        this.world = world;
        this.server = server;
        this.process = process;
    }

    /** Returns whether this process emulates Apache ZooKeeper. */
    boolean isOn() {
        return world.deployment.isApache(server.id());
    }

    /** Returns the message to transmit. If either end is an Apache member, a learner offers no extension. */
    QuorumMessage outgoing(QuorumMessage message, long peer) {
        if (!isOn() && !world.deployment.isApache(peer)) {
            return message;
        } else if (message instanceof QuorumMessage.FollowerInfo hello) {
            return new QuorumMessage.FollowerInfo(hello.acceptedEpoch(), withoutExtensions(hello.info()));
        } else if (message instanceof QuorumMessage.ObserverInfo hello) {
            return new QuorumMessage.ObserverInfo(hello.acceptedEpoch(), withoutExtensions(hello.info()));
        }
        return message;
    }

    private static LearnerInfo withoutExtensions(LearnerInfo info) {
        return new LearnerInfo(info.serverId(), LearnerInfo.PROTOCOL_VERSION, info.configVersion());
    }

    /**
     * Handles a revalidation request. An Apache leader responds immediately, so writes of the session's previous
     * connection can reach the learner after the session has resumed there. The response is left to the pipeline if the
     * session is not in its state, or if an earlier response is, because responses keep the order of the requests.
     */
    void revalidationRequested(long learner, long sessionId) {
        if (!isOn() || !world.deployment.earlyRevalidation()) {
            return;
        }
        Deque<Boolean> earlier = respondedEarly.computeIfAbsent(learner, link -> new ArrayDeque<>());
        boolean early = !earlier.contains(false) && server.sessions().contains(sessionId);
        earlier.addLast(early);
        if (early) {
            world.trace(server.id(), "revalidates early", sessionId, 0);
            process.consensus().revalidateEarly(learner, sessionId);
        }
    }

    /** Returns whether the pipeline's next revalidation response to a learner is dropped, because one was already sent. */
    boolean dropsResponse(long learner) {
        Deque<Boolean> pending = respondedEarly.get(learner);
        return pending != null && Boolean.TRUE.equals(pending.pollFirst());
    }
}
