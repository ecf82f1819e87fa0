package io.zookit.pipeline.memory;

import io.zookit.model.Check;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.spi.MemoryBudget;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the heap that a server uses, and admits further uses within the limits of {@link MemoryShares}.
 *
 * <p>The data, the watches and the connections with their identities are <em>resident</em>: they stay until a client
 * removes them. They share the pool of the {@link MemoryBudget} in order of arrival: what does not fit is refused, and nothing is displaced. The rest of the pool and the request reserve are
 * <em>free</em>, and are shared by three kinds of buffers: requests,
 * proposals and output. Each kind has its own limit, because a request can be released only if there is memory for its
 * proposal and its response. Plugins charge what they hold on behalf of clients, which reduces the free memory.
 *
 * <p>The limits for requests, proposals and output each admit one item that exceeds them. The temporary objects of the
 * request that is executing are not charged.
 *
 * <p>The methods for connections, for plugins and for admitting requests are thread-safe. All others are used only by the state
 * thread.
 */
public final class MemoryAccount implements MetricRegistry.Source {

    /** The heap of an idle connection, including the state of the transport. */
    public static final int CONNECTION_BYTES = 2_048;

    /** A request up to this length is always admitted if it is the only one of its connection. */
    private static final int TINY_REQUEST_BYTES = 256;

    /** Identities and credentials up to this size are always admitted. */
    private static final int ORDINARY_IDENTITY_BYTES = 4_096;

    /** The number of members that are assumed to forward a write at the same time. */
    private static final int CONCURRENT_WRITERS = 8;

    /** The kinds of proposals. Each can use memory that the kinds before it cannot. */
    public enum Priority {
        /** A write behind other requests of its connection. */
        PIPELINED(1),
        /** The only request of its connection. */
        SINGLE(2),
        /** The expiry of a session, or the deletion of a container or TTL znode. */
        REMOVAL(3);

        private final int limitFactor;

        Priority(int limitFactor) {
            this.limitFactor = limitFactor;
        }
    }

    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong connectionBytes = new AtomicLong();
    private final AtomicLong chargedRequestBytes = new AtomicLong();
    private final AtomicLong releasedRequestBytes = new AtomicLong();
    private final AtomicLong inputBytes = new AtomicLong();
    private final AtomicLong pluginBytes = new AtomicLong();
    private long identityBytes;

    // Invariant: these two are never negative, because each write releases exactly what it was charged.
    private long forwardedBytes;
    private long proposalBytes;

    private long outputBytes;
    private long dataBytes;
    private long watchBytes;

    private long largeWriteBytes;

    private volatile long backlogBytes;
    private volatile MemoryShares shares;

    public MemoryAccount(MemoryLimits limits) {
        shares = MemoryShares.of(limits, usage(), 0);
    }

    /** Replaces the configured limits. Memory that is above a new limit is released in the ordinary way. */
    public void limits(MemoryLimits replacement) {
        shares = MemoryShares.of(replacement, usage(), shares.clientPoolBytes());
    }

    /** Records the current size of the data and the watches, and recalculates the limits. */
    public void update(long data, long watches) {
        dataBytes = data;
        watchBytes = watches;
        recalculateShares();
    }

    private void recalculateShares() {
        limits(shares.limits());
    }

    private MemoryUsage usage() {
        return new MemoryUsage(
                dataBytes,
                watchBytes,
                connectionBytes.get(),
                identityBytes,
                inputBytes.get(),
                requestBytes() + proposalBytes + outputBytes,
                forwardedBytes,
                backlogBytes,
                pluginBytes.get(),
                largeWriteBytes);
    }

    public MemoryBudget budget() {
        return shares.limits().budget();
    }

    /** Returns the memory that the data and the connections leave for all watches. Some is kept for new connections. */
    public long watchBytesMax() {
        return shares.watchBytes(connectionBytes.get() + identityBytes);
    }

    /** Returns the memory that is not resident. Thread-safe. */
    public long freeBytes() {
        return shares.freeBytes();
    }

    /** Returns the memory of the watches, the connections and their identities. */
    public long residentClientBytes() {
        return usage().residentClientBytes();
    }

    /** Returns the part of the pool that the data must leave to the clients. With less, they could not renew their watches. */
    public long clientDemandBytes() {
        return usage().clientDemandBytes();
    }

    /** Returns all memory that is charged to clients. */
    public long clientBytes() {
        return residentClientBytes()
                + inputBytes.get()
                + requestBytes()
                + forwardedBytes
                + proposalBytes
                + outputBytes
                + backlogBytes;
    }

    /** Returns the charges that exist only while requests are in progress. They are 0 on an idle server. */
    public Map<String, Long> transientCharges() {
        return new TreeMap<>(Map.of(
                "input",
                inputBytes.get(),
                "requests",
                requestBytes(),
                "forwarded",
                forwardedBytes,
                "backlog",
                backlogBytes,
                "proposals",
                proposalBytes,
                "output",
                outputBytes));
    }

