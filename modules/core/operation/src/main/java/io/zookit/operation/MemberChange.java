package io.zookit.operation;

import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;

/** Validates a reconfiguration request and computes the new membership. Called on the state thread. */
@FunctionalInterface
public interface MemberChange {
    /**
     * Returns the new membership, or the reason for refusing the request.
     *
     * @param zxid the zxid of the transaction that would carry the change
     */
    MembershipAnswer respond(MembershipRequest request, long zxid);

    /** Reports that the client of a refused request may change the membership. The servers that it names may then join. */
    default void refusedDespitePermission(MembershipRequest request) {}
}
