package io.zookit.memberstatus;

import io.zookit.wire.Wait;

/** The message of a member that waits. It has no remedy, because the right one depends on the state of the other members. */
public final class WaitMessage {
    private WaitMessage() {}

    /** Returns the cause and where to find the remedy, as sentences without the final period. */
    public static String of(Wait wait) {
        return wait.diagnosis() + ". See " + wait.reason().code()
                + " in docs/runbook.md, and run zkTool.sh status for a plan";
    }
}
