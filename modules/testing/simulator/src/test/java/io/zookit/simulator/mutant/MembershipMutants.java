package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that break a rule for edited lines or forks. Each has a scripted scenario. */
final class MembershipMutants {
    static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.EDIT_WITHOUT_THE_OLD_QUORUM,
            List.of(new Edit("zab", "MembershipTracker", "return requiredQuorum;", "return jointQuorum();")),
            Mutant.UNDECIDED_EDIT_NOT_STORED,
            List.of(new Edit(
                    "zab",
                    "MembershipTracker",
                    "!text.equals(saved)",
                    "!text.equals(saved) && next.undecided().isEmpty()")),
            Mutant.NEW_VOTERS_DO_NOT_HELP,
            List.of(new Edit(
                    "zab", "VoteTally", "MembershipRules.newVotersMayHelp(members.known(), hasData)", "false")),
            Mutant.UNCHANGED_LINES_UNDO_A_RECONFIGURATION,
            List.of(new Edit(
                    "ensemble",
                    "StoredMembership",
                    "MembershipRules.linesCommentIn(text)",
                    "MembershipRules.NO_LINES")),
            Mutant.EDITED_LINES_IGNORED,
            List.of(new Edit(
                    "ensemble",
                    "StoredMembership",
                    "MembershipRules.linesCommentIn(text)",
                    "MembershipRules.linesComment(configured)")),
            Mutant.CONFLICT_FORGOTTEN_AT_RESTART,
            List.of(new Edit("zab", "ForkMark", "disk.saveFork(next, log.lastZxid());", "")),
            Mutant.DESERTED_CANDIDATE_WAITS,
            List.of(new Edit("zab", "Discovery", "election.peers().hasElected(id, election.round())", "true")));

    private MembershipMutants() {}
}
