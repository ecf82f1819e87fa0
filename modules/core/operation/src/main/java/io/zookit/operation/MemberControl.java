package io.zookit.operation;

import io.zookit.model.ErrorCode;

/** Executes the administrative requests to an ensemble member, after they have been authorized. Called on the state thread. */
public interface MemberControl {
    /** The control of a standalone server, which supports no request. */
    MemberControl NONE = new MemberControl() {};

    /** Returns whether this server is the ensemble member with the given id. */
    default boolean hasId(long serverId) {
        return false;
    }

    /** Starts to transfer the leadership, and returns OK or the error code without waiting for the result. */
    default ErrorCode transferLeadership(long target, Caller caller) {
        return ErrorCode.UNIMPLEMENTED;
    }

    /** Starts or ends draining, and returns OK or the error code. */
    default ErrorCode drain(boolean draining, Caller caller) {
        return ErrorCode.UNIMPLEMENTED;
    }
}
