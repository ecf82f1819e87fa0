package io.zookit.wire;

import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why a member cannot join. A member reports the last two, and a comparison of the reports shows the others. The codes appear in {@code status --json}, so they must not change. */
public enum JoinFailure {
    /** Another server is the member with this id, as after a machine was cloned. */
    DUPLICATE_ID,
    /** The member's voters or their addresses differ from those of the leader or, without a leader, of another member. */
    SERVER_LINES_DIFFER,
    /** The leader's quorum port accepts no connection from the member. */
    LEADER_UNREACHABLE,
    /** The leader closes the connection, and logs why. */
    CONNECTION_CLOSED;

    /** Returns the code of a failure, or an empty string for none. */
    public static String code(@Nullable JoinFailure failure) {
        return failure == null ? "" : failure.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the failure with a code, or {@code null} if there is none. */
    public static @Nullable JoinFailure parse(String code) {
        return Stream.of(values())
                .filter(failure -> code(failure).equals(code))
                .findFirst()
                .orElse(null);
    }
}
