package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that detect or repair damaged and diverged data incorrectly. */
public final class RepairMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            entry(
                    Mutant.LOG_NOT_COMPARED_WITH_THE_DURABLE_POSITION,
                    List.of(new Edit("integrity", "IntegrityCheck", "endOfLog(values).ifPresent(found::add);", ""))),
            entry(
                    Mutant.DAMAGED_MEMBER_VOTES,
                    List.of(new Edit(
                            "zab", "Eligibility", "Membership.NO_SERVER, 0, Math.max(1,", "id, 0, Math.max(1,"))),
            entry(
                    Mutant.SET_ASIDE_WITHOUT_A_QUORUM,
                    List.of(
                            new Edit(
                                    "zab",
                                    "Looking",
                                    "settled.put(serverId, received);",
                                    "if (election.eligibility().isDamaged() && storage.maySetAside()) { transitions.setDataAside(); return; } settled.put(serverId, received);"))),
            entry(
                    Mutant.SET_ASIDE_WITHOUT_ROOM,
                    List.of(new Edit("integrity", "DataRepair", "location.obstacle()", "Optional.empty()"))),
            entry(
                    Mutant.REPAIR_LOSES_THE_ACCEPTED_EPOCH,
                    List.of(new Edit(
                            "integrity",
                            "DataRepair",
                            "withoutHistory(acceptedEpoch, membership)",
                            "withoutHistory(0, membership)"))),
            entry(
                    Mutant.REPAIR_LOSES_THE_MEMBERSHIP,
                    List.of(new Edit(
                            "integrity",
                            "DataRepair",
                            "withoutHistory(acceptedEpoch, membership)",
                            "withoutHistory(acceptedEpoch, \"\")"))),
            entry(
                    Mutant.REPAIR_LEAVES_NO_SYNC_MARK,
                    List.of(new Edit(
                            "integrity",
                            "DataRepair",
                            "saveInitial(kept);",
                            "saveInitial(kept); fresh.values().record().saveUnsynced(Unsynced.NO);"))),
            entry(
                    Mutant.DIVERGENCE_DECIDED_WITHOUT_A_QUORUM,
                    List.of(new Edit("pipeline", "DigestEvidence", "isQuorum.test(group)", "!group.isEmpty()"))),
            entry(
                    Mutant.LEADER_EXEMPT_FROM_DIVERGENCE,
                    List.of(new Edit(
                            "pipeline",
                            "DivergenceMonitor",
                            "!against.isEmpty()",
                            "!against.isEmpty() && !server.role().leads()"))),
            entry(
                    Mutant.COMMIT_FLOOR_AHEAD_OF_THE_LOG,
                    List.of(new Edit("zab", "CommitFloor", "Math.min(zxid, log.durableZxid())", "zxid"))),
            entry(
                    Mutant.POSITION_AHEAD_OF_THE_LOG,
                    List.of(new Edit("integrity", "DataRepair", "reached(logged)", "reached(logged + 1)"))),
            entry(
                    Mutant.SCRUBBER_WRITES_NO_SNAPSHOT,
                    List.of(new Edit("integrity", "Scrubber", "damage.isEmpty() || replace(damage.get())", "true"))));

    private RepairMutants() {}

    /** Returns whether a mutant needs the seeds whose servers repair themselves. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
