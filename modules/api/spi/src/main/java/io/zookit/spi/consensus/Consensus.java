package io.zookit.spi.consensus;

import java.util.Arrays;
import java.util.List;

/**
 * A consensus protocol, which decides when a transaction is committed. An implementation calls the local server through
 * {@link Replica} to report role changes, append transactions to the log, and report the highest committed zxid.
 *
 * <p>On a leader, each transaction passes through {@link #propose}, {@link Replica#log}, {@link #logged} and
 * {@link Replica#committed}, in that order. No message that promises durability may leave the server before the call of
 * {@link #logged}, because ZAB requires the write to disk to precede the acknowledgment.
 */
public interface Consensus extends AutoCloseable {
    /**
     * Starts the consensus. The replica's state includes every transaction up to {@code lastZxid}.
     *
     * @param replica the local replica
     * @param lastZxid the newest zxid in the log and the state, or 0 if there is none
     */
    void start(Replica replica, long lastZxid);

    /**
     * Proposes a transaction. Called by the state thread (the thread that currently owns the replicated state) while
     * the role is {@link Role#LEADING}. Must not block.
     *
     * @param zxid the zxid that follows the last proposed one
     * @param record the serialized transaction, which is never modified afterwards
     */
    void propose(long zxid, byte[] record);

    /**
     * Like {@link #propose(long, byte[])}, for a transaction in a range of an array. The caller may reuse the array
     * after this method returns. During the call, the range may be passed only to
     * {@link Replica#log(long, byte[], int, int)}.
     *
     * @param offset the start of the transaction in the array
     * @param length the length of the transaction in bytes
     */
    default void propose(long zxid, byte[] bytes, int offset, int length) {
        propose(zxid, Arrays.copyOfRange(bytes, offset, offset + length));
    }

    /**
     * Reports that every transaction up to {@code zxid} is durable in the local log. Called by the log thread, once for
     * each group of transactions that it syncs.
     */
    void logged(long zxid);

    /**
     * Returns the value of {@code Mode:} in the response to {@code srvr}, such as {@code standalone} or {@code leader}.
     * Thread-safe.
     */
    String mode();

    /**
     * Returns the reasons, visible in this server's configuration, why other members will probably reject it. Each
     * reason is one line that includes the fix. These problems do not stop startup; {@code check-config} reports them.
     * Called before {@link #start}.
     */
    default List<String> joinProblems() {
        return List.of();
    }

    /** Stops participating in the consensus protocol. Idempotent. */
    @Override
    void close();
}
