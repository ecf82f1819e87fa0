package io.zookit.pipeline.state;

import io.zookit.monitoring.QuotaMetrics;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.operation.Caller;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.session.Session;
import io.zookit.session.SessionTable;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.PendingTree;
import io.zookit.watch.WatchTable;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state (tree and global sessions) and the local state that depends on it (pending changes, local
 * sessions, watches and cached child lists). Not thread-safe; used only by the state thread.
 */
public final class ReplicaState implements MetricRegistry.Source {
    /** The estimated size of a znode in a snapshot, in addition to its path and data. */
    public static final int SNAPSHOT_BYTES_PER_NODE = 80;

    private DataTree tree;
    private PendingTree pending;
    private final TxnHistory history;
    private SessionTable<ClientConnection> sessions;
    private final SessionTable<ClientConnection> localSessions = new SessionTable<>();
    private final WatchTable<Caller> watches;
    private final ChildListCache childLists;

    /**
     * Creates the state from a recovered tree and session table.
     *
     * @param hashSalt a random value that prevents clients from choosing paths with colliding hashes
     */
    public ReplicaState(
            DataTree tree,
            SessionTable<ClientConnection> sessions,
            long hashSalt,
            ChildListCache childLists,
            TxnHistory history) {
        this.childLists = childLists;
        this.tree = tree;
        this.pending = new PendingTree(tree);
        this.sessions = sessions;
        this.history = history;
        this.watches = new WatchTable<>(hashSalt);
    }

    /** Replaces the tree and the table of global sessions, and discards the pending changes. */
    public void replace(DataTree otherTree, SessionTable<ClientConnection> otherSessions) {
        tree = otherTree;
        pending = new PendingTree(otherTree);
        sessions = otherSessions;

        childLists.clear();
    }

    /** Returns the committed tree. */
    public DataTree tree() {
        return tree;
    }

    /** Returns the cache of encoded child lists. */
    public ChildListCache childLists() {
        return childLists;
    }

    /** Returns a view of the tree that includes all proposed transactions. */
    public PendingTree pending() {
        return pending;
    }

    /** Returns the global sessions. On a standalone server, all sessions are global. */
    public SessionTable<ClientConnection> sessions() {
        return sessions;
    }

    /** Returns the local sessions of this server, which are not replicated, or not yet. */
    public SessionTable<ClientConnection> localSessions() {
        return localSessions;
    }

    /** Returns the global or local session with the given id, or {@code null} if this server has neither. */
    @Nullable
    public Session<ClientConnection> findSession(long sessionId) {
        Session<ClientConnection> session = sessions.find(sessionId);
        return session == null ? localSessions.find(sessionId) : session;
    }

    /** Returns the watches that clients have registered. */
    public WatchTable<Caller> watches() {
        return watches;
    }

    public TxnHistory history() {
        return history;
    }

    /** Returns the estimated size of a snapshot. */
    public long snapshotBytes() {
        return tree.approximateDataBytes() + (long) tree.nodeCount() * SNAPSHOT_BYTES_PER_NODE;
    }

    @Override
    public void writeTo(Measurements measurements) {
        QuotaMetrics.writeTo(measurements, tree);
        measurements.put("ttl_node_created_count", tree.ttlZnodesCreated());
        measurements.put("ttl_node_deleted_count", tree.ttlZnodesDeleted());
        measurements.put("ephemerals_count", tree.ephemeralCount());
        measurements.put("approximate_data_size", tree.approximateDataBytes());
        measurements.put("global_sessions", sessions.size());
        measurements.put("local_sessions", localSessions.size());
        measurements.put("response_packet_get_children_cache_hits", childLists.hits());
        measurements.put("response_packet_get_children_cache_misses", childLists.misses());
    }
}
