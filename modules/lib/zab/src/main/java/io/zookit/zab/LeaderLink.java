package io.zookit.zab;

import io.zookit.wire.QuorumMessage;

/** A learner's connection to its leader, with a limited number of connection attempts and a read timeout. */
final class LeaderLink {
    private static final int CONNECT_TRIES_MAX = 5;
    private static final int CONNECT_PAUSE_MILLIS = 100;

    private final Core core;
    private final long leader;
    private final long upstream;
    private int channel;
    private long link;
    private boolean up;
    private int tries;
    private long retryMillis = Long.MAX_VALUE;
    private long deadlineMillis;

    /** @param upstream the server to connect to: the leader, or a follower that serves observers */
    LeaderLink(Core core, long leader, long upstream) {
        this.upstream = upstream;
        this.core = core;
        this.leader = leader;
        this.deadlineMillis = core.nowMillis() + core.settings.initMillis();
    }

    /** Connects after a delay, which does not count against the timeout. */
    void dialAfter(int delayMillis) {
        if (delayMillis == 0) {
            dial();
        } else {
            retryMillis = core.nowMillis() + delayMillis;
            deadlineMillis += delayMillis;
        }
    }

    void dial() {
        tries++;
        retryMillis = Long.MAX_VALUE;
        link = core.nextLeaderLink();
        if (upstream == leader) {
            core.effects.connectLeader(link, leader);
        } else {
            core.effects.connectObserverMaster(link, upstream);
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

    /**
     * Schedules another connection attempt, if one is allowed, and returns whether it did. The leader's port may open
     * shortly after the election ends.
     */
    boolean mayDialAgain() {
        if (up || tries == CONNECT_TRIES_MAX) {
            return false;
        }
        retryMillis = core.nowMillis() + CONNECT_PAUSE_MILLIS;
        return true;
    }

    boolean isToBeDialed() {
        return core.nowMillis() >= retryMillis;
    }

    void send(QuorumMessage message) {
        core.effects.send(link, message);
    }

    long upstream() {
        return upstream;
    }

    /** Marks the following requests as those of a {@link QuorumMessage.RelayChannel}. */
    void selectChannel(int next) {
        if (next != channel) {
            channel = next;
            send(new QuorumMessage.RelayChannel(next));
        }
    }

    void close(String reason) {
        if (tries > 0) {
            core.effects.closeLink(link, reason);
        }
    }

    /** Restarts the read timeout. */
    void restartReadTimeout(long millis) {
        deadlineMillis = core.nowMillis() + millis;
    }

    boolean isOverdue() {
        return core.nowMillis() >= silenceEndMillis();
    }

    long nextDeadlineMillis() {
        return Math.min(retryMillis, silenceEndMillis());
    }

    /**
     * Returns the read deadline. There is none while the log is being truncated or replaced, because the leader's
     * messages are held back. During a snapshot transfer the driver monitors the link.
     */
    private long silenceEndMillis() {
        return core.log.isBusy() ? Long.MAX_VALUE : deadlineMillis;
    }
}
