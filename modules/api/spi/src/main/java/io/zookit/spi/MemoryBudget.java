package io.zookit.spi;

/**
 * The division of a server's memory. Every default limit that depends on the size of the heap is derived here.
 *
 * <p>The heap is the sum of the {@link #poolBytes pool}, the {@link #requestReserveBytes request reserve}, the {@link
 * #replicationBytes replication buffers}, two {@link #recentHistoryBytes recent histories} and the {@link
 * #collectorBytes collector's share}. The other values are ceilings for short-lived uses, which take their memory from
 * the request reserve and the unused part of the pool. All values are in bytes, and may differ between releases.
 *
 * @param heapBytes the heap that the server may use
 * @param directBytes the direct memory that the server may use
 */
public record MemoryBudget(long heapBytes, long directBytes) {
    private static final long MIB = 1 << 20;

    /** The heap of a server without data and clients. */
    private static final long IDLE_SERVER_BYTES = 8 * MIB;

    /**
     * Creates a budget.
     *
     * @throws IllegalArgumentException if an amount is not positive
     */
    public MemoryBudget {
        if (heapBytes <= 0 || directBytes <= 0) {
            throw new IllegalArgumentException("memory sizes must be positive: " + heapBytes + ", " + directBytes);
        }
    }

    /** Returns the budget for a heap with as much direct memory, which is the JVM's default. */
    public static MemoryBudget of(long heapBytes) {
        return new MemoryBudget(heapBytes, heapBytes);
    }

    /** Returns the budget for the whole heap of this JVM. A plugin uses {@link PluginContext#memoryBudget} instead. */
    public static MemoryBudget ofThisJvm() {
        return of(Runtime.getRuntime().maxMemory());
    }

    /** Returns the heap for garbage and for the server itself. */
    public long collectorBytes() {
        return Math.max(heapBytes / 8, Math.min(IDLE_SERVER_BYTES, heapBytes / 8) + heapBytes / 12);
    }

    /** Returns the part of the collector's share up to which the configuration can enlarge the ring buffers of the request path. */
    public long ringBufferBytes() {
        return heapBytes / 256;
    }

    /** Returns the heap for the transactions that wait for a slow member, a slow disk or a synchronization. */
    public long replicationBytes() {
        return Math.min(heapBytes / 16, 64 * MIB);
    }

    /** Returns the heap for each of two histories: recent transactions for members, and recent changes for clients. */
    public long recentHistoryBytes() {
        return Math.min(heapBytes / 128, 64 * MIB);
    }

    /** Returns the heap that remains for requests, responses and snapshots when the pool is full. */
    public long requestReserveBytes() {
        return Math.max(Math.min(heapBytes * 9 / 32, 24 * MIB), Math.min(heapBytes / 32, 256 * MIB));
    }

    /** Returns the heap that znodes, sessions, watches and connections share. */
    public long poolBytes() {
        return heapBytes - collectorBytes() - replicationBytes() - 2 * recentHistoryBytes() - requestReserveBytes();
    }

    /** Returns the part of the pool that is kept for ephemeral znodes. An equal part is kept for sessions. */
    public long dataReserveBytes() {
        return Math.max(Math.min(heapBytes / 64, 2 * MIB), Math.min(heapBytes / 256, 64 * MIB));
    }

    /** Returns the part of the request reserve that watches and connections may use when the data fills the pool. */
    public long clientReserveBytes() {
        return requestReserveBytes() / 3;
    }

    /** Returns the default limit for znodes and sessions. */
    public long dataBytes() {
        return poolBytes() - 2 * dataReserveBytes();
    }

    /** Returns the ceiling for the requests that have no response yet. */
    public long requestBytes() {
        return heapBytes / 32;
    }

    /** Returns the ceiling for the responses and events that clients have not read yet. */
    public long outputBytes() {
        return heapBytes / 4;
    }

    /** Returns the ceiling for cached responses. */
    public long responseCacheBytes() {
        return heapBytes / 64;
    }

    /** Returns the ceiling for one buffer of a management plugin, such as a list of children. */
    public long managementBufferBytes() {
        return heapBytes / 16;
    }

    /** Returns the ceiling for one history query. */
    public long historyQueryBytes() {
        return heapBytes / 32;
    }

    /** Returns the ceiling for the received parts of incomplete requests, in either kind of memory. Their buffers may be twice as large. */
    public long inputBufferBytes() {
        return Math.min(heapBytes, directBytes) / 4;
    }
}
