package io.zookit.operation;

import io.zookit.model.ErrorCode;

/** Executes the administrative requests to an ensemble member, after they have been authorized. Called on the state thread. */
public interface MemberControl {
    /** The control of a standalone server, which supports no request. */
    MemberControl NONE = new MemberControl() {
        @Override
        public boolean hasId(long serverId) {
            return false;
        }

        @Override
        public ErrorCode transferLeadership(long target, Caller caller) {
            return ErrorCode.UNIMPLEMENTED;
        }

        @Override
        public ErrorCode drain(boolean draining, Caller caller) {
            return ErrorCode.UNIMPLEMENTED;
        }
    };

    /** Returns whether this server is the ensemble member with the given id. */
    boolean hasId(long serverId);

    /** Starts to transfer the leadership, and returns OK or the error code without waiting for the result. */
    ErrorCode transferLeadership(long target, Caller caller);

    /** Starts or ends draining, and returns OK or the error code. */
    ErrorCode drain(boolean draining, Caller caller);
}
