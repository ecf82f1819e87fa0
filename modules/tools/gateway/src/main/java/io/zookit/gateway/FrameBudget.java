package io.zookit.gateway;

import java.util.function.LongSupplier;

/**
 * Admits the frames of all sessions by their announced lengths, before they are read. A session's requests may take as much as is still unused, so
 * one session gets half of the limit, and the largest are paused first.
 */
final class FrameBudget {
    /** A session may exceed its share by this much, so that its pings are still read. */
    private static final int OVERDRAFT_BYTES = 2 << 10;

    private static final int REQUEST_OVERHEAD_BYTES = 128;

    /** A response up to this length is always collected. */
    private static final int SHORT_RESPONSE_BYTES = 8 << 10;

    private final LongSupplier freeBytes;
    private long requestBytes;
    private long responseBytes;

    /** @param freeBytes the memory for all buffers */
    FrameBudget(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** The part of one session. */
    final class Share {
        private long pendingBytes;
        private long arrivingBytes;
        private long overdraftBytes;
        private long collectedBytes;

        /** Returns whether the next request may be read. It then stays admitted until {@link #requestArrived}. */
        boolean admitsRequest(long length) {
            if (arrivingBytes == 0) {
                long bytes = length + REQUEST_OVERHEAD_BYTES;
                // A request may also have a copy in the output for its member.
                if (pendingBytes >= freeBytes.getAsLong() / 3 - requestBytes) {
                    if (overdraftBytes + bytes > OVERDRAFT_BYTES) {
                        return false;
                    }
                    overdraftBytes += bytes;
                }
                arrivingBytes = bytes;
                requestBytes += bytes;
            }
            return true;
        }

        void requestArrived() {
            pendingBytes += arrivingBytes;
            arrivingBytes = 0;
        }

        /** Sets the memory of the requests that have arrived and have no response yet. */
        void pending(long bytes) {
            overdraftBytes = Math.max(0, overdraftBytes - Math.max(0, pendingBytes - bytes));
            requestBytes += bytes - pendingBytes;
            pendingBytes = bytes;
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

        void release() {
            requestArrived();
            pending(0);
            responseEnded();
        }
    }
}
