package io.zookit.zab.vote;

/** A signal in a vote. The flags are sent in this order, because members of 1.4.0 recognize a probe only in the first line. */
public enum VoteFlag {
    /** The sender requests a response. */
    PROBE("#probe\n"),
    /** The sender has received nothing from its leader for the heartbeat timeout. */
    LEADER_SILENT("#leaderSilent\n"),
    /** The voters without data may elect the sender's candidate at once. */
    NEEDS_ABSTAINERS("#needsAbstainers\n"),
    /** The sender's log has another transaction where the receiver's last standalone run with writes starts. */
    LACKS_RUN("#lacksRun\n"),
    /** The sender's log ends in a standalone run of the receiver, and has the first transaction of that run. */
    HAS_RUN("#hasRun\n");

    final String line;

    VoteFlag(String line) {
        this.line = line;
    }
}
