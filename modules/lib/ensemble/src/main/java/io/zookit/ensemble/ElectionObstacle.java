package io.zookit.ensemble;

import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipRules;
import io.zookit.zab.membership.Membership;
import java.util.Optional;

/** The state of a member in an election, from which any thread can determine whether it waits for an operator. */
record ElectionObstacle(boolean conflict, Membership members, KnownMemberships known) {
    /** Returns the cause and the remedy, if there is an obstacle. A readiness check may return at most 200 characters. */
    Optional<String> describe() {
        if (conflict) {
            return Optional.of(Fork.CONFLICT_ADVICE);
        }
        return MembershipRules.missingQuorum(members.toText(), known)
                .map(details ->
                        "the server lines include no quorum of the previous voters. List enough of those, or, if they are stopped"
                                + " for good, run zkTool.sh stored-membership --replace on each remaining member");
    }
}
