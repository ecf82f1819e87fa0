package io.zookit.gateway;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides which sessions are read, from the requests that have arrived and have no response yet. Nothing is reserved for a request that is still
 * arriving. The transport holds and limits those bytes.
 *
 * <ul>
 *   <li>A session's requests may take as much as is still unused, so one session gets half of the limit, and the largest are paused first.
 *   <li>A session without a pending request waits only for memory that the members are about to free, and not for that of stalled clients. Such
 *       sessions resume in order of arrival.
 *   <li>A quarter of the limit is also divided equally among the sessions, so that short requests pass long ones. Pings always pass.
 * </ul>
 */
final class FrameBudget {
    private static final int PING_BYTES = 8;
    private static final int EQUAL_SHARE_BYTES_MIN = 2 << 10;

    /** A response up to this length is always collected. */
    private static final int SHORT_RESPONSE_BYTES = 8 << 10;

    private final LongSupplier freeBytes;

    /** The sessions whose only request has had to wait, until it has arrived. */
    private final Set<Share> waiting = new LinkedHashSet<>();

    private int shares;
    private long requestBytes;

    /** The part of the requests whose clients read their responses. */
    private long drainingBytes;

    private long responseBytes;

    /** @param freeBytes the memory for all buffers */
    FrameBudget(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Returns the limit of all requests: a third of the buffer memory. A request may also have a copy in the output for its member. */
    private long limitBytes() {
        return freeBytes.getAsLong() / 3;
    }

    /** Returns the memory that the requests and their copies leave for output. */
    long outputBytes() {
        return freeBytes.getAsLong() - 2 * Math.min(requestBytes, limitBytes());
    }

    /** The part of one session. */
    final class Share {
        private final Runnable resume;
        private long pendingBytes;
        private boolean stalled;
        private long collectedBytes;

        /** @param resume called when a request that was not admitted may be admitted now */
        Share(Runnable resume) {
            this.resume = resume;
            shares++;
        }

        /** Returns whether more of the next request may be read. */
        boolean admitsRequest(long length) {
            boolean admitted = pendingBytes < limitBytes() - (pendingBytes == 0 ? drainingBytes : requestBytes)
                    || pendingBytes + length <= Math.max(EQUAL_SHARE_BYTES_MIN, limitBytes() / 4 / shares)
                    || length <= PING_BYTES;
            if (!admitted && pendingBytes == 0) {
                waiting.add(this);
            }
            return admitted;
        }

        /** Sets the memory of the requests that have arrived and have no response yet. */
        void pending(long bytes) {
            if (bytes > 0 && !waiting.isEmpty()) {
                waiting.remove(this);
            }
            update(bytes, stalled);
        }

        /** Sets whether the client does not read its responses, which keeps its requests pending. */
        void stalled(boolean isStalled) {
            update(pendingBytes, isStalled);
        }

        private void update(long bytes, boolean isStalled) {
            boolean wasFull = drainingBytes >= limitBytes();
            requestBytes += bytes - pendingBytes;
            drainingBytes += (isStalled ? 0 : bytes) - (stalled ? 0 : pendingBytes);
            pendingBytes = bytes;
            stalled = isStalled;
            if (wasFull && drainingBytes < limitBytes()) {
                List.copyOf(waiting).forEach(share -> share.resume.run());
            }
        }

        /** Returns whether an arriving response may be collected whole. Otherwise the transport would pause its link, which looks like a silent member. */
        boolean collectsResponse(long length) {
            if (collectedBytes == 0
                    && (length <= SHORT_RESPONSE_BYTES || responseBytes + length <= freeBytes.getAsLong() / 4)) {
                collectedBytes = length;
                responseBytes += length;
            }
            return collectedBytes > 0;
        }

        void responseEnded() {
            responseBytes -= collectedBytes;
            collectedBytes = 0;
        }

        /** Ends this share. Call once. */
        void release() {
            waiting.remove(this);
            update(0, false);
            responseEnded();
            shares--;
        }
    }
}
