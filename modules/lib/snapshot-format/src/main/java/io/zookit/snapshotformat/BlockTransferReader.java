package io.zookit.snapshotformat;

import static io.zookit.snapshotformat.BlockTransferWriter.BLOCK;
import static io.zookit.snapshotformat.BlockTransferWriter.END;
import static io.zookit.snapshotformat.BlockTransferWriter.HEADER_BYTES;
import static io.zookit.snapshotformat.BlockTransferWriter.SESSION;
import static io.zookit.snapshotformat.BlockTransferWriter.SESSION_BYTES;

import io.zookit.spi.storage.SnapshotSink;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Parses and verifies the frames of a {@link BlockTransferWriter} as they arrive. Not thread-safe. */
final class BlockTransferReader {
    /** Leaves room for the entries that precede the largest znode of a transfer in its block. */
    private static final int BLOCK_BYTES_MAX = 2 * SnapshotDecoder.FIELD_BYTES_MAX;

    private final CRC32C checksum = new CRC32C();
    private boolean expectsHeader = true;
    private int expectedBytes = HEADER_BYTES;

    /** The kind in the latest header. */
    private byte kind = SESSION;

    private @Nullable Long digest;

    @Nullable
    Long digest() {
        return digest;
    }

    /** Consumes all complete headers and payloads, and returns whether the transfer has ended. */
    boolean read(ByteBuffer arrived, SnapshotSink sink) throws SnapshotFormatException {
        while (arrived.remaining() >= expectedBytes + Integer.BYTES) {
            ByteBuffer bytes = arrived.slice(arrived.position(), expectedBytes);
            checksum.update(bytes.duplicate());
            if (arrived.position(arrived.position() + expectedBytes).getInt() != (int) checksum.getValue()) {
                throw new SnapshotFormatException("a frame of the block transfer fails its checksum");
            }
            expectedBytes = HEADER_BYTES;
            if (expectsHeader) {
                header(bytes.get(), bytes.getInt());
            } else if (kind == SESSION) {
                sink.session(bytes.getLong(), bytes.getInt());
            } else if (kind == BLOCK) {
                sink.block(bytes);
            } else {
                digest = bytes.hasRemaining() ? bytes.getLong() : null;
                return true;
            }
            expectsHeader = !expectsHeader;
        }
        return false;
    }

    private void header(byte next, int length) throws SnapshotFormatException {
        boolean valid = switch (next) {
            case SESSION -> kind == SESSION && length == SESSION_BYTES;
            case BLOCK -> length > 0 && length <= BLOCK_BYTES_MAX;
            case END -> kind == BLOCK && (length == 0 || length == Long.BYTES);
            default -> false;
        };
        if (!valid) {
            throw new SnapshotFormatException(
                    "the block transfer has an unexpected frame of kind " + next + " with " + length + " bytes");
        }
        kind = next;
        expectedBytes = length;
    }
}
