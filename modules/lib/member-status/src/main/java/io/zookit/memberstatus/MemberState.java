package io.zookit.memberstatus;

import java.util.Locale;

/** The state of a member, as seen from the host that collects the status. */
public enum MemberState {
    /** The member has a leader, or is one. */
    SERVING,
    /** The member responds, but has no leader. It may serve read-only clients, or run standalone. */
    LEADERLESS,
    /** The member is loading its data. */
    STARTING,
    /** The server waits to take over a database whose lease another server holds. */
    STANDBY,

    /** The host refuses the connection, so no server is running there. */
    DOWN,
    /** There is no response: the host is lost, the network is partitioned, or the process is frozen. */
    UNREACHABLE,
    /** The member may be running, but cannot be queried. */
    UNKNOWN;

    /** Returns the name used in output. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
