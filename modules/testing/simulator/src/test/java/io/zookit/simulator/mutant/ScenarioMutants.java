package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The mutants that random runs detect too rarely for a seed search. Each has a scripted scenario. */
public final class ScenarioMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.RESUMED_DURING_AN_UPGRADE_WITHOUT_A_BARRIER,
            List.of(new Edit("pipeline", "MemberSessions", "if (upgraded == null) {", "if (true) {")),
            Mutant.ABSTAINING_MEMBER_LEADS,
            List.of(
                    new Edit("zab", "Looking", "return tally.mayLead(received.leader())", "return true"),
                    new Edit("zab", "Looking", "!election.eligibility().state().mayLead()", "false"),
                    new Edit("zab", "Roles", "voting.mayLead()", "true")),
            Mutant.LEASE_WITHOUT_A_QUORUM,
            List.of(new Edit(
                    "zab",
                    "SyncRounds",
                    "new Response(link, message, requestRound(link))",
                    "new Response(link, message, 0)")),
            Mutant.ANY_FOLLOWER_CONFIRMS_THE_LEADER,
            List.of(new Edit("zab", "SyncRounds", " && members.formsQuorumWith(sender.serverId())", "")),
            Mutant.ACK_OF_NEWLEADER_CONFIRMS_A_SYNC,
            List.of(new Edit("zab", "SyncRounds", "Zxid.counter(zxid) == 0", "false")),
            Mutant.CLOSED_CONNECTION_KEEPS_ITS_CHARGE,
            List.of(new Edit("pipeline", "ClosedConnections", "completing.forEach(responses::abandon);", "")),
            Mutant.UNSYNCED_NOT_NOTED,
            List.of(new Edit("replication", "StorageBridge", "history.values().saveUnsynced(unsynced);", "")),
            Mutant.EXTENDED_WRITE_FORWARDED_TO_ANY_LEADER,
            List.of(new Edit("pipeline", "ExtensionSupport", "return !role.forwards()", "return true")),
            Mutant.MOVE_IGNORES_THE_LATER_CURSOR,
            List.of(new Edit("session-moves", "MoveReplay", "replay.skipTo(request);", "")));

    private ScenarioMutants() {}

    /** Returns whether a mutant belongs to this group. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant)
                || MembershipMutants.EDITS.containsKey(mutant)
                || EarlyCommitMutants.EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
