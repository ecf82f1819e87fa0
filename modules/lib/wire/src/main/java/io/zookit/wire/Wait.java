package io.zookit.wire;

/**
 * The current reason why a member does not serve.
 *
 * @param detail the servers or values concerned, or an empty string. Anyone may read it, so it has no addresses or paths
 * @param logDetail a sentence that only the log shows, without the final period, or an empty string
 */
public record Wait(WaitReason reason, String detail, String logDetail) {
    /** The state at the start of each election. */
    public static final Wait ELECTING = WaitReason.ELECTING.with("");

    public Wait withLogDetail(String sentence) {
        return new Wait(reason, detail, sentence);
    }

    /** Returns the {@link #text} with the detail for the log. */
    public String logText() {
        return logDetail.isEmpty() ? text() : text() + ". " + logDetail;
    }

    /** Returns the cause, the remedy and the entry in the runbook, as sentences without the final period. */
    public String text() {
        return reason.cause() + (detail.isEmpty() ? "" : ": " + detail) + ". Remedy: " + reason.remedy() + " See "
                + reason.code() + " in docs/runbook.md";
    }
}