    /** Returns the memory of the data and of all clients. */
    public long accountedBytes() {
        return dataBytes + clientBytes() + pluginBytes.get();
    }

    /** Returns the heap that a snapshot in progress may retain. */
    public long snapshotBytesMax() {
        return shares.snapshotBytes();
    }

    /** Returns the heap that cached responses may take. */
    public long cacheBytesMax() {
        return shares.cacheBytes();
    }

    // ---- connections

    /**
     * Charges a new connection, until its socket is closed. Returns false, without charging it, if it does not fit.
     *
     * @param descriptorsMax the file descriptors for all connections
     */
    public boolean openConnection(long descriptorsMax) {
        long bytes = connectionBytes.addAndGet(CONNECTION_BYTES);
        if (connections.incrementAndGet() > descriptorsMax || bytes > shares.connectionBytes()) {
            closeConnection();
            return false;
        }
        return true;
    }

    /** Releases the charge of {@link #openConnection}. */
    public void closeConnection() {
        connections.decrementAndGet();
        connectionBytes.addAndGet(-CONNECTION_BYTES);
    }

    /** Sets the heap that a connection's transport needs in addition, as for TLS. Returns false if an increase does not fit. */
    public boolean chargeTransport(ConnectionMemory owner, int bytes) {
        long increase = (long) bytes - owner.transportBytes;
        owner.transportBytes = bytes;
        long total = connectionBytes.addAndGet(increase);
        return increase <= 0 || total <= shares.connectionBytes();
    }

    /** Charges the current size of a connection's identities. Returns false, without a change, if they do not fit. */
    public boolean chargeIdentities(ConnectionMemory owner, long bytes) {
        long increase = bytes - owner.identityBytes;
        if (increase > 0 && bytes > ORDINARY_IDENTITY_BYTES && identityBytes + increase > shares.identityBytes()) {
            return false;
        }
        identityBytes += increase;
        owner.identityBytes = bytes;
        return true;
    }

    /** Charges the heap in which the transport keeps a connection's undecoded input. Call only on its transport thread. */
    public void chargeInput(ConnectionMemory owner, int bytes) {
        if (bytes != owner.inputBytes) {
            inputBytes.addAndGet((long) bytes - owner.inputBytes);
            owner.inputBytes = bytes;
        }
    }

    // ---- plugins

    /** Charges memory that a plugin is about to hold. Returns false, without a change, if it does not fit. */
    public boolean tryChargePlugin(long bytes) {
        if (pluginBytes.addAndGet(bytes) > shares.pluginBytes() && bytes > ORDINARY_IDENTITY_BYTES) {
            chargePlugin(-bytes);
            return false;
        }
        return true;
    }

    /** Returns the memory that plugins hold. */
    public long pluginBytes() {
        return pluginBytes.get();
    }

    /** Returns the most that plugins may hold now. */
    public long pluginBytesMax() {
        return shares.pluginBytes();
    }

    /** Charges memory that a plugin holds, or releases it if the number is negative. */
    public void chargePlugin(long bytes) {
        pluginBytes.addAndGet(bytes);
    }

    // ---- requests

    /** Returns the length of the largest frame that the server can process now. */
    public long frameBytesMax() {
        return shares.frameBytes();
    }

    /** Returns whether a heap might not hold writes of this length from all members of an ensemble at once. */
    public boolean isLargeWrite(int length) {
        return length > MemoryShares.FRAME_BYTES_MIN && length > frameBytesMax() / CONCURRENT_WRITERS;
    }

    /** Returns whether a frame still fits together with the objects into which it expands, such as the operations of a multi. */
    public boolean fitsDecoded(int length, long objectBytes) {
        return length <= MemoryShares.FRAME_BYTES_MIN
                || (long) MemoryShares.WRITE_COPIES * length + objectBytes <= shares.oneRequestBytes();
    }

    /** Returns the total length of the frames that may be arriving at once. */
    public long arrivingBytesMax() {
        return shares.arrivingFrameBytes();
    }

    /** Returns the memory for the received parts of the frames that arrive slowly, in direct memory or on the heap. */
    public long slowFrameBytesMax(boolean isDirect) {
        return shares.slowFrameBytes(isDirect);
    }

    /**
     * Returns whether a connection may decode a request. A connection may use as much as is still unused, so a single
     * one gets half of the limit, and the largest consumers are paused first.
     *
     * @param length the length of the request on the wire
     * @param promisedBytes memory that is not charged yet, but is to be treated as used
     */
    public boolean admitsRequest(ConnectionMemory owner, int length, long promisedBytes) {
        long connectionRequestBytes = owner.requestBytes();
        long requestBytesMax = shares.requestBytes();
        long unused = requestBytesMax - requestBytes() - promisedBytes;
        if (connectionRequestBytes < unused) {
            return true;
        }
        // Beyond the limit, a connection without other requests may still send a tiny one, or a small one up to twice
        // the limit.
        return connectionRequestBytes == 0
                && (length <= TINY_REQUEST_BYTES
                        || (length <= shares.limits().smallRequestBytes() && -unused < requestBytesMax));
    }

