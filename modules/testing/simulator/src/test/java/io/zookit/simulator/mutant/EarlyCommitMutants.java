package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that break a rule for commits on a follower. Each has a scripted scenario. */
final class EarlyCommitMutants {
    static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            mutant(Mutant.LEADER_ACKNOWLEDGES_NOTHING, "Leading", "earlyCommits.acknowledge();", ""),
            mutant(Mutant.LEADER_ACKNOWLEDGES_BEFORE_ITS_DISK, "EarlyCommits", "log.durableZxid()", "log.lastZxid()"),
            mutant(
                    Mutant.LEADER_ACKNOWLEDGES_TO_A_MINORITY,
                    "EarlyCommits",
                    "members.formsQuorumWith(learner.serverId())",
                    "true"),
            entry(
                    Mutant.LEADER_ACKNOWLEDGES_A_RECONFIGURATION,
                    List.of(
                            new Edit("zab", "EarlyCommits", "!broadcast.isSteady()", "false"),
                            new Edit(
                                    "zab",
                                    "EarlyCommits",
                                    "members.formsQuorumWith(learner.serverId())",
                                    "members.active().isVoter(learner.serverId())"))),
            mutant(Mutant.LEADER_ACKNOWLEDGES_TO_APACHE, "EarlyCommits", "learner.acceptsLeaderAcks()", "true"),
            mutant(
                    Mutant.LEADER_ACKNOWLEDGES_DURING_A_SYNCHRONIZATION,
                    "EarlyCommits",
                    "learner.step() == Learner.Step.SERVING",
                    "true"),
            mutant(
                    Mutant.LEADER_ACKNOWLEDGES_DESPITE_FLOW_CONTROL,
                    "EarlyCommits",
                    "broadcast.flow().isWaiting()",
                    "false"),
            mutant(Mutant.OBSERVER_MASTER_COMMITS_EARLY, "LearnerRole", "!observer && master == null", "!observer"),
            mutant(
                    Mutant.FOLLOWER_COMMITS_BEFORE_ITS_DISK,
                    "LearnerRole",
                    "Math.min(leaderDurableZxid, storage.log().durableZxid())",
                    "leaderDurableZxid"),
            mutant(Mutant.FOLLOWER_THAT_IS_AHEAD_IS_TRUNCATED, "EarlyCommits", "!mayBeAhead(learner)", "true"),
            mutant(
                    Mutant.FOLLOWER_IS_TRUNCATED_AFTER_THE_WAIT,
                    "EarlyCommits",
                    "!mayBeAhead(learner)",
                    "!mayBeAhead(learner) || clock.nowMillis() >= nextDeadlineMillis()"),
            mutant(Mutant.LEADER_DOES_NOT_WAIT_FOR_THE_COMMIT, "EarlyCommits", "!mayOthersCommit()", "true"));

    private EarlyCommitMutants() {}

    private static Map.Entry<Mutant, List<Edit>> mutant(Mutant mutant, String type, String from, String to) {
        return entry(mutant, List.of(new Edit("zab", type, from, to)));
    }
}
