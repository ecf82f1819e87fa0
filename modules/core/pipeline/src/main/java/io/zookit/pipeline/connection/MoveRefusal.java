package io.zookit.pipeline.connection;

import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;

/** Why a member refuses a relay's move, as the kind, the flags and the text of a notice. */
public record MoveRefusal(Kind kind, int flags, String reason) {
    /** Returns a refusal after which the relay may try this member again. */
    public static MoveRefusal temporary(String reason) {
        return new MoveRefusal(Kind.LEAVE, 0, reason);
    }

    /** Returns a refusal after which the relay should try only other members. */
    public static MoveRefusal permanent(String reason) {
        return new MoveRefusal(Kind.LEAVE, RelayNotice.PERMANENT, reason);
    }

    /** Returns a refusal after which the relay must not try any member. */
    public static MoveRefusal ofAllMembers(String reason) {
        return new MoveRefusal(Kind.CLOSE, 0, reason);
    }
}
