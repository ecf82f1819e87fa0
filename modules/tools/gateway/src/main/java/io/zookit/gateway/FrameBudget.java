package io.zookit.gateway;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Admits the frames of all sessions by their announced lengths, before they are read.
 *
 * <ul>
 *   <li>A session's requests may take as much as is still unused, so one session gets half of the limit, and the largest are paused first.
 *   <li>Sessions without a pending request are admitted in order of arrival, and before the others.
 *   <li>Each session has an <em>overdraft</em> beyond the limit, so that pings and short requests pass long ones.
 *   <li>A request that arrives slowly gives up its reservation. The transport limits the bytes that have arrived.
 * </ul>
 */
final class FrameBudget {
    /** The overdraft of a session if the others have used up theirs. It holds some pings. */
    private static final int OVERDRAFT_BYTES_MIN = 2 << 10;

    private static final int REQUEST_OVERHEAD_BYTES = 128;

    /** A response up to this length is always collected. */
    private static final int SHORT_RESPONSE_BYTES = 8 << 10;

    /** A request keeps its reservation while a quarter of it arrives within this time. */
    static final int STALL_MILLIS = 500;

    private static final long UNCHECKED = Long.MAX_VALUE;

    private final LongSupplier freeBytes;

    /** The sessions that wait for their only request, with its size. */
    private final Map<Share, Long> waiting = new LinkedHashMap<>();

    private long requestBytes;
    private long allOverdraftBytes;
    private long responseBytes;

    /** @param freeBytes the memory for all buffers */
    FrameBudget(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** A request may also have a copy in the output for its member. */
    private long unusedBytes() {
        return freeBytes.getAsLong() / 3 - requestBytes;
    }

    private long overdraftBytesMax() {
        return Math.max(OVERDRAFT_BYTES_MIN, (freeBytes.getAsLong() / 12 - allOverdraftBytes) / 8);
    }

    private void admitWaiting() {
        while (!waiting.isEmpty() && unusedBytes() > 0) {
            Map.Entry<Share, Long> next = waiting.entrySet().iterator().next();
            next.getKey().reserve(next.getValue());
        }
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
            if (receivedBytes >= length || receivedBytes - progressBytes >= length / 4) {
                progressed(receivedBytes);
            }
            return stalled || admitsRequest(length);
        }

        /** Returns whether the next request may be read. It then stays admitted until {@link #requestArrived}, unless it is slow. */
        boolean admitsRequest(long length) {
            admitWaiting();
            long bytes = length + REQUEST_OVERHEAD_BYTES;
            if (arrivingBytes > 0) {
                return true;
            } else if (pendingBytes < unusedBytes()) {
                reserve(bytes);
            } else if (overdraftBytes + bytes <= overdraftBytesMax()) {
                reserve(bytes);
                overdraft(overdraftBytes + bytes);
            } else if (pendingBytes == 0) {
                waiting.put(this, bytes);
            }
            return arrivingBytes > 0;
        }

        private void reserve(long bytes) {
            if (!waiting.isEmpty()) {
                waiting.remove(this);
            }
            arrivingBytes = bytes;
            requestBytes += bytes;
        }

        private void overdraft(long bytes) {
            allOverdraftBytes += bytes - overdraftBytes;
            overdraftBytes = bytes;
        }

        private void progressed(long receivedBytes) {
            progressBytes = receivedBytes;
            stallMillis = UNCHECKED;
            stalled = false;
        }

        /** Returns whether an admitted request is still arriving. */
        boolean isReceiving() {
            return arrivingBytes > 0;
        }

        /** Releases the reservation of a request that arrives too slowly. Call this regularly while {@link #isReceiving}. */
        void checkProgress(long nowMillis) {
            if (arrivingBytes == 0) {
                return;
            }
            stallMillis = Math.min(stallMillis, nowMillis + STALL_MILLIS);
            if (nowMillis >= stallMillis) {
                requestBytes -= arrivingBytes;
                overdraft(Math.min(overdraftBytes, pendingBytes));
                arrivingBytes = 0;
                stallMillis = UNCHECKED;
                stalled = true;
            }
        }

        void requestArrived() {
            pendingBytes += arrivingBytes;
            arrivingBytes = 0;
            progressed(0);
        }

        /** Sets the memory of the requests that have arrived and have no response yet. */
        void pending(long bytes) {
            overdraft(Math.max(0, overdraftBytes - Math.max(0, pendingBytes - bytes)));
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
            waiting.remove(this);
            requestArrived();
            pending(0);
            overdraft(0);
            responseEnded();
        }
    }
}
