package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants of the ensemble member and its consensus core. */
final class MemberMutants {
    private static final String REPLICATION = "replication";
    private static final String ZAB = "zab";

    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            // Sessions.
            entry(Mutant.BRANCHES_IGNORED, List.of(new Edit(ZAB, "ForkMark", "&& !leaderContinues", ""))),
            entry(
                    Mutant.BRANCHES_NOT_COMPARED,
                    List.of(new Edit(
                            ZAB, "ForkMark", "branches.agreeAt(log.lastZxid(), other)", "!other.all().isEmpty()"))),
            entry(
                    Mutant.SESSIONS_OUTRANK_DATA,
                    List.of(new Edit(ZAB, "EmptyHistoryRule", "return (enabled || isStandalone())", "return false"))),

            // Storage.
            entry(
                    Mutant.EPOCHS_BEFORE_HISTORY,
                    List.of(
                            new Edit(
                                    ZAB,
                                    "Handshake",
                                    "send(new QuorumMessage.AckEpoch(last, countsForQuorum ? current : -1));",
                                    "send(new QuorumMessage.AckEpoch(last, countsForQuorum ? current : -1));\n            storage.epochs().enter(epoch);"))),
            entry(
                    Mutant.ACCEPTED_EPOCH_NOT_SAVED,
                    List.of(new Edit(
                            REPLICATION,
                            "StoredHistory",
                            "values.saveEpochs(acceptedEpoch,",
                            "values.saveEpochs(values.acceptedEpoch(),"))),
            entry(
                    Mutant.ACCEPTED_EPOCH_FORGOTTEN_AT_RESTART,
                    List.of(new Edit(
                            REPLICATION, "StoredHistory", "    values.acceptedEpoch(),", "values.currentEpoch(),"))),
            entry(
                    Mutant.COMMIT_FLOOR_FORGOTTEN,
                    List.of(new Edit(
                            ZAB,
                            "StoredState",
                            ": Math.max(decided, Math.min(committedZxid, history.lastZxid()));",
                            ": 0;"))),
            entry(
                    Mutant.TRUNCATION_NOT_DONE,
                    List.of(
                            new Edit(
                                    REPLICATION,
                                    "StoredHistory",
                                    "storage.log().truncateAfter(nothingStays ? 0 : zxid);",
                                    ""),
                            new Edit(
                                    REPLICATION,
                                    "StoredHistory",
                                    "Check.state(last == (nothingStays ? 0 : zxid),",
                                    "Check.state(last >= 0,"))),
            entry(
                    Mutant.TRUNCATION_CUTS_ONE_TOO_MANY,
                    List.of(
                            new Edit(
                                    REPLICATION,
                                    "StoredHistory",
                                    "storage.log().truncateAfter(nothingStays ? 0 : zxid);",
                                    "storage.log().truncateAfter(nothingStays ? 0 : zxid - (zxid & 1));"),
                            new Edit(
                                    REPLICATION,
                                    "StoredHistory",
                                    "Check.state(last == (nothingStays ? 0 : zxid),",
                                    "Check.state(last >= 0,"))),
            entry(
                    Mutant.TRUNCATION_KEEPS_MEMORY,
                    List.of(new Edit(
                            REPLICATION,
                            "StorageBridge",
                            "afterReload = ZabNode::stateReloaded;\n        if (keptZxid == 0) {",
                            "if (true) {\n report(ZabNode::stateReloaded);\n } else if (keptZxid == 0) {"))),
            entry(
                    Mutant.LOGGED_OTHERWISE_THAN_PROPOSED,
                    List.of(new Edit(
                            REPLICATION,
                            "StorageBridge",
                            "replica.log(zxid, record);",
                            "byte[] timeless = record.clone();\n        java.util.Arrays.fill(timeless, 20, 28, (byte) 0);\n"
                                    + "        replica.log(zxid, timeless);"))),
            // Messages.
            entry(
                    Mutant.PURGE_NOT_NOTICED,
                    List.of(new Edit(
                            REPLICATION,
                            "StoredHistory",
                            "Zxid.follows(zxid, previous) && (Zxid.epoch(zxid) == Zxid.epoch(previous) || afterZxid() <= previous)",
                            "zxid > 0"))),
            entry(
                    Mutant.SYNC_LEAVES_OUT_A_TRANSACTION,
                    List.of(new Edit(
                            ZAB,
                            "Synchronization",
                            "long next = recent.zxid(i);",
                            "if (i == recent.indexAfter(zxid) + 1) {\n                continue;\n            }\n"
                                    + "            long next = recent.zxid(i);"))),
            entry(
                    Mutant.COMMIT_OVERTAKES_PROPOSAL,
                    List.of(
                            new Edit(REPLICATION, "LogSender", "        out.write(next);\n", ""),
                            new Edit(
                                    REPLICATION,
                                    "LogSender",
                                    "out.write(new QuorumMessage.Commit(next.zxid()));",
                                    "out.write(new QuorumMessage.Commit(next.zxid()));\n        out.write(next);"))),
            entry(
                    Mutant.UP_TO_DATE_WITH_NEW_LEADER,
                    List.of(new Edit(
                            ZAB,
                            "Synchronization",
                            "learner.send(new QuorumMessage.NewLeader(broadcast.epoch(), config));",
                            "learner.send(new QuorumMessage.NewLeader(broadcast.epoch(), config));\n"
                                    + "        learner.send(new QuorumMessage.UpToDate());"))),
            entry(
                    Mutant.BROKEN_SNAPSHOT_BELIEVED,
                    List.of(new Edit(
                            REPLICATION,
                            "SnapshotReceiver",
                            "bridge.report(ZabNode::snapshotAbandoned);",
                            "bridge.report(node -> node.snapshotInstalled(zxid, true));"))),
            entry(
                    Mutant.LINK_OF_FORMER_LEADER_KEPT,
                    List.of(new Edit(
                            REPLICATION,
                            "EnsembleMember",
                            "links.close(link, reason);",
                            "if (link > 0) {\n            links.close(link, reason);\n        }"))),
            entry(
                    Mutant.NEW_LEADER_ANSWERED_AT_ONCE,
                    List.of(
                            new Edit(
                                    ZAB,
                                    "Handshake",
                                    "        step = Step.PERSISTING;",
                                    "        link.send(new QuorumMessage.Ack(Zxid.of(epoch, 0)));\n        step = Step.PERSISTING;"))),
            entry(
                    Mutant.LEARNER_UNDERSTATES_ITS_HISTORY,
                    List.of(new Edit(
                            ZAB,
                            "Handshake",
                            "new QuorumMessage.AckEpoch(last,",
                            "new QuorumMessage.AckEpoch(Zxid.counter(last) > 1 ? last - 1 : last,"))),
            // Quorums and leadership.
            entry(
                    Mutant.ACKNOWLEDGED_AS_SOON_AS_SENT,
                    List.of(
                            new Edit(
                                    ZAB,
                                    "Broadcast",
                                    "learner.send(proposal, record.length);",
                                    "learner.send(proposal, record.length);\n                learner.acked(zxid, clock.nowMillis());"))),
            entry(
                    Mutant.RECONFIGURATION_COUNTED_BY_NEW_MEMBERS,
                    List.of(
                            new Edit(
                                    ZAB,
                                    "Broadcast",
                                    "highestDurableOn(members.activeQuorum())",
                                    "highestDurableOn(reconfigurationZxid == 0 ? members.activeQuorum() : members.newestQuorum())"))),
            entry(
                    Mutant.REMOVED_LEADER_GOES_ON,
                    List.of(new Edit(
                            ZAB,
                            "Broadcast",
                            "if (leader == members.self()) {",
                            "if (leader != Membership.NO_SERVER) {"))),
            entry(
                    Mutant.QUORUM_TOO_SMALL,
                    List.of(new Edit(
                            ZAB,
                            "Broadcast",
                            "return learner != null && learner.isSynced() ? learner.ackedZxid() : 0;",
                            "return learner != null && learner.isSynced() ? learner.ackedZxid() : Long.MAX_VALUE;"))),
            entry(
                    Mutant.LOST_ELECTION_LINK_ENDS_ALL,
                    List.of(new Edit(
                            ZAB,
                            "ZabNode",
                            "election.linkDown(serverId);",
                            "election.linkDown(serverId);\n        if (isRunning() && state() == PeerState.LEADING) {\n"
                                    + "            roles.startElection(\"a link is down\");\n        }"))));

    private MemberMutants() {}

    /** Returns the edits of each mutant. */
    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
