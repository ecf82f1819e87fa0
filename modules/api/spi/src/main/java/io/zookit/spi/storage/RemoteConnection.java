package io.zookit.spi.storage;

import java.util.Map;

/**
 * One connection of a {@link RemoteByteStorage} to its data, which consists of a lease and blobs. The <em>lease</em> is a
 * line of up to 200 ASCII characters that only the server interprets. A <em>blob</em> is a sequence of bytes that grows at
 * its end, such as one row for each append. Its name has up to 200 lowercase letters, digits, dots and slashes.
 *
 * <p>Each of the three changes is one transaction. It locks the lease, compares it with its first argument, and keeps the
 * lock until it commits. If the lease differs, it changes nothing and returns false. If it returns true, the change is
 * durable, whatever the defaults of the database are. If it throws, the change may happen completely, even later, or not
 * at all. Each read sees all changes that any connection has committed before it.
 *
 * <p>One thread at a time uses a connection. After an exception, the server only closes it.
 */
public interface RemoteConnection {
    /** Returns the lease, or an empty string if none has been stored. */
    String lease() throws Exception;

    /**
     * Replaces the lease. Of several concurrent calls that expect the same lease, only one succeeds.
     *
     * @param expected the current lease, or an empty string to store the first one
     * @param next a different lease, which is not empty
     */
    boolean replaceLease(String expected, String next) throws Exception;

    /**
     * Appends to a blob. Every write of a client waits for this call, so it should take one round trip.
     *
     * @param lease the current lease, which is not empty
     * @param offset the current length of the blob; 0 creates it
     * @param bytes between one byte and a few megabytes more than the largest znode
     */
    boolean append(String lease, String blob, long offset, byte[] bytes) throws Exception;

    /**
     * Shortens a blob. Also returns true if the lease matches and there is nothing to remove.
     *
     * @param lease the current lease, which is not empty
     * @param length an offset at which an append began or ended; 0 deletes the blob
     */
    boolean truncate(String lease, String blob, long length) throws Exception;

    /** Returns the length of each blob by its name. The time should not depend on the number of appends. */
    Map<String, Long> lengths() throws Exception;

    /**
     * Reads the next part of a blob. Return the bytes of consecutive appends together, up to about a megabyte, because a
     * startup may read millions of them.
     *
     * @param offset where an append began, or where the previous part ended
     * @return at least one byte; none if the offset is the end, or the blob does not exist
     */
    byte[] read(String blob, long offset) throws Exception;

    /** Closes the connection, which may be broken. */
    void close() throws Exception;
}
