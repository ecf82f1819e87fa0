package io.zookit.replication;

import java.io.IOException;

/**
 * A snapshot or log range that is sent to a learner in chunks, as it is read from the storage. Not thread-safe; used
 * only by the code that writes to the learner's connection.
 */
public interface Outgoing extends AutoCloseable {
    /**
     * Writes the next chunk.
     *
     * @return whether more chunks follow
     * @throws IOException if the transfer cannot continue; the link is then closed
     */
    boolean writeNext(TransferOutput out) throws IOException;

    /** Releases the transfer's resources. Nothing is written afterwards. */
    @Override
    void close();
}
