package io.zookit.pipeline.arrival;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.limits.MemoryAccount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Admits extended multiRead requests that exceed {@code jute.maxbuffer}. A transport buffers a request until it is
 * complete, and its own budget assumes that limit. A larger request therefore reserves its length here, in order of
 * arrival, before its body is read. A client that stalls in its request while others wait is reported, so that it can be
 * disconnected. Thread-safe.
 */
final class LargeReadAdmission {
    /** Requests may take this fraction of the size of the largest response. */
    private static final int RESPONSE_SHARE = 8;

    /** The budget for each read of a request. Decoded reads can then take about twice the budget, however short they are. */
    private static final int BYTES_PER_READ = 96;

    /** A client that sends less than this has made no progress. */
    private static final int PROGRESS_BYTES = 64 << 10;

    private static final class Reservation {
        final int length;
        int receivedBytes;
        int idleChecks;

        Reservation(int length) {
            this.length = length;
        }
    }

    private final MemoryAccount memory;
    private final Map<ClientConnection, Reservation> receiving = new LinkedHashMap<>();
    private final Map<ClientConnection, Integer> waiting = new LinkedHashMap<>();
    private final AtomicInteger budgetBytes = new AtomicInteger();
    private volatile boolean inUse;

    LargeReadAdmission(MemoryAccount memory) {
        this.memory = memory;
        updateBudget();
    }

    private void updateBudget() {
        budgetBytes.setRelease((int) (memory.responseBytesMax(false) / RESPONSE_SHARE));
    }

    /** Returns the maximum length of a connection's next request. A reservation stays valid if memory shrinks. */
    synchronized int bytesMax(ClientConnection connection) {
        Reservation own = receiving.get(connection);
        return Math.max(budgetBytes.get(), own == null ? 0 : own.length);
    }

    /** Returns the maximum number of reads in one request. */
    int readsMax() {
        return budgetBytes.get() / BYTES_PER_READ;
    }

    /** Returns whether a request may be received. If not, pauses its connection until {@link #admitWaiting} returns it. */
    synchronized boolean reserve(ClientConnection connection, int length, int receivedBytes) {
        inUse = true;
        if (receiving.containsKey(connection) || (waiting.isEmpty() && fits(length))) {
            Reservation own = receiving.computeIfAbsent(connection, unused -> new Reservation(length));
            if (receivedBytes >= length || receivedBytes - own.receivedBytes >= PROGRESS_BYTES) {
                own.receivedBytes = receivedBytes;
                own.idleChecks = 0;
            }
            return true;
        }
        connection.input().paused(true);
        waiting.put(connection, length);
        return false;
    }

    private boolean fits(int length) {
        return receiving.isEmpty()
                || receiving.values().stream().mapToLong(each -> each.length).sum() + length <= budgetBytes.get();
    }

    /** Releases the reservation of a request that has been decoded, and is now charged like any other. */
    synchronized void release(ClientConnection connection) {
        receiving.remove(connection);
    }

    /** Returns the connections that wait for a reservation. */
    List<ClientConnection> waiting() {
        if (!inUse) {
            return List.of();
        }
        synchronized (this) {
            return List.copyOf(waiting.keySet());
        }
    }

    /** Returns the connections that have kept others waiting, without progress, for the given number of calls. */
    synchronized List<ClientConnection> stalled(int checks) {
        List<ClientConnection> stalled = new ArrayList<>();
        receiving.forEach((connection, reservation) -> {
            // The server does not read from a client with much unread output, which has a timeout of its own.
            if (waiting.isEmpty()
                    || connection.input().isPaused()
                    || connection.transport().pendingBytes() > 0) {
                reservation.idleChecks = 0;
            } else if (++reservation.idleChecks == checks) {
                stalled.add(connection);
            }
        });
        return stalled;
    }

    /** Returns the paused connections whose requests fit now. Call on the state thread, in each cycle. */
    List<ClientConnection> admitWaiting() {
        updateBudget();
        return inUse ? admitInOrder() : List.of();
    }

    private synchronized List<ClientConnection> admitInOrder() {
        receiving.keySet().removeIf(ClientConnection::isClosed);
        waiting.keySet().removeIf(ClientConnection::isClosed);
        List<ClientConnection> admitted = new ArrayList<>();
        for (Map.Entry<ClientConnection, Integer> next : waiting.entrySet()) {
            if (!fits(next.getValue())) {
                break;
            }
            receiving.put(next.getKey(), new Reservation(next.getValue()));
            admitted.add(next.getKey());
        }
        admitted.forEach(waiting::remove);
        inUse = !receiving.isEmpty();
        return admitted;
    }
}
