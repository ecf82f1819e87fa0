package io.zookit.pipeline.setup;

import io.zookit.monitoring.RuntimeInfo;
import io.zookit.pipeline.limits.Limits;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.snapshotting.RetentionPolicy;
import io.zookit.snapshotting.SnapshotPolicy;

/**
 * The configuration of a pipeline.
 *
 * @param requestRingSize the number of decoded requests that can wait for the state thread; a power of two
 * @param logRingSize the number of slots in the ring buffer that passes transactions to the log thread; a power of two.
 *     About this many client writes can be proposed but not yet applied.
 * @param frameBytesMax the largest frame that a client may send ({@code jute.maxbuffer})
 * @param bytesInFlightMax the memory for requests that have been received but have no response yet
 * @param unreadBytesMax the total size of unread responses, over all clients, at which large responses are deferred
 * @param sessionTimeoutMillisMin the minimum session timeout
 * @param sessionTimeoutMillisMax the maximum session timeout
 * @param handshakeTimeoutMillis how long a connection may stay open without a session
 * @param authTimeoutMillis the time limit for an authentication scheme
 * @param connectionsPerAddressMax the maximum number of connections from one address, or 0 for no limit
 * @param connectionsMax the maximum total number of connections, or 0 for no limit
 * @param snapshots determines when a snapshot is due
 * @param retention determines which snapshots and log files a purge keeps
 * @param changesBytesMax the memory for the history of recent znode changes, which reconnecting clients can
 *     request, or 0 to keep no history
 * @param skipAcl whether ACL checks are skipped
 * @param extendedTypes whether TTL znodes are enabled
 * @param digest whether the tree digest is maintained and written to the transaction log
 * @param reaperPolicy determines when empty containers and expired TTL znodes are deleted
 * @param limits the remaining limits
 * @param runtime the limits and the heap usage of the process
 */
public record PipelineOptions(
        int requestRingSize,
        int logRingSize,
        int frameBytesMax,
        long bytesInFlightMax,
        long unreadBytesMax,
        int sessionTimeoutMillisMin,
        int sessionTimeoutMillisMax,
        int handshakeTimeoutMillis,
        int authTimeoutMillis,
        int connectionsPerAddressMax,
        int connectionsMax,
        SnapshotPolicy snapshots,
        RetentionPolicy retention,
        long changesBytesMax,
        boolean skipAcl,
        boolean extendedTypes,
        boolean digest,

        ReaperPolicy reaperPolicy,

        Limits limits,
        RuntimeInfo runtime) {

    /** Returns the limits of the memory account. */
    public MemoryLimits memory() {
        HeapSettings heap = limits.sizes().heap();
        return new MemoryLimits(
                heap.budget(), bytesInFlightMax, limits.largeRequestBytes(), unreadBytesMax, heap.scalesResponses());
    }
}
