package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants in the distribution of the session secret. */
final class SecretMutants {
    static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.PUBLIC_PASSWORD_OPENS_A_PROTECTED_SESSION,
            List.of(new Edit("session", "EnsemblePasswords", " && !protects(sessionId));", ");")),
            Mutant.SECRET_IGNORES_LEGACY_MEMBERS,
            List.of(new Edit(
                    "session",
                    "SecretCoordinator",
                    "id -> hasReported(id, condition)",
                    "id -> members.isLegacy(id) || hasReported(id, condition)")),
            Mutant.NEW_ENSEMBLE_WAITS_FOR_ALL_MEMBERS,
            List.of(new Edit(
                    "session",
                    "SecretCoordinator",
                    "&& !members.hasLegacy()",
                    "&& members.connected().equals(members.listed())")),
            Mutant.NEW_LEADER_GENERATES_ANOTHER_SECRET,
            List.of(
                    new Edit(
                            "session",
                            "SecretCoordinator",
                            "secret = EnsembleSecret.merge(secret, report.secret());",
                            ""),
                    new Edit(
                            "session",
                            "EnsemblePasswords",
                            "EnsembleSecret.merge(decision.secret(), secret)",
                            "decision.secret()")),
            Mutant.MEMBER_WITHOUT_THE_SECRET_REPORTS_AN_EXPIRY,
            List.of(
                    new Edit(
                            "pipeline",
                            "MemberSessions",
                            "!passwords.canDecide(sessionId, validPassword, session != null)",
                            "false"),
                    new Edit(
                            "pipeline",
                            "SecretDistribution",
                            "holdEndMillis != Long.MAX_VALUE && server.role().serves()",
                            "false")),
            Mutant.ROLLBACK_KEEPS_CLIENTS_CONNECTED,
            List.of(new Edit("pipeline", "PasswordRollback", ".forEach(outdated::add);", ".count();")));

    private SecretMutants() {}
}
