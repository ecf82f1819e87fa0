package io.zookit.wire;

import java.util.stream.Collectors;

/**
 * The current reason why a member does not serve.
 *
 * @param detail the servers or values concerned, or an empty string. Anyone may read it, so it has no addresses or paths
 * @param logDetail a sentence that only the log shows, without the final period, or an empty string
 * @param observer whether the member is an observer, which needs other remedies than a voter
 */
public record Wait(WaitReason reason, String detail, String logDetail, boolean observer) {
    /** The state at the start of each election. */
    public static final Wait ELECTING = WaitReason.ELECTING.with("");

    /** The end of the detail if no connection to the leader's quorum port could be opened. Part of the wire format of a member's status. */
    public static final String UNREACHABLE = ", is unreachable";

    /** The end of the detail if the leader has closed that connection. Part of the wire format of a member's status. */
    public static final String CLOSED = ", was closed";

    public Wait withLogDetail(String sentence) {
        return new Wait(reason, detail, sentence, observer);
    }

    public Wait ofObserver(boolean isObserver) {
        return new Wait(reason, detail, logDetail, isObserver);
    }

    /** Returns the {@link #text} with the detail for the log. */
    public String logText() {
        return logDetail.isEmpty() ? text() : text() + ". " + logDetail;
    }

    /** Returns the cause with its detail, as a sentence without the final period. */
    public String diagnosis() {
        return reason.cause() + (detail.isEmpty() ? "" : ": " + detail);
    }

    /** Returns a sentence for each alternative. */
    public String remedy() {
        return reason.remedies(observer).stream().map(Remedy::sentence).collect(Collectors.joining(" "));
    }

    /** Returns the cause, the remedy and the entry in the runbook, as sentences without the final period. */
    public String text() {
        return diagnosis() + ". Remedy: " + remedy() + " See " + reason.code()
                + " in docs/runbook.md, and run zkTool.sh status for a plan for the whole ensemble";
    }
}
