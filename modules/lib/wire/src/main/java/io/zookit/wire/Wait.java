package io.zookit.wire;

/**
 * The current reason why a member does not serve.
 *
 * @param detail the servers or values concerned, or an empty string. Anyone may read it, so it has no addresses or paths
 */
public record Wait(WaitReason reason, String detail) {
    /** The state at the start of each election. */
    public static final Wait ELECTING = WaitReason.ELECTING.with("");

    /** Returns the cause, the remedy and the entry in the runbook, as sentences without the final period. */
    public String text() {
        return reason.cause() + (detail.isEmpty() ? "" : ": " + detail) + ". Remedy: " + reason.remedy() + " See "
                + reason.code() + " in docs/runbook.md";
    }
}
