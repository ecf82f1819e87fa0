package io.zookit.replication;

import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.io.OutputStream;

/**
 * The buffered output of a connection to another server, for packets and raw bytes. Not thread-safe; used only by the
 * code that writes to that connection.
 */
public interface TransferOutput {
    /** Writes a packet. */
    void write(QuorumMessage message) throws IOException;

    /** Returns the stream for raw bytes, which shares its buffer with the packets. */
    OutputStream raw();
}
