package io.zookit.consensus.zab;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/**
 * The output of a TLS socket over a {@link NonBlockingChannel}. Records that the channel does not accept wait in a buffer for the next write or
 * flush, so no thread waits for the peer while it holds the TLS socket's write lock. One thread may write at a time, while the reader thread
 * sends alerts and key updates.
 */
final class NonBlockingTlsOutput extends OutputStream {
    /** The plaintext that is encrypted at once. The next part waits until the channel has accepted this one. */
    private static final int PART_BYTES = 32 << 10;

    private final OutputStream tls;
    private final NonBlockingChannel channel;

    /** Guarded by this. */
    private final ByteBuffer unsent = ByteBuffer.allocate(2 * PART_BYTES);

    /** @param tls the output of a TLS socket that writes to {@link #records} */
    NonBlockingTlsOutput(OutputStream tls, NonBlockingChannel channel) {
        this.tls = tls;
        this.channel = channel;
    }

    /** Returns the stream for the encrypted records, which never blocks. */
    OutputStream records() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                append(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                append(bytes, offset, length);
            }
        };
    }

    private synchronized void append(byte[] bytes, int offset, int length) throws IOException {
        if (length > unsent.remaining()) {
            throw new IOException("the peer requests TLS key updates faster than it reads the responses");
        }
        unsent.put(bytes, offset, length);
        send();
    }

    /** Returns whether the channel has accepted all records. */
    private synchronized boolean send() throws IOException {
        try {
            channel.writeNow(unsent.flip());
            return !unsent.hasRemaining();
        } finally {
            unsent.compact();
        }
    }

    /** See {@link PeerStream#writeNow}. */
    boolean writeNow(ByteBuffer bytes) throws IOException {
        while (send()) {
            if (!bytes.hasRemaining()) {
                return true;
            }
            int length = Math.min(PART_BYTES, bytes.remaining());
            tls.write(bytes.array(), bytes.arrayOffset() + bytes.position(), length);
            bytes.position(bytes.position() + length);
        }
        return false;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer source = ByteBuffer.wrap(bytes, offset, length);
        while (!writeNow(source)) {
            channel.awaitWritable();
        }
    }

    @Override
    public void flush() throws IOException {
        while (!send()) {
            channel.awaitWritable();
        }
    }
}
