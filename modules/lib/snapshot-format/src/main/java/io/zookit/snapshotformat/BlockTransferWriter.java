package io.zookit.snapshotformat;

import io.zookit.snapshotformat.SnapshotEncoder.Session;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Sends a snapshot to a learner as its stored blocks. Not thread-safe.
 *
 * <pre>
 *   transfer  int MAGIC, any number of SESSION frames, at least one BLOCK frame, an END frame
 *   frame     byte kind, int payload length, int checksum, payload, int checksum
 *   SESSION   long id, int timeoutMillis
 *   BLOCK     a block, unchanged
 *   END       long digest, or nothing if the digest is unknown
 * </pre>
 *
 * <p>Each checksum is the CRC32C of all kinds, lengths and payloads so far, so it also detects a missing, repeated or
 * reordered frame. The first one keeps the learner from buffering input because of a corrupt length.
 */
final class BlockTransferWriter {
    /** Negative, so that it differs from the session count that starts ZooKeeper's transfer. */
    static final int MAGIC = 0xDA4B424C;

    static final int HEADER_BYTES = Byte.BYTES + Integer.BYTES;
    static final int SESSION_BYTES = Long.BYTES + Integer.BYTES;

    static final byte SESSION = 1;
    static final byte BLOCK = 2;
    static final byte END = 3;

    private final DataOutputStream out;
    private final CRC32C checksum = new CRC32C();

    /** A stream cannot write a direct buffer. This copy is small enough to stay in the processor's cache. */
    private final byte[] piece = new byte[16 << 10];

    /** Starts the transfer. The stream should be buffered. */
    BlockTransferWriter(OutputStream stream, List<Session> sessions) throws IOException {
        out = new DataOutputStream(stream);
        out.writeInt(MAGIC);
        ByteBuffer payload = ByteBuffer.allocate(SESSION_BYTES);
        for (Session session : sessions) {
            frame(SESSION, payload.putLong(0, session.id()).putInt(Long.BYTES, session.timeoutMillis()));
        }
    }

    void end(@Nullable Long digest) throws IOException {
        frame(
                END,
                digest == null
                        ? ByteBuffer.allocate(0)
                        : ByteBuffer.allocate(Long.BYTES).putLong(0, digest));
    }

    /** Writes a frame without changing the buffer. */
    void frame(byte kind, ByteBuffer payload) throws IOException {
        write(ByteBuffer.allocate(HEADER_BYTES)
                .put(kind)
                .putInt(payload.remaining())
                .flip());
        write(payload.duplicate());
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            int count = Math.min(bytes.remaining(), piece.length);
            bytes.get(piece, 0, count);
            checksum.update(piece, 0, count);
            out.write(piece, 0, count);
        }
        out.writeInt((int) checksum.getValue());
    }
}
