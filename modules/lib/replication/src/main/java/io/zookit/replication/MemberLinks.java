package io.zookit.replication;

import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Manages a member's quorum connections (links), and implements the network operations requested through
 * {@link io.zookit.zab.driver.ZabEffects}. Called on the event loop. Link events are reported to {@link EnsembleMember}.
 * {@code QuorumLinks} implements the links with sockets.
 */
public interface MemberLinks {

    /** The election links, under the same rules. */
    interface Votes {
        /** Sends a vote if there is a link to the server. */
        void send(long serverId, ElectionNotification vote);

        /** Opens a link to the server, or replaces a dead one. */
        void connect(long serverId);

        /** See {@link io.zookit.zab.driver.ZabEffects#call}. */
        void call(ServerLine entry, ElectionNotification notification);
    }

    /** Connects to a leader's quorum port. */
    void connectLeader(long link, long serverId);

    /** Connects to the port on which a follower serves observers. */
    void connectObserverMaster(long link, long serverId);

    /** Sends a packet if the link is open. */
    void send(long link, QuorumMessage message);

    /**
     * Closes a quorum link, or cancels the attempt to connect it.
     *
     * @param reason the reason to log
     */
    void close(long link, String reason);

    /**
     * Returns the statistics of observers.
     *
     * @param serverIds their server ids, by link id
     * @param reset whether to reset their counters
     */
    List<ObserverFacts> observers(Map<Long, Long> serverIds, boolean reset);

    /** Returns a link's interface for bulk transfers, or {@code null} if the link is closed. */
    @Nullable
    TransferLink transfer(long link);
}
