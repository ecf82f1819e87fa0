package io.zookit.replication;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Consumes the snapshot stream that follows a SNAP packet, as it arrives. Not thread-safe; called sequentially by the
 * code that reads from the connection to the leader.
 */
public interface Incoming {
    /**
     * Consumes the received bytes. Bytes left in the buffer are an incomplete record and are passed again when more
     * have arrived.
     *
     * @return whether the stream is complete; {@link #end} then follows once {@link TransferLink#proceed} has been
     *     called
     * @throws IOException if the data cannot be accepted; the link is then closed
     */
    boolean take(ByteBuffer arrived) throws IOException;

    /**
     * Makes the received data durable. Afterwards the link carries packets again.
     *
     * @throws IOException if that fails; the link is then closed
     */
    void end() throws IOException;

    /**
     * Called once if the link closes before {@link #end} has returned, including when {@link #take} or {@link #end} has
     * thrown.
     */
    void abandoned();
}
