package io.zookit.zab.election;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks which servers have an election connection to this server, and whether each connection is alive. A connection
 * broken by a network failure can appear open for minutes, even after the network has recovered. Only a received
 * message proves that a connection works.
 */
final class ElectionLinkMonitor {
    /** The silence after which a server is probed. After twice this time its link is considered dead. */
    static final int QUIET_MILLIS = 1000;

    private static final class Link {
        private long receivedMillis;
        private long sentMillis;
    }

    private final Map<Long, Link> links = new HashMap<>();
    private long listeningSinceMillis;

    /** Starts measuring silence. Earlier silence is ignored, because no messages were expected. */
    void listen(long nowMillis) {
        listeningSinceMillis = nowMillis;
    }

    boolean isLinked(long serverId) {
        return links.containsKey(serverId);
    }

    void up(long serverId, long nowMillis) {
        Link link = new Link();
        link.receivedMillis = nowMillis;
        links.put(serverId, link);
    }

    void down(long serverId) {
        links.remove(serverId);
    }

    void recordReceived(long serverId, long nowMillis) {
        Link link = links.get(serverId);
        if (link != null) {
            link.receivedMillis = nowMillis;
        }
    }

    void recordSent(long serverId, long nowMillis) {
        Link link = links.get(serverId);
        if (link != null) {
            link.sentMillis = nowMillis;
        }
    }

    /** Returns whether a new link is needed because there is none or it has been silent for too long. */
    boolean needsLink(long serverId, long nowMillis) {
        Link link = links.get(serverId);
        return link == null || silence(link, nowMillis) >= 2 * QUIET_MILLIS;
    }

    /**
     * Returns whether a probe is due. No probe is sent shortly after a vote, because the probe would replace a vote
     * that is still in the send queue.
     */
    boolean needsProbe(long serverId, long nowMillis) {
        Link link = links.get(serverId);
        return link != null
                && silence(link, nowMillis) >= QUIET_MILLIS
                && nowMillis - link.sentMillis >= QUIET_MILLIS / 2;
    }

    private long silence(Link link, long nowMillis) {
        return nowMillis - Math.max(link.receivedMillis, listeningSinceMillis);
    }
}
