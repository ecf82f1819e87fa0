package io.zookit.assembly.faults;

import java.util.Locale;

/**
 * One fault of a {@link FaultSchedule}.
 *
 * @param choice selects among the members that fit the target, among the successors of a leader, and the {@link FileFault}
 */
public record Fault(Kind kind, Target target, int choice) {
    /** What happens to the target. */
    public enum Kind {
        KILL("killed"),
        /** Killed, and restarted with an empty data directory. */
        WIPE("killed and wiped"),
        PAUSE("paused"),
        /** The connections to the other members are closed, and new ones are refused. */
        CUT("disconnected"),
        /** Only the connections between the target, a follower, and the leader are cut. */
        CUT_FROM_LEADER("disconnected from the leader only"),
        /** No message arrives in either direction, and the connections stay open. */
        SILENCE("silently partitioned"),
        SILENCE_OUTBOUND("unable to send"),
        SILENCE_INBOUND("unable to receive"),
        DELAY("on a slow network"),
        SLOW_DISK("with slow syncs"),
        STALLED_DISK("with stalled syncs"),
        /** The leader transfers its role. If a voter runs Apache ZooKeeper, the leader is stopped and restarted instead. */
        TRANSFER("transferred"),
        /** The target is drained. If it cannot be, as on Apache ZooKeeper, it is stopped and restarted. */
        DRAIN("drained"),
        /** A reconfiguration turns a voter into an observer or the reverse, and a second one undoes that. */
        RECONFIGURATION("reconfigured"),
        /** Killed, and restarted with a damaged file. */
        DAMAGE_WHILE_DOWN("killed and damaged"),
        /** A file is damaged. After the background check, the member is killed and restarted. */
        DAMAGE_WHILE_RUNNING("damaged while running"),
        /** Killed, and restarted with a wrong znode in valid files. Needs Zookit on all members, and links if the target leads. */
        DIVERGENCE("diverged"),
        /** A follower is stopped some time before the other faults of its step start. */
        MAINTENANCE("down"),
        /** The process runs for only a fifth of every second. */
        THROTTLE("throttled"),
        LATENCY("with 80 ms of latency"),
        /** A client of the target writes values of 1 MB as fast as it can. */
        LARGE_WRITES("under large writes");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        boolean needsLinks() {
            return switch (this) {
                case CUT, CUT_FROM_LEADER, SILENCE, SILENCE_OUTBOUND, SILENCE_INBOUND, DELAY, LATENCY -> true;
                default -> false;
            };
        }

        boolean needsOperator() {
            return this == TRANSFER || this == DRAIN || this == RECONFIGURATION;
        }

        boolean damagesAFile() {
            return this == DAMAGE_WHILE_DOWN || this == DAMAGE_WHILE_RUNNING;
        }

        boolean needsSlowDisk() {
            return this == SLOW_DISK || this == STALLED_DISK;
        }
    }

    /** The members that a fault affects, by their roles when it starts. */
    public enum Target {
        LEADER,
        FOLLOWER,
        OBSERVER,
        ALL
    }

    public Fault(Kind kind, Target target) {
        this(kind, target, 0);
    }

    /** Returns whether the fault gives no member a reason to close a client connection. */
    boolean keepsConnections() {
        return kind == Kind.SLOW_DISK || (kind == Kind.STALLED_DISK && target == Target.ALL);
    }

    @Override
    public String toString() {
        return (target == Target.ALL ? "all members" : target.name().toLowerCase(Locale.ROOT)) + " " + kind.text
                + (kind.damagesAFile() ? " (" + FileFault.of(choice) + ")" : "");
    }
}
