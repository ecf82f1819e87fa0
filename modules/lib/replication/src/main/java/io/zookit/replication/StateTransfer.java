package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.storage.Storage;
import io.zookit.zab.ZabNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the bulk transfers that synchronize a learner. A leader uses it to send a log range or a snapshot, and a
 * learner uses it to receive a snapshot. Not thread-safe; used only by the event loop.
 */
final class StateTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(StateTransfer.class);

    private final EnsembleReplica replica;
    private final Storage storage;
    private final StoredHistory history;
    private final StorageBridge bridge;
    private final MemberLinks links;
    private final long longLogBytes;

    /** The transfers that are waiting for a new snapshot, by link id. */
    private final Map<Long, Request> waiting = new LinkedHashMap<>();

    /** The zxids of the snapshots that could not be read for sending, since the last one was taken. */
    private final Set<Long> damaged = new HashSet<>();

    private record Request(long link, long atLeastZxid, boolean blocks) {}

    StateTransfer(
            EnsembleReplica replica,
            StoredHistory history,
            StorageBridge bridge,
            MemberLinks links,
            long longLogBytes) {
        this.longLogBytes = longLogBytes;
        this.replica = replica;
        this.storage = replica.storage();
        this.history = history;
        this.bridge = bridge;
        this.links = links;
    }

    // ---- to a learner

    void sendLog(long name, long afterZxid, long throughZxid) {
        TransferLink link = links.transfer(name);
        if (link != null) {
            link.send(new LogSender(storage.log(), history, bridge, name, afterZxid, throughZxid, longLogBytes));
        }
    }

    void sendSnapshot(long name, long atLeastZxid, boolean blocks) {
        TransferLink link = links.transfer(name);
        if (link == null) {
            return;
        }
        long newest = history.newestSnapshot();
        if (newest != 0 && damaged.contains(newest)) {
            // A leader without a quorum cannot take a new snapshot, but an older one or the initial state may do.
            long older = history.newestSnapshotExcept(damaged);
            if (older >= Math.max(atLeastZxid, history.afterZxid())) {
                sendStored(link, name, older, blocks && older != 0);
            } else {
                takeSnapshot(name, Math.max(newest, atLeastZxid), blocks);
            }
        } else if (newest >= atLeastZxid && newest != 0) {
            sendStored(link, name, newest, blocks);
        } else if (atLeastZxid == 0) {
            // There is no snapshot, so the log is complete. Send the initial state; the log follows.
            link.send(new SnapshotSender(storage.snapshots(), bridge, name, 0, false, zxid -> {}));
        } else {
            takeSnapshot(name, atLeastZxid, blocks);
        }
    }

    private void sendStored(TransferLink link, long name, long zxid, boolean blocks) {
        LOG.info("Sending snapshot at zxid {} to {}", Zxid.text(zxid), link.peer());
        link.send(new SnapshotSender(storage.snapshots(), bridge, name, zxid, blocks, damaged::add));
    }

    private void takeSnapshot(long name, long atLeastZxid, boolean blocks) {
        waiting.put(name, new Request(name, atLeastZxid, blocks));
        replica.handle(new ReplicaEvent.SnapshotWanted(
                atLeastZxid, Optional.of(snapshot -> bridge.report(node -> sendFromMemory(snapshot)))));
    }

    /** Sends a snapshot that the replica cannot store to the learner that has waited longest. The others request another. */
    private void sendFromMemory(StreamedSnapshot snapshot) {
        if (!trySend(snapshot)) {
            snapshot.close();
        }
        retryWaiting();
    }

    private boolean trySend(StreamedSnapshot snapshot) {
        for (Request request : List.copyOf(waiting.values())) {
            TransferLink link = links.transfer(request.link());
            if (link != null && snapshot.zxid() >= request.atLeastZxid()) {
                LOG.info(
                        "Sending snapshot at zxid {} to {} from memory, because it cannot be stored",
                        Zxid.text(snapshot.zxid()),
                        link.peer());
                waiting.remove(request.link());
                link.send(new StreamedSnapshotSender(snapshot, bridge, request.link(), request.blocks()));
                return true;
            }
        }
        return false;
    }

    /** Resumes the waiting transfers after the replica has taken a snapshot. */
    void snapshotTaken() {
        bridge.snapshotTaken();
        damaged.clear();
        retryWaiting();
    }

    private void retryWaiting() {
        List<Request> requests = List.copyOf(waiting.values());
        waiting.clear();
        requests.forEach(request -> sendSnapshot(request.link(), request.atLeastZxid(), request.blocks()));
    }

    /**
     * Discards the pending snapshot requests of learners, unless the new role is LEADING. A leader keeps them, because
     * learners may already be waiting for a snapshot before it starts to serve.
     */
    void roleChanged(Role role) {
        if (role != Role.LEADING) {
            waiting.clear();
        }
    }

    // ---- from a leader

    void receiveSnapshot(long name, long zxid) {
        TransferLink link = links.transfer(name);
        if (link == null) {
            bridge.report(ZabNode::snapshotAbandoned);
            return;
        }
        LOG.info("Receiving snapshot at zxid {} from {}", Zxid.text(zxid), link.peer());
        link.receive(new SnapshotReceiver(history, bridge, link, zxid));
    }
}