    /** Charges the memory of a request. Call only on the transport thread of its connection. */
    public void chargeRequest(ConnectionMemory owner, long bytes) {
        addAsOnlyWriter(owner.chargedBytes, bytes);
        chargedRequestBytes.addAndGet(bytes);
    }

    /** Releases the memory of a request. Call only on the state thread. */
    public void releaseRequest(ConnectionMemory owner, long bytes) {
        addAsOnlyWriter(owner.releasedBytes, bytes);
        addAsOnlyWriter(releasedRequestBytes, bytes);
    }

    private static void addAsOnlyWriter(AtomicLong total, long bytes) {
        total.setRelease(total.getPlain() + bytes);
    }

    /** Returns the memory of all requests that have no response yet. */
    public long requestBytes() {
        return chargedRequestBytes.get() - releasedRequestBytes.get();
    }

    /** Charges the memory of a learner's request at the leader, or releases it if the number is negative. */
    public void chargeForwarded(long bytes) {
        forwardedBytes += bytes;
        Check.state(forwardedBytes >= 0, "a forwarded write has released more memory than it was charged");
    }

    /**
     * Returns whether the leader can queue a learner's request. Such requests may take half of the free memory.
     *
     * @param pipelined whether its session has a large request in the queue; a reserve is left for the other sessions
     */
    public boolean admitsForwarded(long bytes, boolean pipelined) {
        recalculateShares();
        return forwardedBytes + bytes <= shares.forwardedBytes(pipelined);
    }

    // ---- proposals

    /**
     * Sets the heap of the transactions that a leader queues for paused members beyond the replication buffers. They may take
     * seven eighths of the unused part of the pool. Called by the consensus, from one thread at a time.
     *
     * @return false, without a change, if the amount does not fit and is not a decrease
     */
    public boolean reserveBacklog(long bytes) {
        if (bytes >= backlogBytes && bytes > shares.backlogBytes()) {
            return false;
        }
        backlogBytes = bytes;
        return true;
    }

    /** Keeps the backlog out of the memory that a write of this length needs; 0 if no large write is expected. */
    public void expectLargeWrite(int length) {
        if (length != largeWriteBytes) {
            largeWriteBytes = length;
            recalculateShares();
        }
    }

    /** Returns whether the consensus has yet to shrink the backlog. */
    public boolean hasExcessBacklog() {
        return backlogBytes > shares.backlogBytes();
    }

    /** Returns the length of the largest write that this leader can take from a learner now. */
    public long forwardedBytesMax() {
        return shares.oneForwardedWriteBytes();
    }

    /** Charges the memory of a transaction that is not applied yet, or releases it if the number is negative. */
    public void chargeProposal(long bytes) {
        proposalBytes += bytes;
        Check.state(proposalBytes >= 0, "a proposal has released more memory than it was charged");
    }

    /** Returns whether there is memory for another proposal. */
    public boolean admitsProposal(Priority priority) {
        return proposalBytes / priority.limitFactor < shares.proposalBytes();
    }

    // ---- output

    /** Charges the memory of responses or events, or releases it if the number is negative. */
    public void chargeOutput(long bytes) {
        outputBytes += bytes;
    }

    /** Returns the memory of unread responses and events, including reservations. */
    public long outputBytes() {
        return outputBytes;
    }

    /** Returns whether the output has reached its limit, so that the clients that hold it must read first. */
    public boolean isOutputFull() {
        return outputBytes >= shares.outputBytes();
    }

    /**
     * Returns whether so little output is unread that a client may exceed its window. Half of the limit is open to all. A further quarter is for
     * those that hold less than remains of it, so that one client cannot block the others.
     */
    public boolean isOutputPlentiful(long heldBytes) {
        return outputBytes < shares.outputOpenToAllBytes()
                || heldBytes < shares.outputOpenToSmallHoldersBytes() - outputBytes;
    }

    /** Returns whether a large response may be built now. One that exceeds the limit waits until little else is held. */
    public boolean admitsResponse(long bytes) {
        return outputBytes + bytes <= shares.outputBytes() || outputBytes <= shares.outputBesideOneResponseBytes();
    }

    /**
     * Returns the size of the largest response.
     *
     * @param divisible whether the client can split the request, in which case the limit for all output applies
     */
    public long responseBytesMax(boolean divisible) {
        return shares.oneResponseBytes(divisible);
    }

    /**
     * Returns how much more output fits before connections must be closed; negative if that point has been passed.
     * Output grows beyond its limit through events and small responses, which cannot always wait.
     */
    public long outputHeadroomBytes() {
        return shares.outputBeforeDisconnectBytes() - outputBytes;
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("client_memory_bytes", clientBytes());
        measurements.put("plugin_memory_bytes", pluginBytes.get());
        measurements.put(
                "request_memory_bytes", requestBytes() + forwardedBytes + proposalBytes + outputBytes + backlogBytes);
    }
}
