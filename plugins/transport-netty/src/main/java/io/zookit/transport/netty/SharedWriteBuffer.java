package io.zookit.transport.netty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * The shared direct buffer through which an event loop writes heap bytes to its sockets, one piece at a time. Each
 * connection has a write quota per event loop cycle, so thousands of large responses progress together and do not delay
 * small responses. Not thread-safe; used only by the event loop.
 */
final class SharedWriteBuffer {
    /**
     * Large enough to send a list of 10,000 children with one system call. It is slightly less than a multiple of 64
     * KiB, the size of a segmentation offload packet including its headers, so that a piece does not end in a tiny packet.
     */
    private static final int PIECE_BYTES = 255 * 1024;
    /** Bytes written per cycle, a few milliseconds of work. Exceeded only if the minimum quotas add up to more. */
    private static final int ROUND_BYTES = 8 << 20;

    private static final int SHARE_BYTES_MIN = 8 * 1024;
    private static final int SHARE_BYTES_MAX = 1 << 20;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(PIECE_BYTES);
    private final Runnable used;
    private long round;
    private int regions;
    /** The longest array range that the last write of this cycle left in the buffer. */
    private @Nullable CopiedRange copied;

    /**
     * Creates the buffer.
     *
     * @param used runs on every write and must schedule a call of {@link #nextRound}
     */
    SharedWriteBuffer(Runnable used) {
        this.used = used;
    }

    /** Resets the quotas of all connections. */
    void nextRound() {
        round++;
        copied = null;
    }

    /** Adjusts the number of {@link ImmutableRegion}s that are not yet completely written. */
    void count(int more) {
        regions += more;
    }

    /** The part of its quota that a connection has used in a cycle. */
    static final class Share {
        private long round = -1;
        private int written;
    }

    /**
     * Writes the first piece of a sequence of heap buffers.
     *
     * @param sources the bytes, each from position to limit; not modified
     * @return the number of bytes written; 0 if the socket is full or the quota is used up
     */
    int write(Iterable<ByteBuffer> sources, Share share, WritableByteChannel target) throws IOException {
        int length = Math.min(buffer.capacity(), left(share));
        if (length <= 0) {
            return 0;
        }
        used.run();
        int filled = fill(sources, length);
        int written = Math.max(0, target.write(buffer.limit(filled)));
        // After a partial write the socket is full, and another piece would be copied in vain.
        share.written = written < filled ? SHARE_BYTES_MAX : share.written + written;
        return written;
    }

    /**
     * Copies up to {@code length} bytes into the buffer and returns their number. When many connections receive the
     * same body after headers of equal length, the body is copied only for the first.
     */
    private int fill(Iterable<ByteBuffer> sources, int length) {
        CopiedRange previous = copied;
        copied = null;
        buffer.clear();
        int filled = 0;
        for (Iterator<ByteBuffer> each = sources.iterator(); filled < length && each.hasNext(); ) {
            ByteBuffer source = each.next();
            int count = Math.min(source.remaining(), length - filled);
            if (previous == null || !previous.matches(source, count, filled)) {
                buffer.put(filled, source, source.position(), count);
            }
            if (source.hasArray() && (copied == null || count > copied.length)) {
                copied = new CopiedRange(source, count, filled);
            }
            filled += count;
        }
        return filled;
    }

    /** A range of an immutable array, and the position of its copy in the buffer. */
    private static final class CopiedRange {
        private final byte[] array;
        private final int offset;
        private final int length;
        private final int position;

        CopiedRange(ByteBuffer source, int length, int position) {
            this.array = source.array();
            this.offset = source.arrayOffset() + source.position();
            this.length = length;
            this.position = position;
        }

        boolean matches(ByteBuffer source, int count, int target) {
            return source.hasArray()
                    && source.array() == array
                    && source.arrayOffset() + source.position() == offset
                    && count == length
                    && target == position;
        }
    }

    /** Returns the remaining quota of a connection in this cycle. */
    private int left(Share share) {
        if (share.round != round) {
            share.round = round;
            share.written = 0;
        }
        return Math.clamp(ROUND_BYTES / Math.max(1, regions), SHARE_BYTES_MIN, SHARE_BYTES_MAX) - share.written;
    }

    /**
     * Charges the quota of a connection that writes without this buffer.
     *
     * @return the number of bytes that it may write; 0 or less if the quota is used up
     */
    int take(Share share, int wanted) {
        int length = Math.min(wanted, left(share));
        if (length > 0) {
            used.run();
            share.written += length;
        }
        return length;
    }
}
