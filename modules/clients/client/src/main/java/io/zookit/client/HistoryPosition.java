package io.zookit.client;

import io.zookit.wire.Xid;

/**
 * Tracks the highest zxid that the client has seen, and the zxid up to which it has received all watch events.
 *
 * <p>After a reconnect, the client restores its watches with {@code setWatches} requests, and the server sends the
 * events that each request's watches have missed. Until the last of these requests completes, some events may still be
 * missing, so the zxid up to which all events have arrived does not advance. If the connection is lost in the meantime,
 * the client sends that unchanged zxid to the next server, and a watcher may receive a duplicate event.
 */
final class HistoryPosition {
    /** The highest zxid received. */
    private long seen;
    /**
     * All events up to this zxid have arrived. A response advances this field to the response's zxid. An event advances
     * it only to the event's zxid minus one, because more events of the same transaction may follow.
     */
    private long settled;
    /** The value that {@code settled} takes once all watches are restored. */
    private long reached;
    /** The number of outstanding {@code setWatches} requests. */
    private int unsettled;

    /** Returns the highest zxid received. The client must not use a server whose last zxid is lower. */
    long seen() {
        return seen;
    }

    /** Returns the zxid up to which all events have arrived. */
    long settled() {
        return settled;
    }

    /** Records how many {@code setWatches} requests were sent on a new connection. */
    void begin(int requests) {
        reached = settled;
        unsettled = requests;
    }

    /** Records the header of a response or event. */
    void answered(int xid, long zxid) {
        seen = Math.max(seen, zxid);
        reached = Math.max(reached, xid == Xid.NOTIFICATION ? zxid - 1 : zxid);
        if (xid == Xid.SET_WATCHES) {
            unsettled--;
        }
        if (unsettled <= 0) {
            settled = reached;
        }
    }
}
