package io.zookit.replication;

import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.TransferResult;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.EmptyVote;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs this server as a member of an ensemble, by connecting the Zab state machine (the node) to the storage, the peer connections and the
 * replica. Only the member's event loop calls the node:
 *
 * <ul>
 *   <li>The replica calls {@link #propose}, {@link #logged} and {@link #handle}, which queue their events on that loop.
 *   <li>The peer connections run on the loop, and call {@link #received} and {@link #dispatch}.
 *   <li>The node's effects leave through {@link EffectDispatcher} and {@link StorageBridge}.
 * </ul>
 *
 * <p>The two subclasses, of the plugin and of the simulator, differ in their {@link MemberParts}: the event loop, the connections, the clock
 * and the randomness.
 */
public abstract class EnsembleMember implements EnsembleConsensus {

    private final MemberSettings settings;
    private final LatestMembershipStatus status;
    private final MemberChanges changes;
    private volatile @Nullable Running running;

    /** The start time of the current event loop cycle, which is precise enough for metrics. */
    private long cycleMillis;

    private boolean outageShared;
    /** The attributes of the replica. */
    private Map<String, String> attributes = Map.of();

    private boolean editUnapplied;

    /** The components that exist once the member has started. */
    private record Running(
            ZabNode node,
            EnsembleReplica replica,
            StorageBridge bridge,
            StateTransfer transfer,
            EffectDispatcher dispatcher,
            ActiveMembers members,
            LatencyRecorder latencies) {}

    protected EnsembleMember(MemberSettings settings) {
        this.settings = settings;
        this.status = new LatestMembershipStatus(settings.configured());
        this.changes = new MemberChanges(settings, status);
    }

    /** Returns the member's dependencies, which never change. Thread-safe. */
    protected abstract MemberParts parts();

    protected final LatestMembershipStatus status() {
        return status;
    }

    /** Loads the stored state and schedules the start of the node on the event loop. */
    @Override
    public void start(Replica server, long lastZxid) {
        if (!(server instanceof EnsembleReplica replica)) {
            throw new IllegalStateException(
                    "this server's pipeline is standalone and cannot be a member of an ensemble; choose"
                            + " plugin.consensus=single");
        }
        Running started = assemble(replica);
        running = started;
        parts().loop().execute(() -> {
            started.dispatcher().begin(started.node());
            started.node().start(parts().clock().monotonicMillis());
        });
    }

    private Running assemble(EnsembleReplica replica) {
        StoredHistory history = new StoredHistory(replica.storage());
        history.finishInstallation();
        history.recoveredFrom(replica.recoveredSnapshotZxid());

        StorageBridge bridge = new StorageBridge(replica, history, parts().loop(), this::dispatch);
        StateTransfer transfer = new StateTransfer(
                replica,
                history,
                bridge,
                parts().links(),
                settings.zab().limits().linkBytesMax());
        StoredMembership stored = new StoredMembership(replica.storage(), settings);
        StoredMembership.Startup recovered = stored.start();
        Membership active = recovered.active();
        ActiveMembers members = new ActiveMembers(settings, replica, bridge, stored, parts().listener(), active);
        EffectDispatcher dispatcher = new EffectDispatcher(replica, parts(), transfer, status, members);
        ZabNode node = new ZabNode(
                settings.zab(),
                active,
                history.read(emptyVote(), recovered.known(), recovered.undecided()),
                parts().random().nextLong(),
                bridge,
                dispatcher);
        publish(node, replica.initialAttributes());
        status.update(node);
        members.begin();
        LatencyRecorder latencies = new LatencyRecorder(replica, parts().clock().monotonicMillis());
        return new Running(node, replica, bridge, transfer, dispatcher, members, latencies);
    }

    /** Returns the voting policy for the case that this server has no data. */
    private EmptyVote emptyVote() {
        if (parts().missingData().isExpected()) {
            return EmptyVote.ALWAYS;
        }
        return settings.autocreate() ? EmptyVote.AMONG_EMPTY : EmptyVote.NEVER;
    }

    // ---- link events and time; called on the event loop

    private void ifRunning(Consumer<Running> action) {
        Running member = running;
        if (member != null) {
            action.accept(member);
        }
    }

    /** Passes an event to the node. Ignored before the member has started. */
    public void dispatch(Consumer<ZabNode> event) {
        Running member = running;
        if (member != null) {
            event.accept(member.node());
        }
    }

    /**
     * Handles a packet received on a quorum link.
     *
     * @param waiting the number of packets queued for sending on that link
     */
    public void received(long link, QuorumMessage message, int waiting) {
        Running member = running;
        if (member != null) {
            member.latencies().received(link, message, waiting, cycleMillis);
            member.node().received(link, message);
        }
    }

    /** Handles a quorum link that was closed or could not be established. */
    public void linkDown(long link) {
        ifRunning(member -> {
            member.latencies().down(link);
            member.node().linkDown(link);
        });
    }

    /**
     * Returns whether received packets are being buffered because the log is being truncated or replaced, or because
     * the disk is too far behind.
     */
    public boolean keepsReceived() {
        Running member = running;
        return member != null && member.node().keepsReceived();
    }

    /** Returns whether a zxid is the last one appended to the log. */
    public boolean isNewest(long zxid) {
        Running member = running;
        return member != null && member.node().lastZxid() == zxid;
    }

    /** Advances the time. Call before the other events of a cycle. */
    public void tick(long nowMillis) {
        cycleMillis = nowMillis;
        dispatch(node -> node.tick(nowMillis));
    }

    /** Ends an event loop cycle, after all its events have been handled. */
    public void endCycle() {
        Running member = running;
        if (member != null) {
            member.bridge().proceed();
            if (outageShared != member.node().isOutageShared()) {
                outageShared = !outageShared;
                member.replica().handle(new ReplicaEvent.OutageShared(outageShared));
            }
            if (editUnapplied != member.members().isEditUnapplied()) {
                editUnapplied = !editUnapplied;
                publish(member.node(), attributes);
            }
            status.update(member.node());
            member.latencies().checkPhase(member.node(), cycleMillis);
            member.dispatcher().reportWait(member.node());
        }
    }

    /**
     * Lets the replica (the local server) process the results of a finished cycle. The event loop may already be
     * running the next one.
     */
    public void afterCycle() {
        ifRunning(member -> member.replica().roundEnded());
    }

    /** Returns when {@link #tick} is next due, or {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        Running member = running;
        if (member == null) {
            return Long.MAX_VALUE;
        }
        long next = member.node().nextDeadlineMillis();
        // Poll, because the log thread does not signal when its queue has capacity again.
        return member.bridge().isHeldUp() ? Math.min(next, parts().clock().monotonicMillis() + 1) : next;
    }

    // ---- thread-safe methods

    /** Queues an event for the node on the event loop. */
    public void submit(Consumer<ZabNode> event) {
        parts().loop().execute(() -> dispatch(event));
    }

    /** Stops the replica because the event loop has died from an unexpected exception. */
    public void broken(Throwable bug) {
        ifRunning(member ->
                member.replica().handle(new ReplicaEvent.Stopped("internal error in the consensus protocol: " + bug)));
    }

    @Override
    public void propose(long zxid, byte[] record) {
        changes.proposes(zxid, record);
        parts().requests().execute(() -> onPropose(zxid, record));
    }

    private void onPropose(long zxid, byte[] record) {
        Running member = running;
        if (member != null) {
            member.latencies().proposed(zxid, cycleMillis);
            member.node().propose(zxid, record);
        }
    }

    @Override
    public void handle(ConsensusEvent event) {
        Executor queue = event instanceof ConsensusEvent.Message ? parts().requests() : parts().loop();
        queue.execute(() -> onEvent(event));
    }

    /** Processes an event of the replica, on the event loop. */
    private void onEvent(ConsensusEvent event) {
        Running member = running;
        if (member == null) {
            return;
        }
        ZabNode node = member.node();
        if (event instanceof ConsensusEvent.Forward forward) {
            ForwardedRequest request = forward.request();
            node.request(new QuorumMessage.Request(
                    request.sessionId(), request.cxid(), request.opCode(), request.body(), request.ids()));
        } else if (event instanceof ConsensusEvent.Revalidate check) {
            node.request(new QuorumMessage.Revalidate(check.sessionId(), check.timeoutMillis()));
        } else if (event instanceof ConsensusEvent.Touch touch) {
            node.touched(touch.sessionId(), touch.timeoutMillis());
        } else if (event instanceof ConsensusEvent.SendRequest send) {
            node.request(new QuorumMessage.ChannelRequest(
                    send.request().type(), send.request().body()));
        } else if (event instanceof ConsensusEvent.Sync sync) {
            node.respond(linkOf(sync.learner()), new QuorumMessage.Sync());
        } else if (event instanceof ConsensusEvent.RevalidationResult result) {
            node.respond(linkOf(result.learner()), new QuorumMessage.Revalidated(result.sessionId(), result.valid()));
        } else if (event instanceof ConsensusEvent.SendResponse send) {
            ChannelMessage response = send.response();
            node.respond(linkOf(send.learner()), new QuorumMessage.ChannelResponse(response.type(), response.body()));
        } else if (event instanceof ConsensusEvent.StateReloaded) {
            member.bridge().stateReloaded();
        } else if (event instanceof ConsensusEvent.SnapshotTaken) {
            member.transfer().snapshotTaken();
            member.members().snapshotTaken();
        } else if (event instanceof ConsensusEvent.DataDiverged) {
            node.dataDiverged();
        } else {
            throw new IllegalStateException("unhandled event: " + event);
        }
    }

    private static long linkOf(long learner) {
        return learner == LOCAL ? ZabEffects.LOCAL : learner;
    }

    @Override
    public void logged(long zxid) {
        submit(node -> node.appended(zxid));
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return changes.answer(request, zxid);
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferResult> callback) {
        submit(node ->
                node.transferLeadership(target, outcome -> callback.accept(TransferResult.valueOf(outcome.name()))));
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {
        SortedMap<String, String> validated = MemberInfo.validate(attributes);
        submit(node -> publish(node, validated));
    }

    private void publish(ZabNode node, Map<String, String> replicaAttributes) {
        attributes = replicaAttributes;
        Map<String, String> all = new TreeMap<>(replicaAttributes);
        if (editUnapplied) {
            all.put(MembershipRules.UNAPPLIED_ATTRIBUTE, "true");
        }
        node.publishAttributes(MemberInfo.validate(all));
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {
        submit(node -> {
            LearnerCounts counts = node.learnerCounts();
            consumer.accept(new EnsembleFacts(
                    node.membership().voters().size(),
                    node.leader(),
                    counts.learners(),
                    counts.syncedVoters() + counts.syncedNonVoters(),
                    counts.syncedNonVoters(),
                    counts.syncedObservers(),
                    counts.pendingSyncs(),
                    node.upstream()));
        });
    }

    @Override
    public boolean supportsRepair() {
        return true;
    }

    @Override
    public String mode() {
        Running member = running;
        return member == null ? "looking" : member.dispatcher().mode();
    }
}
