package io.zookit.spi.storage;

/**
 * A byte storage whose data is on a database server. A standalone server on it needs no volume. A member of an ensemble
 * refuses it, because members that share a database have no independent copies.
 *
 * <p>The plugin only opens connections, and translates each call of a {@link RemoteConnection} into one transaction. The
 * server adds the formats, the lease that admits one server at a time, the reconnects and the repetition of interrupted
 * changes. The plugin must therefore neither reconnect nor retry. Must be thread-safe.
 */
public interface RemoteByteStorage {
    /** Returns the database and the name of the data for messages, without I/O and without a password. */
    String location();

    /**
     * Returns how long a server may serve after it has sent a renewal of its lease. It sends five in that time, and a
     * successor waits a quarter longer. A longer lease hides longer outages of the database, but delays each takeover.
     */
    default long leaseMillis() {
        return 5_000;
    }

    /**
     * Opens a new connection to the primary database, and creates any missing tables. Other processes may do the same
     * concurrently.
     *
     * @param timeoutMillis how long this call, and each call of the connection, may wait for the database to respond. The
     *     database must also end a transaction of this connection that has been idle for so long, because a frozen server
     *     would otherwise keep the lease locked
     */
    RemoteConnection connect(int timeoutMillis) throws Exception;

    /**
     * Returns whether a new connection may succeed later, as after a lost connection, a timeout, a restart or a failover of
     * the database, or while its disk is full. The server then waits and retries. Any other failure, such as a wrong
     * password, stops it.
     *
     * @param failure what {@link #connect} or a method of the connection has thrown
     */
    boolean isTemporary(Exception failure);
}
