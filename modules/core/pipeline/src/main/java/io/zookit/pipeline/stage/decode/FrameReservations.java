package io.zookit.pipeline.stage.decode;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A budget for frames that are still arriving. A transport buffers a frame until it is complete, so the frame reserves
 * its announced length here before the rest is read. Reservations are granted in order of arrival, and a frame that
 * exceeds the whole budget is admitted alone. A client that stalls in its frame while others wait is reported, so that
 * it can be disconnected. One that is merely slow moves to a second budget of the same size, so that faster ones pass it. Thread-safe.
 */
final class FrameReservations {
    /** A client that sends less than this within the stall timeout is too slow. */
    private static final int PROGRESS_BYTES = 16 << 10;

    /** The stall timeout for a silent client is halved at most this often. */
    private static final int HALVINGS_MAX = 5;

    /** A frame is slow once others have waited for it for this fraction of the stall timeout. */
    private static final int SLOW_DIVISOR = 10;

    private static final class Reservation {
        final int length;
        int receivedBytes;
        int progressBytes;
        int silentChecks;
        int slowChecks;
        int awaitedChecks;
        boolean isDirect;
        boolean isSlow;

        Reservation(int length) {
            this.length = length;
        }

        void received(int bytes) {
            if (bytes > receivedBytes) {
                receivedBytes = bytes;
                silentChecks = 0;
            }
            if (bytes - progressBytes >= PROGRESS_BYTES) {
                progressBytes = bytes;
                slowChecks = 0;
            }
        }
    }

    private final LongSupplier budgetBytes;
    private final Map<ClientConnection, Reservation> receiving = new LinkedHashMap<>();
    private final Map<ClientConnection, Integer> waiting = new LinkedHashMap<>();
    private long reservedBytes;
    private long slowBytes;
    private volatile boolean hasWaiters;

    /** Rises with each stalled frame and falls with each completed one, so that a queue of stalled clients drains quickly. */
    private int halvings;

    FrameReservations(LongSupplier budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    synchronized boolean isReserved(ClientConnection connection) {
        return receiving.containsKey(connection);
    }

    /**
     * Returns whether a frame may be received. If not, pauses its connection until {@link #admitWaiting} returns it.
     *
     * @param isDirect whether the frame is outside the heap, which has no room for the second budget
     */
    synchronized boolean reserve(ClientConnection connection, int length, int receivedBytes, boolean isDirect) {
        Reservation own = receiving.get(connection);
        if (own == null && waiting.isEmpty() && fits(length)) {
            own = grant(connection, length);
        }
        if (own == null) {
            connection.input().paused(true);
            waiting.put(connection, length);
            hasWaiters = true;
            return false;
        }
        own.received(receivedBytes);
        own.isDirect = isDirect;
        return true;
    }

    private boolean fits(int length) {
        return reservedBytes == 0 || reservedBytes + length <= budgetBytes.getAsLong();
    }

    private Reservation grant(ClientConnection connection, int length) {
        Reservation granted = new Reservation(length);
        receiving.put(connection, granted);
        reservedBytes += length;
        return granted;
    }

    /** Releases the reservation, if any, of a connection that is closed or whose frame has been decoded. */
    synchronized void release(ClientConnection connection) {
        Reservation own = receiving.remove(connection);
        if (own != null) {
            reservedBytes -= own.isSlow ? 0 : own.length;
            slowBytes -= own.isSlow ? own.length : 0;
            halvings = connection.isClosed() ? halvings : Math.max(0, halvings - 1);
        }
        waiting.remove(connection);
    }

    boolean hasWaiters() {
        return hasWaiters;
    }

    /** Returns the connections that wait for a reservation. */
    synchronized List<ClientConnection> waiting() {
        return List.copyOf(waiting.keySet());
    }

    /** Returns the connections that have kept others waiting, without progress, for the given number of calls. */
    synchronized List<ClientConnection> stalled(int checks) {
        List<ClientConnection> stalled = new ArrayList<>();
        receiving.forEach((connection, own) -> {
            // The server does not read from a client with much unread output, which has a timeout of its own.
            if (waiting.isEmpty()
                    || connection.isClosed()
                    || connection.input().isPaused()
                    || connection.transport().pendingBytes() > OutboundBufferTracker.LARGE_BYTES) {
                own.silentChecks = 0;
                own.slowChecks = 0;
            } else if (++own.slowChecks >= checks || ++own.silentChecks > checks >> halvings) {
                stalled.add(connection);
            } else if (++own.awaitedChecks > checks / SLOW_DIVISOR) {
                markSlow(own);
            }
        });
        halvings = Math.min(HALVINGS_MAX, halvings + stalled.size());
        return stalled;
    }

    private void markSlow(Reservation own) {
        if (own.isDirect && !own.isSlow && slowBytes + own.length <= budgetBytes.getAsLong()) {
            own.isSlow = true;
            slowBytes += own.length;
            reservedBytes -= own.length;
        }
    }

    /** Returns the paused connections whose frames fit now. */
    synchronized List<ClientConnection> admitWaiting() {
        List<ClientConnection> admitted = new ArrayList<>();
        for (Map.Entry<ClientConnection, Integer> next : waiting.entrySet()) {
            if (!fits(next.getValue())) {
                break;
            }
            grant(next.getKey(), next.getValue());
            admitted.add(next.getKey());
        }
        admitted.forEach(waiting::remove);
        hasWaiters = !waiting.isEmpty();
        halvings = hasWaiters ? halvings : 0;
        return admitted;
    }
}
