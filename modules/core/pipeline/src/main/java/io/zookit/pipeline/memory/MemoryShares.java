package io.zookit.pipeline.memory;

import io.zookit.spi.MemoryBudget;

/**
 * The limits that follow from a server's memory budget and its usage at one moment.
 *
 * <p>Most are shares of the free memory. They add up to more than all of it, because they do not all fill at once.
 * {@code MemorySharesTest} states the combinations that must fit.
 *
 * @param freeBytes the memory that is not resident, and not held by plugins or for other members
 * @param oneRequestBytes the memory for the copies of the largest request
 * @param clientPoolBytes the part of the pool that belongs to clients: what the data leaves, and what they held before
 *     the data grew
 * @param backlogBytes the limit for the transactions that a leader queues for paused members
 */
record MemoryShares(
        MemoryLimits limits,
        long freeBytes,
        long oneRequestBytes,
        long clientPoolBytes,
        long connectionBytes,
        long pluginBytes,
        long backlogBytes) {

    /** The number of copies of a write that a member holds at once while it receives, forwards, logs and applies that write. */
    static final int WRITE_COPIES = 3;

    /** A frame up to this length always fits. It exceeds the default {@code jute.maxbuffer}. */
    static final int FRAME_BYTES_MIN = 2 << 20;

    /** The free memory that a write needs, as a multiple of its length. Large arrays fragment the heap, because they are not moved. */
    private static final int WRITE_MEMORY_FACTOR = WRITE_COPIES + 2;

    private static final int PROPOSAL_BYTES_MIN = 1 << 20;

    /** The largest response. A frame length has 31 bits, and this leaves a margin for headers. */
    private static final long RESPONSE_BYTES_MAX = 1L << 30;

    // Shares of the free memory.
    private static final Share ARRIVING_FRAMES = new Share(1, 4);
    private static final Share SLOW_FRAMES = new Share(1, 8);
    private static final Share REQUESTS = new Share(1, 8);
    private static final Share IDENTITIES = new Share(1, 8);
    private static final Share PIPELINED_FORWARDED_WRITES = new Share(3, 4);
    private static final Share OUTPUT = new Share(1, 3);
    private static final Share OUTPUT_BEFORE_DISCONNECT = new Share(2, 3);
    private static final Share ONE_RESPONSE = new Share(5, 8);
    private static final Share SNAPSHOT = new Share(1, 3);
    private static final Share CACHE = new Share(1, 16);

    // Shares of the memory that is unused.
    private static final Share PLUGINS = new Share(1, 3);
    private static final Share BACKLOG = new Share(7, 8);

    // Shares of the limit for output.
    private static final Share OUTPUT_OPEN_TO_ALL = new Share(1, 2);
    private static final Share OUTPUT_OPEN_TO_SMALL_HOLDERS = new Share(3, 4);
    private static final Share OUTPUT_BESIDE_ONE_RESPONSE = new Share(1, 8);
    private static final Share OUTPUT_WITH_EVENTS = new Share(3, 2);

    // Shares of the client reserve.
    private static final Share WATCHES_AT_LEAST = new Share(1, 2);
    private static final Share NEW_CONNECTIONS = new Share(1, 8);

    /** The share of the reserve for requests that stays free, whatever plugins and other members hold. */
    private static final Share FREE_AT_LEAST = new Share(1, 2);

    /** The share of the input buffers for arriving frames. A buffer can be twice as large as its frame. */
    private static final Share ARRIVING_IN_BUFFERS = new Share(1, 3);

    private record Share(int numerator, int denominator) {
        long of(long bytes) {
            return bytes / denominator * numerator;
        }
    }

    /** @param previousClientPoolBytes the {@link #clientPoolBytes} of the previous division, or 0 */
    static MemoryShares of(MemoryLimits limits, MemoryUsage usage, long previousClientPoolBytes) {
        MemoryBudget budget = limits.budget();
        long reserveBytes = budget.requestReserveBytes() - budget.clientReserveBytes();
        long freeBytesMin = FREE_AT_LEAST.of(reserveBytes);
        long poolLeftBytes = budget.poolBytes() - usage.dataBytes() - usage.residentClientBytes() - usage.inputBytes();
        long availableBytes = Math.max(reserveBytes, poolLeftBytes + budget.requestReserveBytes())
                - usage.forwardedBytes()
                - usage.backlogBytes();
        long freeBytes = Math.max(freeBytesMin, availableBytes - usage.pluginBytes());
        // The input is added back, because a transport thread may have released it by the time it checks its next
        // frame.
        long oneRequestBytes = freeBytes + usage.inputBytes() + budget.replicationBytes();
        long clientPoolBytes = Math.max(
                budget.poolBytes() - usage.dataBytes(), Math.min(previousClientPoolBytes, usage.clientDemandBytes()));
        long connectionBytes =
                budget.clientReserveBytes() + Math.max(0, clientPoolBytes - usage.watchBytes() - usage.identityBytes());
        long pluginBytes = PLUGINS.of(Math.max(freeBytesMin, availableBytes - usage.bufferBytes()));
        long unusedPoolBytes = poolLeftBytes
                - usage.bufferBytes()
                - usage.forwardedBytes()
                - usage.pluginBytes()
                - WRITE_MEMORY_FACTOR * usage.largeWriteBytes();
        long backlogBytes = BACKLOG.of(Math.max(0, unusedPoolBytes));
        return new MemoryShares(
                limits, freeBytes, oneRequestBytes, clientPoolBytes, connectionBytes, pluginBytes, backlogBytes);
    }

    /** Returns the limit for all watches, given the memory of the connections and their identities. */
    long watchBytes(long usedByConnectionsBytes) {
        long reserveBytes = limits.budget().clientReserveBytes();
        return Math.max(
                WATCHES_AT_LEAST.of(reserveBytes),
                clientPoolBytes + reserveBytes - NEW_CONNECTIONS.of(reserveBytes) - usedByConnectionsBytes);
    }

    long identityBytes() {
        return IDENTITIES.of(freeBytes);
    }

    long snapshotBytes() {
        return SNAPSHOT.of(freeBytes);
    }

    long cacheBytes() {
        return CACHE.of(freeBytes);
    }

    long frameBytes() {
        return Math.max(FRAME_BYTES_MIN, Math.min(oneRequestBytes / WRITE_MEMORY_FACTOR, inputBufferBytes()));
    }

    long arrivingFrameBytes() {
        return Math.min(ARRIVING_IN_BUFFERS.of(inputBufferBytes()), ARRIVING_FRAMES.of(freeBytes));
    }

    long slowFrameBytes(boolean isDirect) {
        return isDirect ? inputBufferBytes() : SLOW_FRAMES.of(freeBytes);
    }

    private long inputBufferBytes() {
        return limits.budget().inputBufferBytes();
    }

    long requestBytes() {
        return Math.min(limits.requestBytes(), REQUESTS.of(freeBytes));
    }

    long proposalBytes() {
        return Math.max(PROPOSAL_BYTES_MIN, requestBytes());
    }

    /** Queued writes reduce the free memory, so those that are not pipelined get half of what is free without them. */
    long forwardedBytes(boolean pipelined) {
        return pipelined ? PIPELINED_FORWARDED_WRITES.of(freeBytes) : freeBytes;
    }

    long oneForwardedWriteBytes() {
        return Math.max(FRAME_BYTES_MIN, (freeBytes + limits.budget().replicationBytes()) / WRITE_MEMORY_FACTOR);
    }

    long outputBytes() {
        return limits.scalesOutput() ? Math.min(limits.outputBytes(), OUTPUT.of(freeBytes)) : limits.outputBytes();
    }

    long outputOpenToAllBytes() {
        return OUTPUT_OPEN_TO_ALL.of(outputBytes());
    }

    long outputOpenToSmallHoldersBytes() {
        return OUTPUT_OPEN_TO_SMALL_HOLDERS.of(outputBytes());
    }

    /** Returns the output that may be unread when a response above {@link #outputBytes} is built. */
    long outputBesideOneResponseBytes() {
        return OUTPUT_BESIDE_ONE_RESPONSE.of(outputBytes());
    }

    long outputBeforeDisconnectBytes() {
        return Math.max(
                OUTPUT_WITH_EVENTS.of(Math.min(outputBytes(), Long.MAX_VALUE / 2)),
                OUTPUT_BEFORE_DISCONNECT.of(freeBytes));
    }

    long oneResponseBytes(boolean divisible) {
        return Math.min(
                RESPONSE_BYTES_MAX, divisible ? outputBytes() : Math.max(outputBytes(), ONE_RESPONSE.of(freeBytes)));
    }
}
