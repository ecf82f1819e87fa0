package io.zookit.health;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.MemberQuery;
import java.util.Optional;

/** Obtains a member's status through a client session or through another member, instead of with a four-letter command. */
public final class StatusQuery {
    /** Also requests the details that {@code memb} withholds from unauthenticated clients. */
    public static final MemberQuery COMPLETE = new MemberQuery(MemberQuery.Kind.STATUS, 1);

    private StatusQuery() {}

    /** Returns the complete status of the connected server. */
    public static Optional<MemberStatus> complete(ControlChannel channel) throws InterruptedException {
        return complete(channel, MemberQuery.CONNECTED_SERVER);
    }

    /** Returns the complete status of any member, which the connected server relays. */
    public static Optional<MemberStatus> complete(ControlChannel channel, long serverId) throws InterruptedException {
        return status(MemberRound.run(channel, serverId, COMPLETE));
    }

    /** Returns the status in a result, or empty if the query has failed. */
    public static Optional<MemberStatus> status(Fields result) {
        return MemberStatus.parse(result.text("status"));
    }
}
