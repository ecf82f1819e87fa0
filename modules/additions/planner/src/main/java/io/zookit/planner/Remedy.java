package io.zookit.planner;

import java.util.Locale;

/** The kind of a {@link Plan}. The codes appear in {@code status --json}, so they must not change. */
public enum Remedy {
    WAIT,
    RAISE_INIT_LIMIT,
    START_VOTERS,
    RECONNECT_MEMBER,
    RECONNECT_ALL,
    /** Forces a quorum on the survivor with the longest log. */
    FORCE_NEWEST,
    UNDO_EDIT,
    APPLY_EDIT,
    VOTE_WITHOUT_DATA,
    RESTORE_DISK,
    UNBLOCK_REPAIR,
    REPAIR,
    /** Keeps the data of the ensemble, and empties the servers that conflict with it. */
    KEEP_LEADER,
    /** Keeps the data of one voter, which the emptied members then elect. */
    EMPTY_OTHERS,
    /** Keeps the data of one server that the others could not elect. */
    FORCE_MEMBER,
    CHECK_SHADOW,
    EMPTY_SHADOW,
    STOP_DUPLICATE,
    QUERY_ALL,
    ADMIT_SERVER;

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
