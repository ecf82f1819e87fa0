package io.zookit.simulator;

import io.zookit.simulator.mutant.Mutant;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The scripted scenarios. Each names the mutant that it detects, and the invariant that this mutant violates. */
public enum ScriptedScenario {
    ISOLATED_FOLLOWER_STOPS_RESPONDING(
            SessionScripts::isolatedFollowerStopsResponding, Mutant.RESPONSE_WITHOUT_A_LEASE, "I29"),
    LONGER_TIMEOUT_SURVIVES_AN_ELECTION(
            SessionScripts::longerTimeoutSurvivesAnElection, Mutant.LONGER_TIMEOUT_NOT_LOGGED, "I29"),
    REPLACED_LEADER_RENEWS_NO_LEASE(SessionScripts::replacedLeaderRenewsNoLease, Mutant.LEASE_WITHOUT_A_QUORUM, "I29"),
    REPLACED_LEADER_COMPLETES_NO_SYNC(
            SessionScripts::replacedLeaderCompletesNoSync, Mutant.SYNC_WITHOUT_A_QUORUM, "I20"),
    MINORITY_RENEWS_NO_LEASE(SessionScripts::minorityRenewsNoLease, Mutant.ANY_FOLLOWER_CONFIRMS_THE_LEADER, "I29"),
    MINORITY_COMPLETES_NO_SYNC(SessionScripts::minorityCompletesNoSync, Mutant.ANY_FOLLOWER_CONFIRMS_THE_LEADER, "I20"),
    MINORITY_OF_AN_EMPTY_EPOCH_COMPLETES_NO_SYNC(
            SessionScripts::minorityOfAnEmptyEpochCompletesNoSync, Mutant.ACK_OF_NEWLEADER_CONFIRMS_A_SYNC, "I20"),
    STRANDED_WRITE_SURVIVES_AN_ELECTION(
            SessionScripts::strandedWriteSurvivesAnElection, Mutant.WRITE_FORGOTTEN_BY_AN_ELECTION, "L5"),
    STRANDED_WRITE_ARRIVES_AFTER_A_MOVE(
            SessionScripts::strandedWriteArrivesAfterAMove, Mutant.WRITE_ACCEPTED_FROM_A_FORMER_OWNER, "I28"),
    STRANDED_WRITE_IS_NOT_RETRIED_AFTER_A_MOVE(
            SessionScripts::strandedWriteIsNotRetriedAfterAMove, Mutant.OLD_WRITE_RETRIED_AFTER_A_MOVE, "I28"),
    ELECTION_ENDS_THE_REQUESTS_OF_CLOSED_CONNECTIONS(
            SessionScripts::electionEndsTheRequestsOfClosedConnections,
            Mutant.CLOSED_CONNECTION_KEEPS_ITS_CHARGE,
            "L22"),
    EVENT_ARRIVES_DURING_A_MOVE(SessionScripts::eventArrivesDuringAMove, Mutant.MOVE_IGNORES_THE_LATER_CURSOR, "I18"),
    LEADER_LACKS_A_PROTOCOL_EXTENSION(
            MixedEnsembleScripts::leaderLacksAProtocolExtension, Mutant.EXTENDED_WRITE_FORWARDED_TO_ANY_LEADER, "I30"),
    RECONNECT_DURING_A_SESSION_UPGRADE(
            MixedEnsembleScripts::reconnectDuringASessionUpgrade,
            Mutant.RESUMED_DURING_AN_UPGRADE_WITHOUT_A_BARRIER,
            "I28"),
    SLOW_MOVE_TO_AN_APACHE_FOLLOWER(
            MixedEnsembleScripts::slowMoveToAnApacheFollower, Mutant.RESUMED_BEFORE_THE_MOVE_IS_APPLIED, "L12"),
    REVALIDATION_OF_A_CLOSED_SESSION_WAITS_ITS_TURN(
            MixedEnsembleScripts::revalidationOfAClosedSessionKeepsItsOrder,
            Mutant.REJECTED_REVALIDATION_OVERTAKES,
            "I31"),
    LOG_IS_PURGED_WHILE_IT_IS_SENT(RecoveryScripts::logIsPurgedWhileItIsSent, Mutant.PURGE_NOT_NOTICED, "I9"),
    UNCOMMITTED_WRITE_IS_TRUNCATED(RecoveryScripts::uncommittedWriteIsTruncated, Mutant.TRUNCATION_KEEPS_MEMORY, "I13"),
    HALF_SYNCHRONIZED_MEMBER_DOES_NOT_VOTE(
            RecoveryScripts::halfSynchronizedMemberDoesNotVote, Mutant.UNSYNCED_NOT_NOTED, "I11"),
    WIPED_LEADER_DOES_NOT_LEAD_AGAIN(
            RecoveryScripts::wipedLeaderDoesNotLeadAgain, Mutant.ABSTAINING_MEMBER_LEADS, "I11"),
    WIPED_MAJORITY_OPENS_A_SESSION(RecoveryScripts::wipedMajorityOpensASession, Mutant.SESSIONS_OUTRANK_DATA, "L8"),
    WIPED_MAJORITY_REACHES_A_LATER_EPOCH(
            RecoveryScripts::wipedMajorityReachesALaterEpoch, Mutant.COMMIT_FLOOR_FORGOTTEN, "L8"),
    EDIT_NEEDS_THE_OLD_QUORUM(MembershipScripts::editNeedsTheOldQuorum, Mutant.EDIT_WITHOUT_THE_OLD_QUORUM, "I40"),
    FOLLOWER_CRASHES_DURING_AN_EDIT(
            MembershipScripts::followerCrashesDuringAnEdit, Mutant.UNDECIDED_EDIT_NOT_STORED, "I40"),
    NEW_VOTER_HELPS_THE_OLD_QUORUM(MembershipScripts::newVoterHelpsTheOldQuorum, Mutant.NEW_VOTERS_DO_NOT_HELP, "L24"),
    RECONFIGURATION_OUTLASTS_UNCHANGED_LINES(
            MembershipScripts::reconfigurationOutlastsUnchangedLines,
            Mutant.UNCHANGED_LINES_UNDO_A_RECONFIGURATION,
            "L24"),
    EDIT_REPLACES_A_RECONFIGURATION(
            MembershipScripts::reconfigurationOutlastsUnchangedLines, Mutant.EDITED_LINES_IGNORED, "L24"),
    MEMBER_IS_LEFT_OUT_OF_A_RESTORE(
            MembershipScripts::memberIsLeftOutOfARestore, Mutant.CONFLICT_FORGOTTEN_AT_RESTART, "I41"),
    RESTORED_MEMBERS_OFFER_A_SNAPSHOT(
            ForkScripts::restoredMembersOfferASnapshot, Mutant.END_OF_AN_EPOCH_IGNORED, "I43"),
    RESTORED_MEMBERS_REPEAT_AN_EPOCH(
            ForkScripts::restoredMembersRepeatAnEpoch, Mutant.EPOCH_IDS_COMPARED_ONLY_UP_TO_THE_FLOOR, "I43"),
    DAMAGED_MEMBER_MEETS_A_REPEATED_EPOCH(
            ForkScripts::damagedMemberMeetsARepeatedEpoch, Mutant.REPAIR_IGNORES_THE_EPOCH_IDS, "I43"),
    STANDALONE_WRITES_MEET_AN_ELECTION(
            ForkScripts::standaloneWritesMeetAnElection, Mutant.FORKED_CANDIDATE_GETS_VOTES, "I43"),
    STANDALONE_RUN_ENDS_WITH_THE_EPOCH(
            ForkScripts::standaloneRunEndsWithTheEpoch, Mutant.MISSING_RUN_NOT_REPORTED, "I43"),
    STANDALONE_SESSIONS_ARE_DISCARDED(
            ForkScripts::standaloneSessionsAreDiscarded, Mutant.STANDALONE_SESSIONS_KEPT, "I43"),
    UNCOMMITTED_WRITE_MEETS_AN_ADOPTED_RUN(
            ForkScripts::uncommittedWriteMeetsAnAdoptedRun, Mutant.RIVAL_TRANSACTIONS_KEPT, "I43"),
    STANDALONE_WRITES_MEET_PURGED_LOGS(
            ForkScripts::standaloneWritesMeetPurgedLogs, Mutant.STANDALONE_CANDIDATE_TRUSTS_ZXIDS, "I43"),
    STANDALONE_SESSIONS_FOLLOW_THE_START_OF_AN_EPOCH(
            ForkScripts::standaloneSessionsFollowTheStartOfAnEpoch,
            Mutant.SESSIONS_KEPT_AT_THE_START_OF_AN_EPOCH,
            "I43"),
    SNAPSHOT_HAS_AN_UNCOMMITTED_WRITE(
            ForkScripts::snapshotHasAnUncommittedWrite, Mutant.EVERY_SNAPSHOT_PROVES_A_COMMIT, "I43"),
    OUTDATED_EPOCH_IDS_ARE_IGNORED(ForkScripts::outdatedEpochIdsAreIgnored, Mutant.OUTDATED_EPOCH_IDS_TRUSTED, "I43"),
    LINKS_ARE_RESET_DURING_A_SYNCHRONIZATION(
            MembershipScripts::linksAreResetDuringASynchronization, Mutant.DESERTED_CANDIDATE_WAITS, "L25"),
    FOLLOWER_REJOINS_AHEAD_OF_ITS_LEADER(
            EarlyCommitScripts::followerRejoinsAheadOfItsLeader, Mutant.FOLLOWER_THAT_IS_AHEAD_IS_TRUNCATED, "I24"),
    THIRD_VOTER_SUPPLIES_NO_COMMIT(
            EarlyCommitScripts::followerRejoinsAheadOfItsLeader, Mutant.FOLLOWER_IS_TRUNCATED_AFTER_THE_WAIT, "I24"),
    THIRD_VOTER_SUPPLIES_THE_COMMIT(
            EarlyCommitScripts::thirdVoterSuppliesTheCommit, Mutant.LEADER_DOES_NOT_WAIT_FOR_THE_COMMIT, "L4"),
    FOLLOWER_IS_REPAIRED_AHEAD_OF_ITS_LEADER(
            EarlyCommitScripts::followerIsRepairedAheadOfItsLeader, Mutant.LEADER_ACKNOWLEDGES_NOTHING, "L28"),
    CLIENT_MOVES_TO_A_LEADER_THAT_IS_BEHIND(
            EarlyCommitScripts::clientMovesToALeaderThatIsBehind, Mutant.LEADER_ACKNOWLEDGES_NOTHING, "L28"),
    SESSION_MOVES_WHILE_A_FOLLOWER_IS_AHEAD(
            EarlyCommitScripts::sessionMovesWhileAFollowerIsAhead, Mutant.LEADER_ACKNOWLEDGES_NOTHING, "L28"),
    LEADERSHIP_MOVES_WHILE_A_FOLLOWER_IS_AHEAD(
            EarlyCommitScripts::leadershipMovesWhileAFollowerIsAhead, Mutant.LEADER_ACKNOWLEDGES_NOTHING, "L28"),
    FOLLOWER_DISK_STALLS(EarlyCommitScripts::followerDiskStalls, Mutant.FOLLOWER_COMMITS_BEFORE_ITS_DISK, "I5"),
    LEADER_DISK_STALLS_AFTER_ONE_WRITE(
            EarlyCommitScripts::leaderDiskStallsAfterOneWrite, Mutant.LEADER_ACKNOWLEDGES_BEFORE_ITS_DISK, "I5"),
    FOLLOWER_IS_BEING_SYNCHRONIZED(
            EarlyCommitScripts::followerIsBeingSynchronized, Mutant.LEADER_ACKNOWLEDGES_DURING_A_SYNCHRONIZATION, "I9"),
    COMMITS_WAIT_FOR_A_LAGGING_MEMBER(
            EarlyCommitScripts::commitsWaitForALaggingMember, Mutant.LEADER_ACKNOWLEDGES_DESPITE_FLOW_CONTROL, "L20"),
    TWO_OF_FIVE_VOTERS_HAVE_A_WRITE(
            EarlyCommitScripts::twoOfFiveVotersHaveAWrite, Mutant.LEADER_ACKNOWLEDGES_TO_A_MINORITY, "I5"),
    RECONFIGURATION_REMOVES_THE_FOLLOWER(
            EarlyCommitScripts::reconfigurationRemovesTheFollower, Mutant.LEADER_ACKNOWLEDGES_A_RECONFIGURATION, "I5"),
    FOLLOWER_RUNS_APACHE(EarlyCommitScripts::followerRunsApache, Mutant.LEADER_ACKNOWLEDGES_TO_APACHE, "I9"),
    FOLLOWER_IS_AN_OBSERVER_MASTER(
            EarlyCommitScripts::followerIsAnObserverMaster, Mutant.OBSERVER_MASTER_COMMITS_EARLY, "I9"),
    LEADER_REMOVES_ITSELF(LeadershipScripts::leaderRemovesItself, Mutant.REMOVED_LEADER_GOES_ON, "I23"),
    RECONFIGURATION_NEEDS_THE_OLD_QUORUM(
            LeadershipScripts::reconfigurationNeedsTheOldQuorum, Mutant.RECONFIGURATION_COUNTED_BY_NEW_MEMBERS, "I5"),
    LAST_FOLLOWER_PAUSES(LeadershipScripts::lastFollowerPauses, Mutant.LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN, "L21"),
    LAST_FOLLOWER_DIES(LeadershipScripts::lastFollowerDies, Mutant.CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE, "L21"),
    FOLLOWER_PAUSES_DURING_LARGE_WRITES(
            LeadershipScripts::followerPausesDuringLargeWrites, Mutant.LAGGING_MEMBER_DROPPED_AT_ONCE, "L20"),
    LEADER_DISK_STAYS_STALLED(LeadershipScripts::leaderDiskStaysStalled, Mutant.STUCK_LOG_CALLED_ALIVE, "L3");

    private final Consumer<ScriptedCluster.Builder> script;
    private final Mutant mutant;
    private final String invariant;

    ScriptedScenario(Consumer<ScriptedCluster.Builder> script, Mutant mutant, String invariant) {
        this.script = script;
        this.mutant = mutant;
        this.invariant = invariant;
    }

    /** Returns the seeds with which each scenario runs; {@code -Dzookit.scenario.seeds} sets their number. */
    static long[] seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("zookit.scenario.seeds", 3))
                .toArray();
    }

    /** Runs the script, which fails as {@link ScriptedCluster} describes. */
    public void run(long seed) {
        script.accept(new ScriptedCluster.Builder(seed));
    }

    Mutant mutant() {
        return mutant;
    }

    String invariant() {
        return invariant;
    }
}
