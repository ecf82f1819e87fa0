package io.zookit.zab;

import io.zookit.wire.JoinFailure;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.PeerState;
import io.zookit.wire.ServerLine;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.election.Election;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.role.RetryPolicy;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.vote.ReceivedVote;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Determines the {@link WaitReason} of a server that does not serve. It only observes, and has no influence on the protocol. */
final class WaitDiagnosis {
    /** An ordinary election takes less time, and a voter that can be reached responds to a probe within it. */
    private static final long GRACE_MILLIS = 5_000;

    private static final long INTERVAL_MILLIS = 500;

    /** A conflict that persists is detected again with each attempt to follow. */
    private static final long CONFLICT_AGE_MILLIS_MAX = 10_000;

    private record LastVote(ReceivedVote vote, long electionMillis) {}

    private final NodeClock clock;
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Election election;
    private final RetryPolicy retries;
    private final Map<Long, LastVote> lastVotes = new TreeMap<>();
    /** The phase at the last poll. */
    private Phase phase = Phase.BROADCAST;

    private long phaseStartMillis;
    private long lastPollMillis;
    private long nextDiagnosisMillis;

    /** The total time in the election phase. Silence is measured with it, because no votes are sent in the other phases. */
    private long electionMillis;

    private boolean attemptFailed;

    /** Whether the last attempt failed late in its synchronization, which shows that the leader can be reached. */
    private boolean attemptWasSlow;

    WaitDiagnosis(
            NodeClock clock, LocalStorage storage, MembershipTracker members, Election election, RetryPolicy retries) {
        this.clock = clock;
        this.storage = storage;
        this.members = members;
        this.election = election;
        this.retries = retries;
    }

    /** Records a vote, even one that is not counted. It shows that its sender is running. */
    void voteReceived(long serverId, ReceivedVote vote) {
        if (members.isVoter(serverId)) {
            lastVotes.put(serverId, new LastVote(vote, electionMillis));
        }
    }

    /** See {@link ZabNode#pollWait}. */
    Optional<Wait> poll(Phase current, String electionCause, @Nullable JoinFailure linkFailure) {
        long now = clock.nowMillis();
        // Account for the time since the last poll. A return to ELECTION from a later phase is a failed attempt.
        if (phase == Phase.BROADCAST) {
            nextDiagnosisMillis = now + GRACE_MILLIS;
            attemptFailed = false;
            attemptWasSlow = false;
        } else if (phase == Phase.ELECTION) {
            electionMillis += now - lastPollMillis;
        } else if (current == Phase.ELECTION) {
            attemptFailed = true;
            attemptWasSlow = phase == Phase.SYNCHRONIZATION && now - phaseStartMillis >= clock.initMillis() / 2;
        }
        if (current != phase) {
            phase = current;
            phaseStartMillis = now;
        }
        lastPollMillis = now;
        if (now < nextDiagnosisMillis || phase == Phase.BROADCAST) {
            return Optional.empty();
        }
        nextDiagnosisMillis = now + INTERVAL_MILLIS;
        lastVotes.values().removeIf(last -> electionMillis - last.electionMillis() >= GRACE_MILLIS);
        Wait wait = diagnose(attemptFailed ? electionCause : "");
        return Optional.of(
                attemptFailed && wait.reason() == WaitReason.CANNOT_JOIN ? wait.withJoinFailure(linkFailure) : wait);
    }

    /** Returns why this server is not serving. The first reason that applies is the one whose remedy must come first. */
    private Wait diagnose(String failure) {
        if (storage.stalls().isStalled()) {
            return WaitReason.STORAGE_STALLED.with("");
        }
        SortedSet<Long> looking = votersThat(vote -> vote.state() == PeerState.LOOKING);
        looking.add(members.self());
        // A new member knows no previous voters, so it may follow a candidate that is still waiting for them.
        SortedSet<Long> withLeader =
                votersThat(vote -> vote.state() != PeerState.LOOKING && !looking.contains(vote.leader()));
        // A remedy for a lost quorum would start a second ensemble beside an unreachable leader.
        Optional<Wait> missingVotes = withLeader.isEmpty() ? diagnoseMissingVotes() : Optional.empty();
        boolean lacksPreviousQuorum = phase == Phase.DISCOVERY
                && missingVotes
                        .filter(wait -> wait.reason() == WaitReason.NO_PREVIOUS_QUORUM)
                        .isPresent();
        if (isSynchronizing() && !lacksPreviousQuorum) {
            return WaitReason.SYNCHRONIZING.with("");
        }
        Optional<String> conflict = storage.floor()
                .conflictSince(
                        storage.fork().isConflict() ? Long.MIN_VALUE : clock.nowMillis() - CONFLICT_AGE_MILLIS_MAX);
        if (members.selfIsShadow()) {
            return WaitReason.SHADOW_WITHOUT_LEADER.with(conflict.orElse(failure));
        }
        if (conflict.isPresent()) {
            return (formOwnQuorum(withLeader) ? WaitReason.CONFLICT_WITH_LEADER : WaitReason.CONFLICT_WITHOUT_LEADER)
                    .with(conflict.get());
        }
        if (retries.isYielding()) {
            return WaitReason.ELECTING.with("this server leaves the election to the other voters");
        }
        if (missingVotes.isEmpty() && members.selfObserves() && retries.isElectionDelayed()) {
            return WaitReason.ELECTING.with("observer.election.DelayMs delays this server");
        }
        return missingVotes.orElse(WaitReason.CANNOT_JOIN.with(failure));
    }

