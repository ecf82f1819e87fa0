package io.zookit.simulator.check;

import io.zookit.wire.PeerState;

/**
 * Checks invariant L6: a server that stops leading, following or observing releases its peer connections and pending
 * requests. Unless a new leader is found soon, the server also disconnects its clients and removes their watches.
 */
final class ResourceChecker implements Checker {
    /**
     * The maximum number of links for each server. It allows for links to servers that restarted before their old links
     * were detected as dead.
     */
    private static final int LINKS_PER_SERVER_MAX = 12;

    /** The time that clients wait for the next leader, plus slack for the server's timer. */
    private static final long CLIENTS_WAIT_MILLIS = 1_000 + 50;

    /** The interval at which a longer wait is reconsidered, plus the same slack. */
    private static final long RECHECK_MILLIS = 200 + 50;

    /** The wait while no member serves: half of the longest session timeout of any simulated client. */
    private static final long SHARED_WAIT_MILLIS = 3_000 + RECHECK_MILLIS;

    private final int servers;

    ResourceChecker(int servers) {
        this.servers = servers;
    }

    @Override
    public void holds(ServerView server, HeldResources holdings) {
        switch (holdings.role()) {
            case LOOKING -> {
                require(holdings.leaderLinks() == 0, server, holdings);
                require(holdings.waiting() == 0, server, holdings);
                boolean clientsMayWait = holdings.roleMillis()
                        <= (holdings.unsharedMillis() <= RECHECK_MILLIS ? SHARED_WAIT_MILLIS : CLIENTS_WAIT_MILLIS);
                require(clientsMayWait || holdings.sessions() == 0, server, holdings);
                // Local sessions, and their watches, stay longer.
                require(clientsMayWait || holdings.watches() == 0 || server.hasLocalSessions(), server, holdings);
            }
            case FOLLOWING, OBSERVING -> {
                boolean mayServe = holdings.role() == PeerState.FOLLOWING && server.servesObservers();
                require(holdings.leaderLinks() <= 1 && (mayServe || holdings.learnerLinks() == 0), server, holdings);
            }
            case LEADING -> require(holdings.leaderLinks() == 0, server, holdings);
        }
        require(holdings.learnerLinks() <= LINKS_PER_SERVER_MAX * servers, server, holdings);
        require(holdings.electionLinks() < servers, server, holdings);
    }

    private static void require(boolean right, ServerView server, HeldResources holdings) {
        if (!right) {
            throw server.breaks("L6", "still holds what no role of it needs: " + holdings);
        }
    }
}
