package io.zookit.monitoring;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.NamespaceCounters;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.monitoring.metrics.SummarySnapshot;
import io.zookit.monitoring.words.ServerFacts.Latency;
import io.zookit.monitoring.words.ServerFacts.ProposalSizes;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runtime statistics of the server, reported by four-letter commands, admin commands and metrics plugins. Used only by
 * the state thread, except where an accessor names another thread.
 */
public final class Statistics {
    /** Reported as a size when no value has been recorded. */
    private static final long NONE = -1;

    /** The threshold at which Apache ZooKeeper warns about a slow fsync. */
    private static final long SLOW_SYNC_MILLIS = 1000;

    private final OperationCounts operations = new OperationCounts();
    private final AtomicLong connectionChanges = new AtomicLong();
    private final Summary pauseMillis = new Summary();
    private final Summary readLatency = Summary.ofNanos();
    private final Summary updateLatency = Summary.ofNanos();
    private final Summary proposalLatency = new Summary();
    private final Summary propagationLatency = new Summary();
    private final Summary quorumLatency = new Summary();
    private final Summary commitLatency = new Summary();
    private final ConsensusMetrics consensus = new ConsensusMetrics();
    private final NamespaceCounters reads = new NamespaceCounters();
    private final NamespaceCounters writes = new NamespaceCounters();
    private final Summary responseBytes = new Summary();
    private final Summary proposalBytes = new Summary();
    private final Summary syncMillis = new Summary();
    private final LogStallTimer logHang = new LogStallTimer();
    private final Summary syncBatch = new Summary();
    private final Summary snapshotMillis = new Summary();
    private final AtomicLong snapshotFailures = new AtomicLong();
    private final Summary restoreMillis = new Summary();
    private final AtomicLong restoreFailures = new AtomicLong();
    private final Summary createdWatches = new Summary();
    private final Summary deletedWatches = new Summary();
    private final Summary changedWatches = new Summary();
    private final Summary childrenWatches = new Summary();

    private volatile SnapshotAt lastSnapshot = new SnapshotAt(0, -1);
    private volatile long historyStartMillis = -1;
    private long received;
    private long sent;
    private long lastResponseBytes;
    private long watchBytes;
    private long lastProposalBytes = NONE;
    private long bytesOfGoneConnections;
    private long bytesReceived;
    private long bytesBeforeReset;
    private long connectionsGone;
    private long resumed;
    private long relayMoves;
    private long refusedRelayMoves;
    private long recoveredWrites;
    private long connectRequests;
    private long sessionsExpired;
    private long connectionsWithoutSessionExpired;

    /** Creates empty statistics. */
    public Statistics() {}

    /** Returns the latest snapshot. Thread-safe. */
    public SnapshotAt lastSnapshot() {
        return lastSnapshot;
    }

    public void snapshotWritten(SnapshotAt newest) {
        lastSnapshot = newest;
    }

    public void countReceived() {
        received++;
    }

    public void countConnectRequest() {
        connectRequests++;
    }

    public void countSessionExpired() {
        sessionsExpired++;
    }

    public void countConnectionWithoutSessionExpired() {
        connectionsWithoutSessionExpired++;
    }

    /**
     * Records a closed connection.
     *
     * @param bytes the number of bytes received from it
     * @param hadSession false if it carried a four-letter command or its client was refused
     */
    public void countClosed(long bytes, boolean hadSession) {
        if (hadSession) {
            connectionsGone++;
            connectionChanges.incrementAndGet();
        }
        bytesOfGoneConnections += bytes;
    }

    /** Records a sent response. */
    public void countReply(int bytes) {
        sent++;
        lastResponseBytes = bytes;
        responseBytes.add(bytes);
    }

    /** Records a proposed transaction. */
    public void countProposal(int bytes) {
        lastProposalBytes = bytes;
        proposalBytes.add(bytes);
    }

    /** Records a sent watch event. */
    public void countEvent(int bytes) {
        sent++;
        watchBytes += bytes;
    }

    /** Records a sent connect response. */
    public void countConnected() {
        sent++;
        connectionChanges.incrementAndGet();
    }

    /** Returns how often a session has connected or disconnected. It is never reset. Thread-safe. */
    public long connectionChangeCount() {
        return connectionChanges.get();
    }

    /** Records a completed request. */
    public void countOperation(OpCode operation) {
        operations.add(operation);
    }

    /** Returns the lengths of JVM pauses. Updated by the thread of the pause monitor. */
    public Summary pauseMillis() {
        return pauseMillis;
    }

    /** Records the latency of a completed request. */
    public void latency(long nanos, boolean update) {
        (update ? updateLatency : readLatency).add(nanos);
    }

    /** Records that a client is resuming its session, which has to be revalidated with the leader. */
    public void countResumed() {
        resumed++;
    }

