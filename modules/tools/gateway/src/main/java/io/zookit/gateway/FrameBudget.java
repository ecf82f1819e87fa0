package io.zookit.gateway;

import java.util.function.LongSupplier;

/**
 * Admits the frames of all sessions by their announced lengths, before they are read. A session's requests may take as much as is still unused, so
 * one session gets half of the limit, and the largest are paused first. A request that stops arriving gives up its reservation, so that a stalled
 * client delays nobody. The transport limits the bytes that have arrived.
 */
final class FrameBudget {
    /** A session may exceed its share by this much, so that its pings are still read. */
    private static final int OVERDRAFT_BYTES = 2 << 10;

    private static final int REQUEST_OVERHEAD_BYTES = 128;

    /** A response up to this length is always collected. */
    private static final int SHORT_RESPONSE_BYTES = 8 << 10;

    /** A request keeps its reservation while this many bytes arrive within each {@link #STALL_MILLIS}. */
    static final int PROGRESS_BYTES = 16 << 10;

    static final int STALL_MILLIS = 500;
    private static final long UNCHECKED = Long.MAX_VALUE;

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

        // The progress of the arriving request.
        private long progressBytes;
        private long stallMillis = UNCHECKED;
        private boolean stalled;

        /** Like {@link #admitsRequest(long)}, for a request of which some bytes have arrived. */
        boolean admitsRequest(long length, long receivedBytes) {
            if (receivedBytes >= length || receivedBytes - progressBytes >= PROGRESS_BYTES) {
                progressed(receivedBytes);
            }
            return stalled || admitsRequest(length);
        }

        private void progressed(long receivedBytes) {
            progressBytes = receivedBytes;
            stallMillis = UNCHECKED;
            stalled = false;
        }

        /** Releases the reservation of a request that has stopped arriving. Call this regularly. */
        void checkProgress(long nowMillis) {
            if (arrivingBytes == 0) {
                return;
            }
            stallMillis = Math.min(stallMillis, nowMillis + STALL_MILLIS);
            if (nowMillis >= stallMillis) {
                requestBytes -= arrivingBytes;
                arrivingBytes = 0;
                stalled = true;
            }
        }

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
            progressed(0);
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
