package io.zookit.spi.consensus;

import java.util.Arrays;

/** The callbacks through which a {@link Consensus} drives the local server. None of them blocks. */
public interface Replica {
    /**
     * Reports a role change. Thread-safe.
     *
     * @param role the new role
     * @param epoch the epoch of the new role, which is used in the zxids that this server proposes
     */
    void roleChanged(Role role, long epoch);

    /**
     * Queues a transaction for the log; {@link Consensus#logged} reports when it is durable. Called in zxid order, by one
     * thread at a time. A standalone server calls it from within {@link Consensus#propose}, and a member from its consensus thread.
     *
     * @param zxid the zxid of the transaction
     * @param record the serialized transaction
     * @throws IllegalStateException if the zxid does not directly follow the previous one
     */
    void log(long zxid, byte[] record);

    /**
     * Queues the array range that is currently being passed to {@link Consensus#propose(long, byte[], int, int)} for
     * the log. The proposer keeps those bytes unchanged until they are in the log.
     */
    default void log(long zxid, byte[] bytes, int offset, int length) {
        log(zxid, Arrays.copyOfRange(bytes, offset, offset + length));
    }

    /**
     * Reports that every transaction up to {@code zxid} is committed. The replica applies them in order and responds to
     * their clients. Thread-safe.
     *
     * @throws IllegalStateException if the zxid is below an earlier commit or was not logged, or if a standalone server has not
     *     reported it as durable
     */
    void committed(long zxid);
}
