package io.zookit.simulator;

import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.QuorumMessage;
import java.util.List;

/**
 * Makes an emulated ZooKeeper follower keep its log when the leader sends a snapshot that is older than that log.
 *
 * <p>ZooKeeper applies such a snapshot and the transactions after it in memory, so its disk never lacks a transaction that
 * it shares with the leader. Zookit's code would replace the log. This filter therefore withholds the snapshot and the
 * shared transactions from the process, and delivers a TRUNC to the last of them instead. There is one instance for each
 * link.
 *
 * <p>It also applies to any follower of an emulated ZooKeeper leader. That leader runs Zookit's code, and may take the
 * follower for ZooKeeper because their link has no extensions. A real ZooKeeper leader sends no such snapshot.
 */
final class ApacheSynchronization {
    private static final long NONE = -1;

    private final World world;
    private final SimulatedServer server;
    private final long peer;
    private boolean follows;
    private long reportedZxid;

    /** The last zxid that both histories contain, while messages are being withheld. */
    private long sharedZxid = NONE;

    ApacheSynchronization(World world, SimulatedServer server, long peer) {
        this.world = world;
        this.server = server;
        this.peer = peer;
    }

    void sends(QuorumMessage message) {
        if (message instanceof QuorumMessage.FollowerInfo) {
            follows = world.deployment.isApache(server.id()) || world.deployment.isApache(peer);
        } else if (message instanceof QuorumMessage.AckEpoch ack) {
            reportedZxid = ack.lastZxid();
        }
    }

    /** Returns the messages that the process gets in place of a received one. */
    List<QuorumMessage> receives(QuorumMessage message) {
        if (follows && message instanceof QuorumMessage.Snap snap && precedesLog(snap.zxid())) {
            world.trace(server.id(), "keeps its log", snap.zxid(), reportedZxid);
            sharedZxid = snap.zxid();
            return List.of();
        } else if (sharedZxid == NONE) {
            return List.of(message);
        } else if (message instanceof QuorumMessage.Proposal proposal
                && server.storage().holds(new StoredTxn(proposal.zxid(), proposal.txn()))) {
            sharedZxid = proposal.zxid();
            return List.of();
        } else if (message instanceof QuorumMessage.Commit || message instanceof QuorumMessage.CommitAndActivate) {
            // TRUNC commits the shared transactions.
            return List.of();
        }
        QuorumMessage truncation = new QuorumMessage.Trunc(sharedZxid);
        sharedZxid = NONE;
        return List.of(truncation, message);
    }

    /** Returns whether the follower's history continues beyond a zxid that it contains. */
    private boolean precedesLog(long zxid) {
        StoredDataView data = server.storage();
        return zxid < reportedZxid
                && (zxid <= data.snapshotZxid() || data.txns().stream().anyMatch(txn -> txn.zxid() == zxid));
    }
}