    /** Counts a completed move of a relay's session to this server. */
    public void countRelayMove() {
        relayMoves++;
    }

    /** Counts a refused move of a relay's session. */
    public void countRefusedRelayMove() {
        refusedRelayMoves++;
    }

    /** Counts a resent write that has received its original response. */
    public void countRecoveredWrite() {
        recoveredWrites++;
    }

    /** Records a read of an existing znode. */
    public void countRead(String path, long replyBytes) {
        reads.add(path, replyBytes);
    }

    /** Adds the bytes that a transaction writes to the per-namespace statistics. */
    public void countWritten(Txn txn) {
        if (txn instanceof Txn.Create create) {
            countWritten(create.path(), create.data());
        } else if (txn instanceof Txn.SetData set) {
            countWritten(set.path(), set.data());
        } else if (txn instanceof Txn.Delete delete) {
            countWritten(delete.path(), null);
        } else if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            multi.parts().forEach(this::countWritten);
        }
    }

    private void countWritten(String path, byte @Nullable [] data) {
        writes.add(path, path.length() + (data == null ? 0 : data.length));
    }

    /**
     * Records the arrival of a proposal from the leader.
     *
     * @param millis the time since the leader created the transaction; it depends on the clocks of both servers
     */
    public void proposed(long millis) {
        proposalLatency.add(Math.max(0, millis));
    }

    /**
     * Records that this ensemble member has applied a transaction, which it does as soon as it receives the commit.
     *
     * @param millis the time since the leader created the transaction; it depends on the clocks of both servers
     * @param led whether this server is the leader
     */
    public void propagated(long millis, boolean led) {
        long latency = Math.max(0, millis);
        propagationLatency.add(latency);
        (led ? quorumLatency : commitLatency).add(latency);
    }

    /**
     * Resets the statistics, for {@code srst}.
     *
     * @param bytesReceived the total received from all connections since startup
     */
    public void reset(long bytesReceived) {
        bytesBeforeReset = bytesReceived;
        operations.reset();
        pauseMillis.reset();
        readLatency.reset();
        updateLatency.reset();
        responseBytes.reset();
        proposalBytes.reset();
        lastProposalBytes = NONE;
        proposalLatency.reset();
        propagationLatency.reset();
        quorumLatency.reset();
        commitLatency.reset();
        consensus.reset();
        reads.reset();
        writes.reset();
        syncMillis.reset();
        syncBatch.reset();
        snapshotMillis.reset();
        restoreMillis.reset();
        createdWatches.reset();
        deletedWatches.reset();
        changedWatches.reset();
        childrenWatches.reset();
        received = 0;
        sent = 0;
        lastResponseBytes = 0;
        watchBytes = 0;
        connectionsGone = 0;
        resumed = 0;
        relayMoves = 0;
        refusedRelayMoves = 0;
        recoveredWrites = 0;
        connectRequests = 0;
        sessionsExpired = 0;
        connectionsWithoutSessionExpired = 0;
    }

    /** Returns the consensus metrics, which the consensus thread updates. */
    public ConsensusMetrics consensus() {
        return consensus;
    }

    /** Returns the tracker of log stalls, which the log thread updates. */
    public LogStallTimer logHang() {
        return logHang;
    }

    /** Returns the time taken to make each log batch durable. Updated by the log thread. */
    public Summary syncMillis() {
        return syncMillis;
    }

    /** Returns the number of transactions per log batch. Updated by the log thread. */
    public Summary syncBatch() {
        return syncBatch;
    }

    /** Returns the time taken to write each snapshot. Updated by the thread that writes the snapshot. */
    public Summary snapshotMillis() {
        return snapshotMillis;
    }

    /** Returns the number of failed snapshots since startup. Thread-safe. */
    public AtomicLong snapshotFailures() {
        return snapshotFailures;
    }

    /** Returns the time of the oldest state in the history, in milliseconds since 1970, or -1 if it is unknown. */
    public long historyStartMillis() {
        return historyStartMillis;
    }

    /** Sets {@link #historyStartMillis()}. Thread-safe. */
    public void historyStartMillis(long millis) {
        historyStartMillis = millis;
    }

    /** Returns the time taken to restore the tree from a snapshot. Updated by the thread that requests the restore. */
    public Summary restoreMillis() {
        return restoreMillis;
    }

    /** Returns the number of failed restores since startup. Thread-safe. */
    public AtomicLong restoreFailures() {
        return restoreFailures;
    }

    /** Returns the number of watchers notified per znode creation. */
    public Summary createdWatches() {
        return createdWatches;
    }

    /** Returns the number of watchers notified per znode deletion. */
    public Summary deletedWatches() {
        return deletedWatches;
    }

    /** Returns the number of watchers notified per data change. */
    public Summary changedWatches() {
        return changedWatches;
    }

    /** Returns the number of watchers notified per change to a znode's children. */
    public Summary childrenWatches() {
        return childrenWatches;
    }

    public long received() {
        return received;
    }

    public long sent() {
        return sent;
    }

    public long lastResponseBytes() {
        return lastResponseBytes;
    }

    /** Returns the number of transactions that this server has proposed. */
    public long proposalCount() {
        return proposalBytes.count();
    }

    /** Returns the sizes of this server's proposals. */
    public ProposalSizes proposalSizes() {
        SummarySnapshot bytes = proposalBytes.values();
        return bytes.count() == 0
                ? new ProposalSizes(NONE, NONE, NONE)
                : new ProposalSizes(lastProposalBytes, bytes.least(), bytes.greatest());
    }

    /** Returns the byte count passed to the last {@link #reset}. */
    public long bytesBeforeReset() {
        return bytesBeforeReset;
    }

    /**
     * Returns the number of bytes received from all connections since startup. The result never decreases, even while a
     * closing connection is no longer counted as open and has not yet been reported to {@link #countClosed}.
     *
     * @param ofOpenConnections the bytes received from the connections that are still open
     */
    public long bytesReceived(long ofOpenConnections) {
        bytesReceived = Math.max(bytesReceived, bytesOfGoneConnections + ofOpenConnections);
        return bytesReceived;
    }

    /** Returns the latency over all requests, both reads and updates. */
    public Latency latency() {
        SummarySnapshot reads = readLatency.values();
        SummarySnapshot updates = updateLatency.values();
        if (reads.count() == 0 || updates.count() == 0) {
            SummarySnapshot values = reads.count() == 0 ? updates : reads;
            return new Latency(values.least(), values.average(), values.greatest());
        }
        double sum = reads.average() * reads.count() + updates.average() * updates.count();
        return new Latency(
                Math.min(reads.least(), updates.least()),
                sum / (reads.count() + updates.count()),
                Math.max(reads.greatest(), updates.greatest()));
    }

    /** Writes the statistics under their metric names, except for the consensus metrics and proposal statistics. */
    void writeTo(Measurements measurements) {
        operations.writeTo(measurements);
        measurements.put("jvm_pause_time_ms", pauseMillis);
        requests(measurements);
        connections(measurements);
        writes(measurements);
    }

    private void requests(Measurements measurements) {
        SummarySnapshot responses = responseBytes.values();
        measurements.put("last_client_response_size", lastResponseBytes);
        measurements.put("max_client_response_size", responses.greatest());
        measurements.put("min_client_response_size", responses.least());
        measurements.put("response_bytes", responses.sum());
        measurements.put("watch_bytes", watchBytes);
        measurements.put("prep_processor_request_queued", received);
        measurements.put("readlatency", readLatency);
        measurements.put("updatelatency", updateLatency);
        measurements.put("read_per_namespace", reads.values());
        measurements.put("write_per_namespace", writes.values());
        measurements.put("node_created_watch_count", createdWatches);
        measurements.put("node_deleted_watch_count", deletedWatches);
        measurements.put("node_changed_watch_count", changedWatches);
        measurements.put("node_children_watch_count", childrenWatches);
    }

    private void connections(Measurements measurements) {
        measurements.put("packets_sent", sent);
        measurements.put("packets_received", received);
        measurements.put("connection_drop_count", connectionsGone);
        measurements.put("connection_request_count", connectRequests);
        measurements.put("connection_revalidate_count", resumed);
        measurements.put("session_moves", relayMoves);
        measurements.put("session_moves_refused", refusedRelayMoves);
        measurements.put("session_move_recovered_writes", recoveredWrites);
        measurements.put("sessionless_connections_expired", connectionsWithoutSessionExpired);
        measurements.put("stale_sessions_expired", sessionsExpired);
    }

    private void writes(Measurements measurements) {
        measurements.put("fsynctime", syncMillis);
        measurements.put("slow_sync_count", syncMillis.values().countFrom(SLOW_SYNC_MILLIS));
        measurements.put("slowest_sync_ms", syncMillis.values().greatest());
        measurements.put("sync_processor_batch_size", syncBatch);
        measurements.put("sync_processor_request_queued", syncBatch.values().sum());
        measurements.put("snapshottime", snapshotMillis);
        measurements.put("snapshot_error_count", snapshotFailures.get());
        measurements.put("restore_time", restoreMillis);
        measurements.put("restore_error_count", restoreFailures.get());
        measurements.put("proposal_latency", proposalLatency);
        measurements.put("propagation_latency", propagationLatency);
        measurements.put("quorum_ack_latency", quorumLatency);
        measurements.put("commit_propagation_latency", commitLatency);
        measurements.put("learner_proposal_received_count", proposalLatency.count());
        measurements.put("learner_commit_received_count", commitLatency.count());
        measurements.put("commit_count", quorumLatency.count());
    }
}
