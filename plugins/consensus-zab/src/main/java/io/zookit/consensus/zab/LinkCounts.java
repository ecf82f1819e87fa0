package io.zookit.consensus.zab;

import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.wire.QuorumMessage;

/** The traffic counters of one quorum link, for monitoring. Not thread-safe; used only by the event loop. */
final class LinkCounts {
    private static final long NONE = -1;

    private final long sinceMillis;
    private long received;
    private long sent;
    private long requests;
    private long lastZxid = NONE;

    /**
     * Creates the counters.
     *
     * @param sinceMillis when the link was established, in milliseconds since the Unix epoch
     */
    LinkCounts(long sinceMillis) {
        this.sinceMillis = sinceMillis;
    }

    void countReceived(QuorumMessage message) {
        received++;
        requests += message instanceof QuorumMessage.Request ? 1 : 0;
    }

    void countSent(QuorumMessage message) {
        sent++;
        if (message instanceof QuorumMessage.WithTxn transaction) {
            lastZxid = transaction.zxid();
        }
    }

    /** Resets the counters. */
    void reset() {
        received = 0;
        sent = 0;
        requests = 0;
        lastZxid = NONE;
    }

    /**
     * Returns the statistics of the observer on this link.
     *
     * @param queued the number of messages waiting to be sent
     * @param queuedBytes their approximate size
     */
    ObserverFacts facts(String address, long serverId, int queued, long queuedBytes) {
        return new ObserverFacts(
                address, serverId, sinceMillis, queued, queuedBytes, received, sent, requests, lastZxid);
    }
}
