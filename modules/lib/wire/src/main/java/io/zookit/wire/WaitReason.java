package io.zookit.wire;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a running member does not vote, lead or serve. {@code WaitReasonsIT} causes each reason, and
 * executes the plan that {@code status} derives from it.
 */
public enum WaitReason {
    ELECTING("An election is in progress"),
    SYNCHRONIZING("A leader is elected, and the data is being synchronized"),
    NO_QUORUM("No quorum"),
    NO_PREVIOUS_QUORUM(
            "The edited server.N entries have no quorum of the previous voters, which may have later writes"),
    VOTERS_ABSTAIN("Too few of the running voters take part in the election"),
    CANNOT_JOIN("Enough voters respond, but this server can neither lead nor follow"),
    NOT_ADMITTED("The ensemble protects data, and does not admit this server"),
    MISSING_DATA("Not voting in leader elections, because this server's data is missing or incomplete"),
    STORAGE_STALLED("Not voting in leader elections, because this server's storage does not complete writes"),
    CONFLICT_WITH_LEADER("Conflicting data in the ensemble, whose leader does not continue this server's log"),
    CONFLICT_WITHOUT_LEADER("Conflicting data in the ensemble, which has no leader"),
    REPAIR_NEEDS_LEADER("The repair of this server's data needs a leader"),
    REPAIR_NOT_AUTOMATIC("The repair of this server's data needs an operator"),
    REPAIR_BLOCKED("The repair cannot move this server's data to data.until-TIME"),
    REPAIR_WOULD_LOSE_DATA("Conflicting data in the ensemble, so a repair could lose the only copy"),
    SHADOW_WITHOUT_LEADER("This shadow follows no leader");

    private final String cause;

    WaitReason(String cause) {
        this.cause = cause;
    }

    /** Returns the reason with a {@link #code}, if this build defines it. */
    public static Optional<WaitReason> parse(String code) {
        return Stream.of(values()).filter(reason -> reason.code().equals(code)).findFirst();
    }

    /** Returns the name in status reports and in the runbook. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the member has no known fault of its own, and serves again once enough voters have elected a leader. */
    public boolean awaitsQuorum() {
        return this == ELECTING || this == SYNCHRONIZING || this == NO_QUORUM || this == VOTERS_ABSTAIN;
    }

    /** Returns a sentence without the final period. */
    String cause() {
        return cause;
    }

    /** Returns a wait for this reason, with a phrase that names the servers or values concerned. */
    public Wait with(String detail) {
        return new Wait(this, detail, "", null);
    }
}
