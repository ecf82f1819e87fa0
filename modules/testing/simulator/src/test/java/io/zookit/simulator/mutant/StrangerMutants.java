package io.zookit.simulator.mutant;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants in the admission of servers to the quorum port. */
public final class StrangerMutants {
    static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            zab(Mutant.ANY_RESPONSE_IS_A_SIGNATURE, "AdmissionRule", "!secret.isEmpty() && ", ""),
            zab(
                    Mutant.TOKEN_TRAVELS_ON_THE_LINK,
                    "LearnerGate",
                    "token = effects.newNonce();",
                    "token = applicant.nonce;"),
            zab(
                    Mutant.OLDER_RELEASE_NEEDS_NO_PROOF,
                    "AdmissionRule",
                    "return applies() ||",
                    "return (canProve && applies()) ||"),
            zab(
                    Mutant.NEW_ENSEMBLE_ADMITS_ANY_SERVER_AT_FIRST,
                    "AdmissionRule",
                    "state.protectsData() && log.lastZxid() == 0",
                    "false"),
            zab(
                    Mutant.STRANGER_STAYS_CONNECTED,
                    "LearnerGate",
                    "applicant.withheld == null && mustPass(applicant)",
                    "false"),
            zab(Mutant.LEARNER_IGNORES_THE_RULE, "MembershipProof", "rule.merge(challenge.state());", ""),
            zab(Mutant.RULE_IS_NOT_STORED, "AdmissionRule", "effects.saveAdmission(state);", ""),
            zab(
                    Mutant.UNPROVEN_SERVER_LISTS_ANOTHER,
                    "LearnerGate",
                    "applicant.lacksSecret = true;",
                    "applicant.lacksSecret = true; applicant.entries = ListedServers.parse(proof.entries());"),
            zab(Mutant.FORGED_MEMBERSHIP_IS_ADOPTED, "VotedMembershipCheck", "? !offered.isEmpty()", "? false"),
            zab(
                    Mutant.EMPTY_SERVER_ADOPTS_A_FORGED_MEMBERSHIP,
                    "VotedMembershipCheck",
                    ": log.lastZxid() == 0",
                    ": false"),
            zab(Mutant.WIPED_MEMBER_GETS_NO_TOKEN, "MembershipProof", "respond(tokens);", ""),
            zab(Mutant.SECRET_IS_NO_PROOF, "LearnerGate", "rule.isSigned(text, proof.words()) ||", ""),
            pipeline(Mutant.PROTECTED_PROPOSAL_GOES_UNNOTICED, "ProposeStage", "listener.accept(txn);", ""),
            pipeline(Mutant.CREDENTIALS_PROTECT_NOTHING, "MemberVerification", "= requiresCredentials ||", "="),
            pipeline(Mutant.RULE_NEVER_STARTS, "SecretLeader", "verification.start();", ""),
            entry(
                    Mutant.RULE_STARTS_DURING_AN_UPGRADE,
                    List.of(new Edit(
                            "session", "SecretCoordinator", ": allReport(members, Report::verifies);", ": true;"))));

    private StrangerMutants() {}

    /** Returns whether a mutant is one of these. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    private static Map.Entry<Mutant, List<Edit>> zab(Mutant mutant, String type, String from, String to) {
        return entry(mutant, List.of(new Edit("zab", type, from, to)));
    }

    private static Map.Entry<Mutant, List<Edit>> pipeline(Mutant mutant, String type, String from, String to) {
        return entry(mutant, List.of(new Edit("pipeline", type, from, to)));
    }
}
