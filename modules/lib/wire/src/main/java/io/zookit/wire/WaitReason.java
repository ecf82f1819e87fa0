package io.zookit.wire;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a running member does not vote, lead or serve, and what the operator can do. The log, {@code status}, {@code /readyz}, the
 * console and {@code check-config} all print these texts.
 *
 * <p>Each sentence of a remedy is one alternative, and states the writes that it loses. {@code WaitReasonsIT} causes each reason,
 * and executes the printed remedy.
 */
public enum WaitReason {
    ELECTING("An election is in progress", "Wait."),

    SYNCHRONIZING(
            "A leader is elected, and the data is being synchronized",
            "Wait. If that restarts repeatedly, raise initLimit, and restart all members."),

    NO_QUORUM(
            "No quorum",
            "Start the voters that are down. If they are running, " + Steps.CONNECT + " If they are lost for good, "
                    + Steps.FORCE),

    NO_PREVIOUS_QUORUM(
            "The edited server lines have no quorum of the previous voters, which may have later writes",
            "Start the voters that are down."
                    + " Otherwise list a quorum of the previous voters in every zoo.cfg, and restart all members."
                    + " If they are lost for good, stop all members,"
                    + " run zkTool.sh stored-membership --replace CONFIG on each member with data, and start all members;"
                    + " writes that they lack are lost."),

    VOTERS_ABSTAIN(
            "Too few of the running voters take part in the election",
            "Start the voters that are down. If another member reports a different reason, follow its remedy."),

    CANNOT_JOIN(
            "Enough voters respond, but this server can neither lead nor follow",
            "If another member reports a different reason, follow its remedy. Otherwise " + Steps.CONNECT),

    MISSING_DATA(
            "Not voting in leader elections, because this server's data is missing or incomplete",
            "Start the voters that are down. If no further voter can start, stop this server,"
                    + " create the file initialize in its dataDir, and start it; writes that the running members lack are lost."),

    STORAGE_STALLED(
            "Not voting in leader elections, because this server's storage does not complete writes",
            "Restore the disk of dataDir and dataLogDir."),

    CONFLICT_WITH_LEADER(
            "Conflicting data in the ensemble, whose leader does not continue this server's history",
            Steps.KEEP_LEADERS_DATA + " To keep this server's data, " + Steps.EMPTY_OTHERS),

    CONFLICT_WITHOUT_LEADER(
            "Conflicting data in the ensemble, which has no leader",
            "Start the voters that are down. If they are running, choose the member whose data to keep, "
                    + Steps.EMPTY_OTHERS
                    + " If they are lost for good, choose the member whose data to keep, stop all members,"
                    + " run zkTool.sh force-quorum CONFIG on that member, and start it; writes that it lacks are lost."),

    REPAIR_NEEDS_LEADER(
            "The repair of this server's data needs a leader",
            "Start the voters that are down. If no majority with intact data can start, " + Steps.FORCE),

    REPAIR_NOT_AUTOMATIC(
            "The repair of this server's data needs an operator", "If the disk is healthy, " + Steps.RESYNC + "."),

    REPAIR_BLOCKED(
            "The repair cannot set this server's data aside", "Correct that cause, stop this server, and start it."),

    REPAIR_WOULD_LOSE_DATA(
            "Conflicting data in the ensemble, so a repair could lose the only copy",
            Steps.KEEP_LEADERS_DATA + " To keep this server's data, stop all members,"
                    + " run zkTool.sh force-quorum CONFIG on this server, and start it; writes that it lacks are lost."),

    SHADOW_WITHOUT_LEADER(
            "This shadow follows no leader",
            "If it is not pausing, check its credentials and its access to the election and quorum ports."
                    + " If the ensemble was restored or replaced, stop this server, move its data away except myid, and start it.");

    /** The steps that several remedies share. */
    private static final class Steps {
        static final String CONNECT = "open the election and quorum ports, give all members the same server lines"
                + " and security settings, and restart those that you have changed.";
        static final String FORCE =
                "stop all members, run zkTool.sh force-quorum CONFIG on the member with the highest zxid,"
                        + " and start it; writes that it lacks are lost.";
        static final String RESYNC = "stop this server, run zkTool.sh resync CONFIG --server ADDRESSES, and start it";
        static final String KEEP_LEADERS_DATA =
                "To keep the leader's data, " + RESYNC + "; writes that the leader lacks are lost.";
        static final String EMPTY_OTHERS = "stop the other members, move their data away except myid, and start them;"
                + " writes that only they have are lost.";
    }

    private final String cause;
    private final String remedy;

    WaitReason(String cause, String remedy) {
        this.cause = cause;
        this.remedy = remedy;
    }

    /** Returns the reason with a {@link #code}, if this build defines it. */
    public static Optional<WaitReason> parse(String code) {
        return Stream.of(values()).filter(reason -> reason.code().equals(code)).findFirst();
    }

    /** Returns the name in status reports and in the runbook. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a sentence without the final period. */
    String cause() {
        return cause;
    }

    public String remedy() {
        return remedy;
    }

    /** Returns a wait for this reason, with a phrase that names the servers or values concerned. */
    public Wait with(String detail) {
        return new Wait(this, detail, "");
    }
}
