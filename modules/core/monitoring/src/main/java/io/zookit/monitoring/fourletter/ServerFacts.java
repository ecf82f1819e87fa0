package io.zookit.monitoring.fourletter;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.Id;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.wire.Wait;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The view of the server state that four-letter commands and admin commands report on. Call its methods only on the
 * state thread, unless noted otherwise.
 */
public interface ServerFacts {
    /** Returns the version string. Tools parse its leading numbers. */
    String version();

    /** Returns whether the server is serving clients. This is false while an ensemble has no leader. */
    boolean serves();

    /** Returns whether the server has no leader and is serving read-only clients. */
    boolean readsOnly();

    /** Returns why a member of an ensemble does not serve, or empty if it does. */
    default Optional<Wait> currentWait() {
        return Optional.empty();
    }

    /** Returns whether this member has served clients since its startup, and now has no other obstacle than a missing quorum or leader. */
    default boolean hasLostQuorum() {
        return false;
    }

    /** Returns whether an operator has drained the server of clients. */
    boolean isDraining();

    /**
     * Returns the status of this member.
     *
     * @param trusted whether to include the membership, the elections and the headroom even if the server hides the membership from anonymous
     *     clients
     */
    MemberStatus memberStatus(boolean trusted);

    /** Returns the server mode, such as {@code standalone}, {@code leader} or {@code follower}. */
    String mode();

    /**
     * Returns the peer state in ZooKeeper's format, such as {@code leading - broadcast}, or {@code null} if the server
     * is standalone or has no leader.
     */
    @Nullable
    String peerState();

    /** Returns the ensemble membership in ZooKeeper's text format, or {@code null} on a standalone server. */
    @Nullable
    String membership();

    /** Returns the proposal sizes, or {@code null} unless this server is the leader of an ensemble. */
    @Nullable
    ProposalSizes proposalSizes();

    /** Returns how long the log has been stalled with writes pending, in milliseconds, or 0 if it is not stalled. */
    long logHangsMillis();

    /** Returns the zxid of the last applied transaction. */
    long lastZxid();

    /** Returns the latency of all requests since the last reset. */
    Latency latency();

    /** Returns the number of packets received since the last reset. */
    long received();

    /** Returns the number of packets sent since the last reset. */
    long sent();

    /** Returns the number of open connections. */
    int connectionCount();

    /** Returns the number of writes that await a response. */
    int outstanding();

    /** Returns the number of znodes. The root is counted twice, as in ZooKeeper, because tools compare this number. */
    int nodeCount();

    /**
     * Returns the values that {@code mntr} prints after the version and the state, in output order and without the
     * {@code zk_} prefix.
     */
    Map<String, Number> metrics(RuntimeFacts runtime);

    /** Returns all connections. Each is inspected lazily, as the stream is consumed. */
    Stream<ConnectionFacts> connections();

    /**
     * Returns the IDs of the local sessions by expiry time, or {@code null} if this server does not create local
     * sessions.
     */
    @Nullable
    Map<Long, List<Long>> localSessionsByExpiry();

    /** Returns the IDs of the global sessions by expiry time, or {@code null} if another server tracks their expiry. */
    @Nullable
    Map<Long, List<Long>> sessionsByExpiry();

    /** Returns the timeouts of the global sessions in milliseconds, by session ID. */
    SortedMap<Long, Integer> sessionTimeouts();

    /** Returns all connections by the time at which they expire if they stay idle. */
    Map<Long, List<ConnectionFacts>> connectionsByExpiry();

    /** Returns the IDs of the sessions that own ephemeral znodes. */
    Set<Long> ephemeralOwners();

    /** Returns the paths of a session's ephemeral znodes, or an empty list if none are left. */
    List<String> ephemerals(long sessionId);

    /** Returns the total watch counts. */
    WatchTotals watchTotals();

    /** Returns the watched paths of each session that has watches. The stream is evaluated lazily. */
    Stream<SessionWatches> watchesBySession();

    /** Returns the watching sessions of each watched path. The stream is evaluated lazily. */
    Stream<PathWatches> watchesByPath();

    /** Returns the tree digests recorded after selected recent transactions, oldest first. */
    List<DigestAt> digests();

    /** Returns the latest snapshot. */
    SnapshotAt lastSnapshot();

    /** Returns the current time on the monotonic clock. Thread-safe. */
    long nowNanos();

    /** Returns the response to the admin command {@code top}, with the paths and users that a caller may see. */
    CommandAnswer top(Map<String, String> parameters, List<Id> identities);

    /** Returns a function that hides the names in a path that a caller may not list. It serves one response. */
    UnaryOperator<String> pathMask(List<Id> identities);

    /** Resets the statistics that {@code srvr} and {@code mntr} report. */
    void resetServer();

    /** Resets the per-connection statistics that {@code cons} reports. */
    void resetConnections();

    /** Proposal sizes in bytes since the last reset; -1 if there was no proposal. */
    record ProposalSizes(long last, long min, long max) {}

    /** Latencies in milliseconds. */
    record Latency(long min, double average, long max) {}

    /**
     * Total watch counts.
     *
     * @param watchers the number of connections that have watches
     * @param paths the number of watched paths
     * @param watches the number of watches: one per connection, path and watch type
     */
    record WatchTotals(int watchers, int paths, long watches) {}

    /** A session and the paths it watches. */
    record SessionWatches(long sessionId, List<String> paths) {}

    /** A path and the sessions that watch it. */
    record PathWatches(String path, List<Long> sessionIds) {}

    /**
     * The position and time of a snapshot.
     *
     * @param zxid the zxid of its last transaction
     * @param wallMillis its completion time since the Unix epoch, or -1 if it was written before startup
     */
    record SnapshotAt(long zxid, long wallMillis) {}

    /** The digest of the tree after a transaction. */
    record DigestAt(long zxid, long digest) {}
}
