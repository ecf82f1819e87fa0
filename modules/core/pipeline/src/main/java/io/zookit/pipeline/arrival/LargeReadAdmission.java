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
 * arrival, before its body is read. A client that never completes its request delays only other large reads, until its
 * session expires. Thread-safe.
 */
final class LargeReadAdmission {
    /** Requests may take this fraction of the size of the largest response. */
    private static final int RESPONSE_SHARE = 8;

    /** The budget for each read of a request. Decoded reads can then take about twice the budget, however short they are. */
    private static final int BYTES_PER_READ = 96;

    private final MemoryAccount memory;
    private final Map<ClientConnection, Integer> receiving = new LinkedHashMap<>();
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
        return Math.max(budgetBytes.get(), receiving.getOrDefault(connection, 0));
    }

    /** Returns the maximum number of reads in one request. */
    int readsMax() {
        return budgetBytes.get() / BYTES_PER_READ;
    }

    /** Returns whether a request may be received. If not, pauses its connection until {@link #admitWaiting} returns it. */
    synchronized boolean reserve(ClientConnection connection, int length) {
        inUse = true;
        if (receiving.containsKey(connection) || (waiting.isEmpty() && fits(length))) {
            receiving.put(connection, length);
            return true;
        }
        connection.paused(true);
        waiting.put(connection, length);
        return false;
    }

    private boolean fits(int length) {
        return receiving.isEmpty()
                || receiving.values().stream().mapToLong(Integer::longValue).sum() + length <= budgetBytes.get();
    }

    /** Releases the reservation of a request that has been decoded, and is now charged like any other. */
    synchronized void release(ClientConnection connection) {
        receiving.remove(connection);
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
            receiving.put(next.getKey(), next.getValue());
            admitted.add(next.getKey());
        }
        admitted.forEach(waiting::remove);
        inUse = !receiving.isEmpty();
        return admitted;
    }
}