    /**
     * Returns whether to report this server as synchronizing. After a failed attempt, the next one is expected to end in the same way, until one of
     * its phases lasts.
     */
    private boolean isSynchronizing() {
        if (!attemptFailed) {
            return phase != Phase.ELECTION;
        }
        return clock.nowMillis() - phaseStartMillis < GRACE_MILLIS ? attemptWasSlow : phase == Phase.SYNCHRONIZATION;
    }

    /** Uses the membership of those voters, which is smaller than this server's after {@code force-quorum}. */
    private boolean formOwnQuorum(SortedSet<Long> voters) {
        return voters.stream().anyMatch(id -> {
            VotedMembership theirs = election.peers().membershipOf(id);
            return (theirs == null ? members.active() : theirs.active())
                    .quorum()
                    .contains(voters);
        });
    }

    private Optional<Wait> diagnoseMissingVotes() {
        KnownMemberships previous = members.reconfigEnabled() ? members.known() : KnownMemberships.NONE;
        SortedSet<Long> responding = votersThat(vote -> true);
        responding.add(members.self());
        SortedSet<Long> silent = members.voters();
        silent.removeAll(responding);
        return MembershipRules.missingQuorum(members.voters(), previous)
                .or(() -> diagnoseSilence(responding, silent))
                .or(() -> MembershipRules.missingQuorum(responding, previous))
                .or(this::diagnoseAbstention)
                .map(wait -> silent.isEmpty()
                        ? wait
                        : wait.withLogDetail(silent.stream()
                                .map(this::describe)
                                .collect(Collectors.joining(", ", "No vote arrives from ", ""))));
    }

    private String describe(long voter) {
        ServerLine line = (members.active().member(voter) == null ? members.newest() : members.active()).member(voter);
        return "server " + voter + (line == null ? "" : " (" + line.electionAddress() + ")");
    }

    private Optional<Wait> diagnoseSilence(SortedSet<Long> responding, SortedSet<Long> silent) {
        if (members.activeQuorum().contains(responding)
                && members.newestQuorum().contains(responding)) {
            return Optional.empty();
        }
        return Optional.of(
                WaitReason.NO_QUORUM.with("no vote arrives from " + silent + " of the voters " + members.voters()));
    }

    private Optional<Wait> diagnoseAbstention() {
        Predicate<ReceivedVote> abstains = ReceivedVote::abstains;
        // A damaged, stalled or conflicting voter may have the data that this server lacks.
        SortedSet<Long> withData = votersThat(abstains.and(vote -> !vote.reportsNoHistory()));
        if (withData.isEmpty() && !election.eligibility().state().mayLead() && members.isVoter(members.self())) {
            SortedSet<Long> candidates = votersThat(ReceivedVote::hasTransactions);
            return Optional.of(WaitReason.MISSING_DATA.with(
                    candidates.isEmpty() ? "" : "the servers " + candidates + " report data"));
        }
        return Optional.of(withData.isEmpty() ? votersThat(abstains) : withData)
                .filter(ids -> !ids.isEmpty())
                .map(ids -> WaitReason.VOTERS_ABSTAIN.with("the servers " + ids + " do not vote"));
    }

    private SortedSet<Long> votersThat(Predicate<ReceivedVote> condition) {
        SortedSet<Long> voters = members.voters();
        voters.removeIf(id -> {
            LastVote last = lastVotes.get(id);
            return last == null || !condition.test(last.vote());
        });
        return voters;
    }
}
