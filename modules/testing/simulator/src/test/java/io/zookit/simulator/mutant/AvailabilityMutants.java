package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The mutants that break availability, local sessions, read-only mode or ensembles with Apache members. */
public final class AvailabilityMutants {
    private static final String REPLICATION = "replication";
    private static final String PIPELINE = "pipeline";
    private static final String ZAB = "zab";

    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            mutant(
                    Mutant.CLOSED_SESSION_EXPIRES_AT_ONCE,
                    new Edit("diagnostics", "ServerDiagnostics", "if (now)", "if (true)")),
            mutant(
                    Mutant.EXPIRY_REPORTED_BEFORE_THE_CLOSE,
                    new Edit(PIPELINE, "SessionOwners", "revoked != null && !revoked.isClosing()", "false")),
            mutant(Mutant.COMMIT_OVERTAKES_SYNC, new Edit(ZAB, "Leading", "syncs.releaseBefore(zxid);", "")),
            mutant(
                    Mutant.CUMULATIVE_COMMIT_TO_APACHE,
                    new Edit(ZAB, "Broadcast", "(isLast || !learner.supportsSupervision())", "isLast")),
            mutant(
                    Mutant.CUMULATIVE_ACK_TO_APACHE,
                    new Edit(
                            ZAB,
                            "Acknowledgements",
                            "!(link.isSupervised() && canAcknowledge())",
                            "!canAcknowledge()")),
            mutant(
                    Mutant.REJECTED_REVALIDATION_OVERTAKES,
                    new Edit(
                            PIPELINE,
                            "SessionOwners",
                            "boolean accepted = transfer(learner, sessionId, timeoutMillis, Closure.FINAL);",
                            "if (find(sessionId) == null) { server.ensemble().handle(new ConsensusEvent.RevalidationResult(learner, sessionId, false)); return; }\n"
                                    + "boolean accepted = transfer(learner, sessionId, timeoutMillis, Closure.FINAL);")),
            mutant(
                    Mutant.RESUMED_BEFORE_THE_MOVE_IS_APPLIED,
                    new Edit(PIPELINE, "SessionOwners", "accepted && !proposals.queue().isEmpty()", "false")),
            mutant(
                    Mutant.CLIENT_XID_FORWARDED_WITHOUT_FENCING,
                    new Edit(PIPELINE, "ForwardedCxids", "role.fencesSessions() ? xid", "true ? xid")),
            mutant(
                    Mutant.APPLY_WAITS_FOR_THE_LOCAL_DISK,
                    new Edit(
                            ZAB,
                            "LocalStorage",
                            "void commit(long zxid) {",
                            "void commit(long zxid) {\n zxid = Math.min(zxid, log.durableZxid());")),
            mutant(
                    Mutant.COMMIT_FLOOR_SAVED_BY_THE_LOG_THREAD,
                    new Edit(REPLICATION, "StorageBridge", "replica.inBackground(guarded(work))", "onLogThread(work)")),
            mutant(Mutant.STUCK_LOG_CALLED_ALIVE, new Edit(ZAB, "Leading", "stalls.leaderMustStepDown()", "false")),
            mutant(
                    Mutant.STALLED_LEADER_ALWAYS_STEPS_DOWN,
                    new Edit(ZAB, "Leading", "stalls.leaderMustStepDown()", "storage.stalls().isStalled()")),
            mutant(
                    Mutant.LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN,
                    new Edit(ZAB, "QuorumMonitor", "&& mayHaveSuccessor()", "")),
            mutant(
                    Mutant.CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE,
                    new Edit(PIPELINE, "ConnectionRetention", "outageShared = shared;", "")),
            mutant(
                    Mutant.LAGGING_MEMBER_DROPPED_AT_ONCE,
                    new Edit(ZAB, "FlowControl", "waitedMillis < clock.syncMillis()", "false")),
            mutant(
                    Mutant.REPLAY_COUNTS_AS_A_COMMIT,
                    new Edit(
                            ZAB,
                            "LocalStorage",
                            "void replayIfLong(long zxid) {",
                            "void replayIfLong(long zxid) { commit(zxid);")),
            mutant(
                    Mutant.ELECTION_ENDS_LOCAL_SESSIONS,
                    new Edit(
                            PIPELINE,
                            "MemberSessions",
                            "tracker.end();",
                            "tracker.end(); endLocalSessions(any -> true);")),
            mutant(
                    Mutant.LONGER_TIMEOUT_NOT_LOGGED,
                    new Edit(
                            PIPELINE,
                            "SessionOwners",
                            "timeoutMillis > Objects.requireNonNull(find(sessionId)).loggedTimeoutMillis()",
                            "false")),
            mutant(
                    Mutant.BARRIER_OF_A_CLOSED_CONNECTION_RELEASED,
                    new Edit(
                            PIPELINE,
                            "ResponseSequencer",
                            "ClientConnection connection = barrier.connection();",
                            "ClientConnection connection = java.util.Objects.requireNonNull(barrier.connection());")),
            mutant(
                    Mutant.READ_ONLY_MODE_ACCEPTS_ANY_CLIENT,
                    new Edit(
                            PIPELINE, "MemberSessions", "role.readsOnly() && request.readOnly()", "role.readsOnly()")));

    private AvailabilityMutants() {}

    private static Map.Entry<Mutant, List<Edit>> mutant(Mutant mutant, Edit... edits) {
        return entry(mutant, List.of(edits));
    }

    /** Returns whether a mutant belongs to this group. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
