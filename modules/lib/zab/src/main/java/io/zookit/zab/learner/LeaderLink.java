package io.zookit.zab.learner;

import io.zookit.wire.JoinFailure;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.QuorumMessage.TouchedSession;
import io.zookit.wire.Wait;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.role.Transitions;
import io.zookit.zab.storage.LocalLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** A learner's connection to its leader, with a limited number of connection attempts and a read timeout. */
public final class LeaderLink {
    private static final int CONNECT_TRIES_MAX = 5;
    private static final int CONNECT_PAUSE_MILLIS = 100;

    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalLog log;
    private final Transitions transitions;
    private final long leader;
    private final long upstream;
    private final LongSupplier linkIds;

    /** The timeouts of the sessions that were active since the last response to a ping. */
    private final Map<Long, Integer> touched = new LinkedHashMap<>();

    private String closeReason = "this server does not follow any more";
    private boolean supervised;
    private int channel;
    private long link;
    private boolean up;
    private int tries;
    private long retryMillis = Long.MAX_VALUE;
    private long deadlineMillis;

    /** @param upstream the server to connect to: the leader, or a follower that serves observers */
    public LeaderLink(
            NodeClock clock,
            ZabEffects effects,
            LocalLog log,
            Transitions transitions,
            long leader,
            long upstream,
            LongSupplier linkIds) {
        this.clock = clock;
        this.effects = effects;
        this.log = log;
        this.transitions = transitions;
        this.upstream = upstream;
        this.linkIds = linkIds;
        this.leader = leader;
        this.deadlineMillis = clock.nowMillis() + clock.initMillis();
    }

    /** Connects after a delay, which does not count against the timeout. */
    void dialAfter(int delayMillis) {
        if (delayMillis == 0) {
            dial();
        } else {
            retryMillis = clock.nowMillis() + delayMillis;
            deadlineMillis += delayMillis;
        }
    }

    void dial() {
        tries++;
        retryMillis = Long.MAX_VALUE;
        link = linkIds.getAsLong();
        if (upstream == leader) {
            effects.connectLeader(link, leader);
        } else {
            effects.connectObserverMaster(link, upstream);
        }
    }

    /** Returns whether a link id is that of the current connection attempt. */
    boolean is(long name) {
        return name == link && retryMillis == Long.MAX_VALUE;
    }

    boolean isUp() {
        return up;
    }

    long link() {
        return link;
    }

    void up() {
        up = true;
    }

    /** Handles a failed connection. Retries a few times, because the leader's port may open shortly after the election. */
    void down() {
        if (up || tries == CONNECT_TRIES_MAX) {
            String peer = (upstream == leader ? "the leader" : "the observer master") + ", server " + upstream;
            transitions.leaderLinkFailed(
                    up ? JoinFailure.CONNECTION_CLOSED : JoinFailure.LEADER_UNREACHABLE,
                    up ? "the connection to " + peer + Wait.CLOSED : peer + Wait.UNREACHABLE);
        } else {
            retryMillis = clock.nowMillis() + CONNECT_PAUSE_MILLIS;
        }
    }

    boolean isToBeDialed() {
        return clock.nowMillis() >= retryMillis;
    }

    void send(QuorumMessage message) {
        effects.send(link, message);
    }

    long upstream() {
        return upstream;
    }

    long leader() {
        return leader;
    }

    /** Returns whether both sides support heartbeats, member reports and leader transfer. */
    boolean isSupervised() {
        return supervised;
    }

    void supervised(boolean negotiated) {
        supervised = negotiated;
    }

    /** Sends a request for the leader's replica, from an observer's link or from {@link ZabEffects#LOCAL}. */
    void sendRequest(long from, QuorumMessage request) {
        if (supervised && from != channel) {
            channel = (int) from;
            send(new QuorumMessage.RelayChannel(channel));
        }
        send(request);
    }

    void touched(long sessionId, int timeoutMillis) {
        touched.put(sessionId, timeoutMillis);
    }

    /** Responds to a ping with all sessions that were active since the previous response. */
    void respondToPing(long zxid) {
        List<TouchedSession> sessions = new ArrayList<>(touched.size());
        touched.forEach((id, timeoutMillis) -> sessions.add(new TouchedSession(id, timeoutMillis)));
        touched.clear();
        send(new QuorumMessage.Pong(zxid, sessions));
    }

    /** Disconnects from the leader and starts a new election, for example after a protocol violation. */
    void abandon(String reason) {
        closeReason = reason;
        transitions.startElection(reason);
    }

    /** Disconnects from the leader and votes for its successor. */
    void abandonFor(long successor, String reason) {
        closeReason = reason;
        transitions.startElectionFor(successor, reason);
    }

    void close() {
        if (tries > 0) {
            effects.closeLink(link, closeReason);
        }
    }

    /** Restarts the read timeout, which is longer until this server is synchronized. */
    void restartReadTimeout(boolean synced) {
        deadlineMillis = clock.nowMillis() + (synced ? clock.syncMillis() : clock.initMillis());
    }

    boolean isOverdue() {
        return clock.nowMillis() >= silenceEndMillis();
    }

    long nextDeadlineMillis() {
        return Math.min(retryMillis, silenceEndMillis());
    }

    /**
     * Returns the read deadline. There is none while the log is being truncated or replaced, because the leader's
     * messages are held back. During a snapshot transfer the driver monitors the link.
     */
    private long silenceEndMillis() {
        return log.isBusy() ? Long.MAX_VALUE : deadlineMillis;
    }
}
