package io.zookit.simulator.check;

import io.zookit.wire.PeerState;

/**
 * The resources that a server holds.
 *
 * @param role the state of its ZAB core
 * @param roleMillis how long its pipeline has had that role, at most the time since its last pause
 * @param unsharedMillis the time since it last assumed that all members share its outage
 * @param leaderLinks the number of links to a leader
 * @param learnerLinks the number of links from learners
 * @param electionLinks the number of election links
 * @param sessions the number of connected client sessions
 * @param waiting the number of clients waiting for a session or a sync
 * @param watches the number of client watches
 * @param unreadBytes the response bytes that clients have not read
 */
public record HeldResources(
        PeerState role,
        long roleMillis,
        long unsharedMillis,
        int leaderLinks,
        int learnerLinks,
        int electionLinks,
        int sessions,
        int waiting,
        long watches,
        long unreadBytes) {}
