package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that break a rule for edited lines or forks. Each has a scripted scenario. */
final class MembershipMutants {
    static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            entry(
                    Mutant.END_OF_AN_EPOCH_IGNORED,
                    List.of(new Edit(
                            "zab",
                            "ForkDetector",
                            "log.epochIds().isSkippedBy(vote.text().epochIds(), floor)",
                            "false"))),
            entry(
                    Mutant.EPOCH_IDS_COMPARED_ONLY_UP_TO_THE_FLOOR,
                    List.of(new Edit(
                            "zab",
                            "ForkDetector",
                            "FirstWrite.NO_ZXID ? floor : log.lastZxid()",
                            "0 ? floor : floor"))),
            entry(
                    Mutant.REPAIR_IGNORES_THE_EPOCH_IDS,
                    List.of(new Edit("zab", "RepairProof", "repeated != EpochIds.NO_ZXID", "false"))),
            entry(
                    Mutant.FORKED_CANDIDATE_GETS_VOTES,
                    List.of(new Edit("zab", "Looking", "election.forks().objection(candidate)", "Optional.empty()"))),
            entry(Mutant.MISSING_RUN_NOT_REPORTED, List.of(new Edit("zab", "ForkMark", "lacksRun || ", ""))),
            entry(
                    Mutant.STANDALONE_CANDIDATE_TRUSTS_ZXIDS,
                    List.of(new Edit("zab", "PeerHistories", "ours.at(zxid).isPresent()", "false"))),
            entry(
                    Mutant.SESSIONS_KEPT_AT_THE_START_OF_AN_EPOCH,
                    List.of(new Edit("replication", "SessionRuns", "isRestorable(kept)", "Zxid.counter(kept) != 0"))),
            entry(
                    Mutant.EVERY_SNAPSHOT_PROVES_A_COMMIT,
                    List.of(new Edit("replication", "SnapshotRollback", "all.size() < 2", "true"))),
            entry(
                    Mutant.STANDALONE_SESSIONS_KEPT,
                    List.of(new Edit("zab", "LocalStorage", "keptZxid < log.lastZxid()", "false"))),
            entry(
                    Mutant.RIVAL_TRANSACTIONS_KEPT,
                    List.of(new Edit("zab", "ReceivedHistory", "firstZxid == EpochIds.NO_ZXID", "true"))),
            entry(
                    Mutant.OUTDATED_EPOCH_IDS_TRUSTED,
                    List.of(new Edit(
                            "replication",
                            "StoredEpochIds",
                            "EpochIds ids = saved(history, origin);",
                            "EpochIds ids = values.epochIds();"))),
            entry(
                    Mutant.EDIT_WITHOUT_THE_OLD_QUORUM,
                    List.of(new Edit("zab", "MembershipTracker", "return requiredQuorum;", "return jointQuorum();"))),
            entry(
                    Mutant.UNDECIDED_EDIT_NOT_STORED,
                    List.of(new Edit(
                            "zab",
                            "MembershipTracker",
                            "!text.equals(saved)",
                            "!text.equals(saved) && next.undecided().isEmpty()"))),
            entry(
                    Mutant.NEW_VOTERS_DO_NOT_HELP,
                    List.of(new Edit(
                            "zab",
                            "VoteTally",
                            "MembershipRules.newVotersMayHelp(members.known(), hasData)",
                            "false"))),
            entry(
                    Mutant.UNCHANGED_LINES_UNDO_A_RECONFIGURATION,
                    List.of(new Edit(
                            "replication",
                            "StoredMembership",
                            "MembershipRules.linesCommentIn(text)",
                            "MembershipRules.NO_LINES"))),
            entry(
                    Mutant.EDITED_LINES_IGNORED,
                    List.of(new Edit(
                            "replication",
                            "StoredMembership",
                            "MembershipRules.linesCommentIn(text)",
                            "MembershipRules.linesComment(configured)"))),
            entry(
                    Mutant.CONFLICT_FORGOTTEN_AT_RESTART,
                    List.of(new Edit("zab", "ForkMark", "disk.saveFork(next, log.lastZxid());", ""))),
            entry(
                    Mutant.DESERTED_CANDIDATE_WAITS,
                    List.of(new Edit(
                            "zab", "Discovery", "election.peers().hasElected(id, election.round())", "true"))));

    private MembershipMutants() {}
}
