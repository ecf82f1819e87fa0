package io.zookit.health;

import io.zookit.health.MemberStatus.Field;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Why a member cannot join, as far as the reports show it. The codes appear in {@code status --json}, so they must not change. */
public enum JoinFailure {
    /** Another server is the member with this id, as after a machine was cloned. */
    DUPLICATE_ID,
    /** The member's voters or their addresses differ from those of the leader or, without a leader, of another member. */
    SERVER_LINES_DIFFER,
    /** The leader's quorum port accepts no connection from the member. */
    LEADER_UNREACHABLE,
    /** The leader closes the connection, and logs why. */
    CONNECTION_CLOSED;

    /** Adds the cause to the report of a member that cannot join, unless it has one. */
    static Observation explain(Observation seen, List<Observation> all) {
        return seen.report().waitsFor(WaitReason.CANNOT_JOIN) && !seen.report().has(Field.WAIT_CAUSE)
                ? find(seen, all)
                        .map(failure -> seen.with(Field.WAIT_CAUSE, failure))
                        .orElse(seen)
                : seen;
    }

    private static Optional<JoinFailure> find(Observation seen, List<Observation> all) {
        List<Observation> references = Assessment.leader(all).map(List::of).orElse(all);
        if (references.stream().anyMatch(other -> ServerLineCheck.differ(seen.report(), other.report()))) {
            return Optional.of(SERVER_LINES_DIFFER);
        }
        String diagnosis = Objects.requireNonNullElse(seen.report().text(Field.WAIT_DIAGNOSIS), "");
        if (diagnosis.endsWith(Wait.UNREACHABLE)) {
            return Optional.of(LEADER_UNREACHABLE);
        }
        return diagnosis.endsWith(Wait.CLOSED) ? Optional.of(CONNECTION_CLOSED) : Optional.empty();
    }
}
