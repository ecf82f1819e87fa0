package io.zookit.spi.protocol;

import io.zookit.model.ErrorCode;
import java.util.List;

/**
 * A write request of a protocol extension, decoded and ready to run. It expands into standard znode changes, which the
 * server applies atomically under one zxid. This is a preview API.
 */
public interface ExtendedWrite {

    /** Returns the path to which rate limits, usage statistics and the audit record of a failure attribute the request. */
    String path();

    /**
     * Makes any number of changes, including none. Runs on the state thread of the leader and must not block.
     *
     * @return OK, or an error code, which discards all changes
     */
    ErrorCode execute(WriteView tree);

    /** Writes the response body after a success. Runs on the client's server, which may not have run {@link #execute}, so it can use only the request. */
    default void respond(ResponseWriter response) {}

    /**
     * Like {@link #respond(ResponseWriter)}, for a write that returns a result. The server calls only this method.
     *
     * @param changes the successful changes that {@link #execute} made, in order
     */
    default void respond(List<AppliedChange> changes, ResponseWriter response) {
        respond(response);
    }

    /** Returns whether the request may add data, in which case it is refused while disk space is low. */
    default boolean grows() {
        return true;
    }

    /** Returns whether the request may create an ephemeral znode, which needs a global session. */
    default boolean createsEphemeral() {
        return false;
    }
}
