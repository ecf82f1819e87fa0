package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants of operations, the pipeline and the tree. Production code contains none of them. */
final class ServerMutants {
    private static final String OPERATION = "operation";
    private static final String PIPELINE = "pipeline";
    private static final String TREE = "tree";

    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            entry(
                    Mutant.APPLIED_BEFORE_COMMIT,
                    List.of(new Edit(
                            PIPELINE,
                            "MemberReplica",
                            "log.queue.publishNow(zxid, record);",
                            "log.queue.publishNow(zxid, record);\n        commit.committed(zxid);"))),
            entry(
                    Mutant.APPLY_SKIPS_ONE,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "ApplyStage",
                                    "state.pending().apply(header, txn, trigger)",
                                    "state.pending().apply(header, header.zxid() % 23 == 22 ? new Txn.Rejected(-1) : txn, trigger)"))),
            entry(
                    Mutant.FAILED_MULTI_HALF_DONE,
                    List.of(new Edit(
                            TREE,
                            "DataTree",
                            "outcome = multi.isRejected() ? Outcome.rejected(multi)",
                            "if (multi.isRejected() && !(multi.parts().get(0) instanceof Txn.Rejected)) {\n"
                                    + "                applySingle(header, multi.parts().get(0), listener, proposed);\n            }\n"
                                    + "            outcome = multi.isRejected() ? Outcome.rejected(multi)"))),
            entry(
                    Mutant.EPHEMERALS_OUTLIVE_THEIR_SESSION,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "ApplyStage",
                                    "state.pending().apply(header, txn, trigger)",
                                    "state.pending().apply(header, txn instanceof Txn.CloseSession ? new Txn.Rejected(-1) : txn, trigger)"))),
            entry(
                    Mutant.ACLS_LOST_BY_SNAPSHOTS,
                    List.of(new Edit(
                            "snapshotting",
                            "SnapshotLoad",
                            "loader.prepare(path, data, acl, stat)",
                            "loader.prepare(path, data, Acl.OPEN_UNSAFE, stat)"))),
            entry(
                    Mutant.SNAPSHOT_OF_UNCOMMITTED_STATE,
                    List.of(
                            new Edit(PIPELINE, "MemberReplica", "/ 4;\n        snapshots.suspend();", "/ 4;"),
                            new Edit(
                                    PIPELINE,
                                    "SnapshotSchedule",
                                    "this.transactionsWanted = drawNext();",
                                    "this.requestedZxid = 1;"))),
            entry(
                    Mutant.SNAPSHOT_AHEAD_OF_THE_LOG,
                    List.of(new Edit(PIPELINE, "Snapshots", "hooks.syncedZxid().getAsLong() >= zxid", "true"))),
            entry(
                    Mutant.SNAPSHOT_TOO_OLD_FOR_ITS_NAME,
                    List.of(new Edit(
                            PIPELINE,
                            "Snapshots",
                            "zxid,\n                state.tree().hashSalt(),",
                            "zxid + 1, state.tree().hashSalt(),"))),
            entry(
                    Mutant.ANSWERED_BEFORE_COMMIT,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "PrepareStage",
                                    "private RequestLimits limits;",
                                    "private RequestLimits limits; public io.zookit.pipeline.stage.reply.ResponseSequencer responses;"),
                            new Edit(
                                    PIPELINE,
                                    "WriteComponents",
                                    "reaper = new",
                                    "prepare.responses = output.responses; reaper = new"),
                            new Edit(
                                    PIPELINE,
                                    "PrepareStage",
                                    "propose.propose(header, txn, connection, connection == null ? null : request);",
                                    "if (connection != null && txn instanceof Txn.Delete) {\n"
                                            + " responses.respondOrQueue(connection, request.refused(ErrorCode.OK));\n"
                                            + " propose.propose(header, txn);\n return;\n }\n"
                                            + " propose.propose(header, txn, connection, connection == null ? null : request);"))),
            entry(
                    Mutant.READ_OVERTAKES_WRITE,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "StartConditions",
                                    "connection.waitingCount() == 0 ? hasMemory",
                                    "true ? hasMemory"),
                            new Edit(
                                    PIPELINE,
                                    "ResponseSequencer",
                                    "(connection.waitingCount() == 0 || connection.mayOvertake(request))",
                                    "true"))),
            entry(
                    Mutant.SYNC_ANSWERED_AT_ONCE,
                    List.of(new Edit(
                            PIPELINE,
                            "RequestPipeline",
                            "replication.sync(connection, request);",
                            "responses.respondOrQueue(connection, request);"))),
            entry(
                    Mutant.SYNC_WITHOUT_A_QUORUM,
                    List.of(new Edit(
                            PIPELINE,
                            "RequestForwarder",
                            "server.ensemble().handle(new ConsensusEvent.Sync(EnsembleConsensus.LOCAL));",
                            "synced();"))),
            entry(
                    Mutant.CLIENT_TAKEN_BACK_IN_TIME,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "ConnectHandler",
                                    "if (request.lastZxidSeen() > Math.max(state.tree().lastZxid(), role.epochZxid())) {",
                                    "if (request.lastZxidSeen() < 0) {"),
                            // The move transaction would bring the server up to date, so it is skipped as well.
                            new Edit(
                                    PIPELINE,
                                    "MemberSessions",
                                    "switch (action)",
                                    "switch (action.compareTo(Resumption.Action.ATTACH) > 0 && session != null"
                                            + " && request.lastZxidSeen() > state.tree().lastZxid() ? Resumption.Action.ATTACH : action)"))),
            entry(
                    Mutant.WRITE_FORGOTTEN_BY_AN_ELECTION,
                    List.of(new Edit(PIPELINE, "ConnectionRetention", "runQueue.retry(connection, undecided);", ""))),
            entry(
                    Mutant.OLD_WRITE_RETRIED_AFTER_A_MOVE,
                    List.of(new Edit(PIPELINE, "MemberSessions", "if (moved) {", "if (false) {"))),
            entry(
                    Mutant.MOVE_TO_THE_LEADER_WITHOUT_A_BARRIER,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "MemberSessions",
                                    "logsMoves = role.fencesSessions();",
                                    "logsMoves = role.fencesSessions() && !role.leads();"),
                            new Edit(PIPELINE, "MemberSessions", "responder.awaitEarlierWrites(connection);", ""))),
            entry(
                    Mutant.WRITE_ACCEPTED_FROM_A_FORMER_OWNER,
                    List.of(new Edit(
                            PIPELINE, "SessionOwners", "return owner == null || owner == learner;", "return true;"))),
            entry(
                    Mutant.READ_BEHIND_A_SYNC_SEES_A_LATER_WRITE,
                    List.of(new Edit(PIPELINE, "ApplyStage", "responses.respondAheadOf(write);", ""))),
            entry(
                    Mutant.RESPONSE_WITHOUT_A_LEASE,
                    List.of(new Edit(PIPELINE, "ClientConnection", "session.hasLeaseAt(receivedNanos)", "true"))),
            entry(
                    Mutant.FOLLOWER_EXPIRES_SESSIONS,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "SessionTracker",
                                    "if (session.isLocal() || role.leads()) {",
                                    "if (session.isLocal() || role.serves()) {"),
                            new Edit(PIPELINE, "SessionTracker", "} else if (role.leads()) {", "} else {"))),
            entry(
                    Mutant.EXPIRY_NOT_RESTARTED_BY_NEW_LEADER,
                    List.of(new Edit(
                            PIPELINE,
                            "SessionTracker",
                            "session.loggedTimeoutMillis()), millis)",
                            "session.loggedTimeoutMillis()), millis - session.timeoutMillis())"))),
            entry(
                    Mutant.WATCH_AFTER_REPLY,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "ApplyStage",
                                    "                who.event(type, path, zxid);",
                                    "                long at = zxid;\n                late.add(() -> who.event(type, path, at));"),
                            new Edit(
                                    PIPELINE,
                                    "ApplyStage",
                                    "        private int triggeredOnChildren;",
                                    "        private int triggeredOnChildren;\n"
                                            + "        private final List<Runnable> late = new java.util.ArrayList<>();"),
                            new Edit(
                                    PIPELINE,
                                    "ApplyStage",
                                    "            responses.release(write.connection());\n        }",
                                    "            responses.release(write.connection());\n        }\n"
                                            + "        trigger.late.forEach(Runnable::run);\n        trigger.late.clear();"))),
            entry(
                    Mutant.WATCH_FIRES_TWICE,
                    List.of(new Edit(
                            PIPELINE,
                            "ApplyStage",
                            "who.event(type, path, zxid);",
                            "who.event(type, path, zxid);\n                who.event(type, path, zxid);"))),
            entry(
                    Mutant.WATCH_OUTLIVES_ITS_CONNECTION,
                    List.of(new Edit(
                            PIPELINE, "ClosedConnections", "server.state().watches().removeAll(closed);", ""))),
            entry(
                    Mutant.WATCH_LOST,
                    List.of(new Edit(
                            PIPELINE,
                            "ApplyStage",
                            "if (access.allows(path, acl, Permissions.READ, who.identities())) {",
                            "if (zxid % 3 != 0 && access.allows(path, acl, Permissions.READ, who.identities())) {"))),
            entry(
                    Mutant.LOG_SLOTS_CLAIMED_BY_BLOCKING,
                    List.of(
                            new Edit(PIPELINE, "LogQueue", "return ring.hasAvailableCapacity(1);", "return true;"),
                            new Edit(
                                    PIPELINE,
                                    "LogQueue",
                                    "try {\n            return ring.tryNext();\n        } catch (InsufficientCapacityException full) {\n"
                                            + "            return NOTHING;\n        }",
                                    "return ring.next();"))),
            entry(
                    Mutant.UNREAD_ANSWERS_WITHOUT_COMMON_BOUND,
                    List.of(
                            new Edit(
                                    PIPELINE,
                                    "MemoryAccount",
                                    "return outputBytes >= shares.outputBytes();",
                                    "return false;"),
                            new Edit(
                                    PIPELINE,
                                    "MemoryAccount",
                                    "return outputBytes + bytes <= shares.outputBytes()",
                                    "return true"))),
            entry(
                    Mutant.VERSION_IGNORED,
                    List.of(new Edit(
                            OPERATION,
                            "Version",
                            "return expected == ANY || expected == actual;",
                            "return expected == ANY || actual >= 0;"))),
            entry(
                    Mutant.CHANGES_FORGOTTEN_SILENTLY,
                    List.of(new Edit(
                            TREE, "RecentChanges", "knownAfter = Math.max(knownAfter, oldest.lastZxid());", ""))),
            entry(
                    Mutant.CHANGES_OF_A_CUT_TRANSACTION_TOLD_TWICE,
                    List.of(new Edit(
                            "client",
                            "ChangeStream",
                            "alreadyDelivered = new ArrayDeque<>(newest);",
                            "alreadyDelivered = new ArrayDeque<>();"))),
            entry(
                    Mutant.SUFFIX_FROM_CHILD_COUNT,
                    List.of(new Edit(
                            OPERATION,
                            "CreateOperation",
                            "return path + suffix(number);",
                            "return path + suffix(parent.childCount());"))));

    private ServerMutants() {}

    /** Returns the edits of each mutant. */
    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
