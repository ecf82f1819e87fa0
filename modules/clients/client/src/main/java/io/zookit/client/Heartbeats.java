package io.zookit.client;

import io.zookit.model.OpCode;
import io.zookit.wire.Xid;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Sends pings and matches their responses. Each successful response extends the period in which the session cannot have
 * expired (see {@link SessionTimers}).
 *
 * <p>Pings are also used to check whether the connection is still open after a server has rejected a request as
 * {@code UNIMPLEMENTED}, because most servers then close it. This check takes two round trips, because an Apache
 * ZooKeeper server may send one more response before it closes the connection.
 */
final class Heartbeats {
    private static final int PROBE_ROUND_TRIPS = 2;

    private final OutputBuffer frames;
    private final SessionTimers timers;
    /** The send times of the outstanding pings, oldest first. All pings have the same xid. */
    private final Queue<Long> outstanding = new ArrayDeque<>();

    private int roundTripsLeft;

    Heartbeats(OutputBuffer frames, SessionTimers timers) {
        this.frames = frames;
        this.timers = timers;
    }

    /** Resets the state for a new connection. */
    void restart() {
        outstanding.clear();
        roundTripsLeft = 0;
    }

    /** Returns whether a check that the connection is still open is in progress. Requests must wait until it ends. */
    boolean isProbing() {
        return roundTripsLeft > 0;
    }

    void send(long now) {
        outstanding.add(now);
        timers.pingSent(now);
        frames.write(Xid.PING, OpCode.PING, new byte[0]);
    }

    /** Starts to check whether the server keeps the connection open. */
    void probe(long now) {
        roundTripsLeft = PROBE_ROUND_TRIPS;
        send(now);
    }

    /**
     * Handles a ping response.
     *
     * @return whether it completes a probe
     */
    boolean answered(boolean successful, long now) {
        Long sentAt = outstanding.poll();
        if (sentAt != null && successful) {
            timers.acknowledged(sentAt);
        }
        if (roundTripsLeft == 0 || !outstanding.isEmpty()) {
            return false;
        }
        roundTripsLeft--;
        if (roundTripsLeft > 0) {
            send(now);
        }
        return roundTripsLeft == 0;
    }
}
