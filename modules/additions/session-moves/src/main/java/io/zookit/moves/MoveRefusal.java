package io.zookit.moves;

import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;

/** Why a member refuses a relay's move, as the kind, the flags and the text of a notice. */
record MoveRefusal(Kind kind, int flags, String reason) {
    /** Returns a refusal after which the relay may try this member again. */
    static MoveRefusal temporary(String reason) {
        return new MoveRefusal(Kind.LEAVE, 0, reason);
    }

    /** Returns a refusal after which the relay should try only other members. */
    static MoveRefusal permanent(String reason) {
        return new MoveRefusal(Kind.LEAVE, RelayNotice.PERMANENT, reason);
    }

    /** Returns a refusal after which the relay must not try any member. */
    static MoveRefusal ofAllMembers(String reason) {
        return new MoveRefusal(Kind.CLOSE, 0, reason);
    }
}
