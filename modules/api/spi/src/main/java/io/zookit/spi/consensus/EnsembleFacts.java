package io.zookit.spi.consensus;

import java.util.Map;

/**
 * The status of an ensemble as one of its servers sees it, for monitoring.
 *
 * @param voters the number of voting members
 * @param leader the server id of the leader, or -1 if there is none
 * @param learners the number of learners connected to this server, whether synchronized or not; this and the following
 *     values are 0 unless this server is the leader or serves observers
 * @param syncedFollowers the number of synchronized learners that are not observers
 * @param syncedNonVotingFollowers the number of synchronized followers without a vote
 * @param syncedObservers the number of synchronized observers
 * @param pendingSyncs the number of client sync requests that await a response
 * @param upstream the server from which this one receives transactions: the leader, or for an observer possibly a follower
 * @param verifiesMembers whether this server admits only learners that prove their membership
 * @param outsiders by server id, the learners of this server that wait without data, with the code of an {@code AdmissionRefusal}, and those
 *     that have joined without being members, with an empty string
 */
public record EnsembleFacts(
        int voters,
        long leader,
        int learners,
        int syncedFollowers,
        int syncedNonVotingFollowers,
        int syncedObservers,
        int pendingSyncs,
        long upstream,
        boolean verifiesMembers,
        Map<Long, String> outsiders) {}
