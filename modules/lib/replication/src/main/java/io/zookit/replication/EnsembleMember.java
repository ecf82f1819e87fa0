package io.zookit.replication;

import io.zookit.model.Check;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.consensus.TransferResult;
import io.zookit.wire.AdmissionRefusal;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.wire.Wait;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.MembershipStatus;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.StoredState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this server as a member of an ensemble, by connecting the Zab state machine (the node) to the storage, the peer connections and the
 * replica. Only the event loop of the {@link MemberRuntime} calls the node:
 *
 * <ul>
 *   <li>The methods of {@link EnsembleConsensus} are thread-safe, because they queue their events on that loop.
 *   <li>The runtime calls the other methods on the loop, which runs only after {@link #start}.
 * </ul>
 *
 * <p>{@link ZabNode} lists the steps of a write. {@link Driver} carries out the node's effects, except for those on the storage, which go to {@link
 * StorageBridge}. The replica is {@code io.zookit.pipeline.MemberReplica}.
 */
public final class EnsembleMember implements EnsembleConsensus {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleMember.class);

    /** A refused server retries every few seconds. */
    private static final long REFUSAL_WARNING_INTERVAL_MILLIS = 60_000;

    /** A stranger can claim any number of ids. */
    private static final int REFUSAL_WARNINGS_MAX = 16;

    private static final long FACTS_INTERVAL_MILLIS = 100;

    private final MemberSettings settings;
    private final MemberRuntime runtime;
    private final ServerClock clock;
    private final RandomGenerator random;
    private final MissingData missingData;
    private final MemberChanges changes;

    private volatile @Nullable Driver driver;
    private volatile MembershipStatus status;
    private volatile String mode = "looking";

    /** The start time of the current event loop cycle, which is precise enough for metrics. */
    private long cycleMillis;

    private volatile @Nullable EnsembleFacts recentFacts;
    private long nextFactsMillis;

    /** Creates a member. It does not call the runtime before {@link #start}. */
    public EnsembleMember(
            MemberSettings settings,
            MemberRuntime runtime,
            ServerClock clock,
            RandomGenerator random,
            MissingData missingData) {
        this.settings = settings;
        this.runtime = runtime;
        this.clock = clock;
        this.random = random;
        this.missingData = missingData;
        this.changes = new MemberChanges(settings);
        this.status = new MembershipStatus(settings.configured(), null, Collections.emptySortedSet());
    }

    private Driver driver() {
        return Objects.requireNonNull(driver, "the member has not started");
    }

    // ---- the calls of the replica, from any thread

    /** Loads the stored state and schedules the start of the node on the event loop. */
    @Override
    public void start(Replica server, long lastZxid) {
        if (!(server instanceof EnsembleReplica replica)) {
            throw new IllegalStateException(
                    "this server's pipeline is standalone and cannot be a member of an ensemble; choose"
                            + " plugin.consensus=single");
        }
        Driver started = new Driver(replica);
        driver = started;
        runtime.submit(started::start);
        runtime.start();
    }

    @Override
    public void propose(long zxid, byte[] record) {
        changes.proposes(zxid, record);
        runtime.submitRequest(() -> driver().propose(zxid, record));
    }

    @Override
    public void handle(ConsensusEvent event) {
        if (event instanceof ConsensusEvent.Message) {
            runtime.submitRequest(() -> driver().onEvent(event));
        } else {
            runtime.submit(() -> driver().onEvent(event));
        }
    }

    @Override
    public void roundEnded() {
        runtime.requestsEnded();
    }

    @Override
    public void logged(long zxid) {
        // The log thread may run the node only if no later append is pending. Otherwise the node could block on a full
        // log queue, which only the log thread drains.
        runtime.submitFromLog(() -> node().appended(zxid), () -> node().lastZxid() == zxid);
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return changes.answer(request, zxid, status);
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferResult> callback) {
        runtime.submit(() ->
                node().transferLeadership(target, outcome -> callback.accept(TransferResult.valueOf(outcome.name()))));
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {
        SortedMap<String, String> validated = MemberInfo.validate(attributes);
        runtime.submit(() -> driver().publish(validated));
    }

    @Override
    public void observers(boolean reset, Consumer<List<ObserverFacts>> consumer) {
        runtime.submit(() -> consumer.accept(runtime.links().observers(node().syncedObservers(), reset)));
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {
        runtime.submit(() -> consumer.accept(currentFacts()));
    }

    @Override
    public Optional<EnsembleFacts> recentFacts() {
        return Optional.ofNullable(recentFacts);
    }

    private EnsembleFacts currentFacts() {
        ZabNode node = node();
        LearnerCounts counts = node.learnerCounts();
        return new EnsembleFacts(
                node.membership().voters().size(),
                node.leader(),
                counts.learners(),
                counts.syncedVoters() + counts.syncedNonVoters(),
                counts.syncedNonVoters(),
                counts.syncedObservers(),
                counts.pendingSyncs(),
                node.upstream(),
                node.verifiesMembers(),
                node.outsiders());
    }

    @Override
    public String mode() {
        return mode;
    }

    @Override
    public List<String> joinProblems() {
        return runtime.joinProblems();
    }

    /** Must not be called on a thread of the consensus, for example in response to {@link ReplicaEvent.Stopped}. */
    @Override
    public void close() {
        runtime.close();
    }

    // ---- the calls of the runtime, on the event loop

    /** Returns the latest known membership and its synchronized members, or the configured one before the start. Thread-safe. */
    public MembershipStatus status() {
        return status;
    }

    /** Returns the receiver of the links' events, except for the two that {@link #received} and {@link #linkDown} also measure. */
    public ZabNode node() {
        return driver().node;
    }

    /** Advances the time. Call before the other events of a cycle. */
    public void tick(long nowMillis) {
        cycleMillis = nowMillis;
        node().tick(nowMillis);
    }

    /**
     * Handles a packet received on a quorum link.
     *
     * @param waiting the number of packets queued for sending on that link
     */
    public void received(long link, QuorumMessage message, int waiting) {
        driver().latencies.received(link, message, waiting, cycleMillis);
        node().received(link, message);
    }

    /** Handles a quorum link that was closed or could not be established. */
    public void linkDown(long link) {
        driver().latencies.down(link);
        node().linkDown(link);
    }

    /** Ends an event loop cycle, after all its events have been handled. */
    public void endCycle() {
        driver().endCycle();
        EnsembleFacts last = recentFacts;
        if (last == null || cycleMillis >= nextFactsMillis || last.verifiesMembers() != node().verifiesMembers()) {
            nextFactsMillis = cycleMillis + FACTS_INTERVAL_MILLIS;
            recentFacts = currentFacts();
        }
    }

    /** Lets the replica process the results of a finished cycle. The event loop may already be running the next one. */
    public void afterCycle() {
        driver().replica.roundEnded();
    }

    /** Returns when {@link #tick} is next due, or {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        long next = node().nextDeadlineMillis();
        // Poll, because the log thread does not signal when its queue has capacity again.
        return driver().bridge.isHeldUp() ? Math.min(next, clock.monotonicMillis() + 1) : next;
    }

    /** Stops the replica because the event loop has died from an unexpected exception. */
    public void broken(Throwable bug) {
        driver().replica.handle(new ReplicaEvent.Stopped("internal error in the consensus protocol: " + bug));
    }

    /** Passes the replica's events to the node, and the node's effects to the links and the replica. Used by the event loop. */
    private final class Driver implements ZabEffects {
        private final EnsembleReplica replica;
        private final MemberLinks links = runtime.links();
        private final StorageBridge bridge;
        private final StoredHistory history;
        private final StateTransfer transfer;
        private final ActiveMembers members;
        private final List<Integer> channelTypes;
        private final ZabNode node;
        private final LatencyRecorder latencies;
        private final ConsensusEvent.@Nullable AdmissionPolicy admission;

        /** The attributes of the replica. */
        private Map<String, String> attributes = Map.of();

        private boolean editUnapplied;
        private boolean outageShared;
        private String electionCause = "";
        private long nextDuplicateWarningMillis = Long.MIN_VALUE;

        /** The time of each recent warning about a learner that waits, by its id and reason. */
        private final Map<String, Long> refusalWarnings = new HashMap<>();

        /** Loads the stored state. */
        Driver(EnsembleReplica replica) {
            this.replica = replica;
            history = new StoredHistory(replica.storage());
            history.finishInstallation();
            history.recoveredFrom(replica.recoveredSnapshotZxid());

            bridge = new StorageBridge(replica, history, runtime::submit, event -> event.accept(node()));
            transfer = new StateTransfer(
                    replica, history, bridge, links, settings.zab().limits().linkBytesMax());
            StoredMembership stored = new StoredMembership(replica.storage(), settings);
            StoredMembership.Startup recovered = stored.start();
            members = new ActiveMembers(settings, replica, bridge, stored, runtime, recovered.active());
            channelTypes = replica.channelTypes().stream()
                    .filter(type -> type != LeaseMessages.TYPE)
                    .sorted()
                    .toList();
            Check.state(
                    channelTypes.stream().allMatch(QuorumMessage.ChannelRequest::isType),
                    "a channel type is not an even number from 2000 to 2998");
            StoredState state = history.read(emptyVote(), recovered.known(), recovered.undecided());
            node = new ZabNode(settings.zab(), recovered.active(), state, random.nextLong(), bridge, this);
            admission = replica.initialAdmission().orElse(null);
            if (admission != null) {
                node.supportAdmission(history.values().admission(), runtime.authenticatesPeers());
            }
            latencies = new LatencyRecorder(replica, clock.monotonicMillis());
            publish(replica.initialAttributes());
            updateStatus();
            members.begin();
        }

        /** Returns the voting policy for the case that this server has no data. */
        private EmptyVote emptyVote() {
            if (missingData.isExpected()) {
                return EmptyVote.ALWAYS;
            }
            return settings.autocreate() ? EmptyVote.AMONG_EMPTY : EmptyVote.NEVER;
        }

        // ---- the events

        void start() {
            updateStatus();
            replica.handle(new ReplicaEvent.MembershipChanged(node.membership().text()));
            if (admission != null) {
                onEvent(admission);
            }
            node.start(clock.monotonicMillis());
        }

        void propose(long zxid, byte[] record) {
            latencies.proposed(zxid, cycleMillis);
            node.propose(zxid, record);
        }

        void onEvent(ConsensusEvent event) {
            switch (event) {
                case ConsensusEvent.Forward forward -> {
                    ForwardedRequest request = forward.request();
                    node.request(new QuorumMessage.Request(
                            request.sessionId(), request.cxid(), request.opCode(), request.body(), request.ids()));
                }
                case ConsensusEvent.Revalidate check ->
                    node.request(new QuorumMessage.Revalidate(check.sessionId(), check.timeoutMillis()));
                case ConsensusEvent.Touch touch -> node.touched(touch.sessionId(), touch.timeoutMillis());
                case ConsensusEvent.SendRequest send ->
                    node.request(new QuorumMessage.ChannelRequest(
                            send.request().type(), send.request().body()));
                case ConsensusEvent.Sync sync -> node.respond(linkOf(sync.learner()), new QuorumMessage.Sync());
                case ConsensusEvent.RevalidationResult result ->
                    node.respond(
                            linkOf(result.learner()),
                            new QuorumMessage.Revalidated(result.sessionId(), result.valid()));
                case ConsensusEvent.SendResponse send -> {
                    ChannelMessage response = send.response();
                    node.respond(
                            linkOf(send.learner()),
                            new QuorumMessage.ChannelResponse(response.type(), response.body()));
                }
                case ConsensusEvent.AdmissionPolicy(boolean enabled, boolean started, boolean protects, var signers) ->
                    node.admissionChanged(enabled, new AdmissionState(started, protects), signers);
                case ConsensusEvent.ServersNamed(String entries) -> node.serversNamed(entries);
                case ConsensusEvent.StateReloaded _ -> bridge.stateReloaded();
                case ConsensusEvent.SnapshotTaken _ -> {
                    transfer.snapshotTaken();
                    members.snapshotTaken();
                }
                case ConsensusEvent.DataDiverged _ -> node.dataDiverged();
            }
        }

        private static long linkOf(long learner) {
            return learner == EnsembleConsensus.LOCAL ? ZabEffects.LOCAL : learner;
        }

        void publish(Map<String, String> replicaAttributes) {
            attributes = replicaAttributes;
            Map<String, String> all = new TreeMap<>(replicaAttributes);
            if (editUnapplied) {
                all.put(MembershipRules.UNAPPLIED_ATTRIBUTE, "true");
            }
            node.publishAttributes(MemberInfo.validate(all));
        }

        void endCycle() {
            bridge.proceed();
            if (outageShared != node.isOutageShared()) {
                outageShared = !outageShared;
                replica.handle(new ReplicaEvent.OutageShared(outageShared));
            }
            if (editUnapplied != members.isEditUnapplied()) {
                editUnapplied = !editUnapplied;
                publish(attributes);
            }
            updateStatus();
            latencies.checkPhase(node, cycleMillis);
            Wait wait = node.pollWait(electionCause).orElse(null);
            if (wait != null) {
                replica.handle(new ReplicaEvent.Waiting(
                        wait.reason().code(), wait.detail(), wait.logDetail(), JoinFailure.code(wait.joinFailure())));
            }
        }

        /** Publishes the ensemble status. Called before any notification whose listener may query the membership. */
        private void updateStatus() {
            MembershipStatus next = node.status();
            if (next != status) {
                status = next;
            }
        }

        // ---- the effects on the links

        @Override
        public void sendVote(long serverId, ElectionNotification vote) {
            runtime.votes().send(serverId, vote);
        }

        @Override
        public void connectElection(long serverId) {
            updateStatus();
            runtime.votes().connect(serverId);
        }

        @Override
        public void call(ServerLine entry, ElectionNotification notification) {
            runtime.votes().call(entry, notification);
        }

        @Override
        public String newNonce() {
            return runtime.newNonce();
        }

        @Override
        public void connectLeader(long link, long serverId) {
            updateStatus();
            links.connectLeader(link, serverId);
        }

        @Override
        public void connectObserverMaster(long link, long serverId) {
            updateStatus();
            LOG.info("Connecting to the observer master, server {}", serverId);
            links.connectObserverMaster(link, serverId);
        }

        /** Sends a packet, which arrives at the other member in {@link EnsembleMember#received}. */
        @Override
        public void send(long link, QuorumMessage message) {
            if (message instanceof QuorumMessage.Diff) {
                replica.measured("diff_count", "", 1);
            }
            links.send(link, message);
        }

        @Override
        public void closeLink(long link, String reason) {
            links.close(link, reason);
        }

        @Override
        public void sendLog(long link, long afterZxid, long throughZxid) {
            transfer.sendLog(link, afterZxid, throughZxid);
        }

        @Override
        public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {
            replica.measured("snap_count", "", 1);
            transfer.sendSnapshot(link, atLeastZxid, blocks);
        }

        @Override
        public void installSnapshot(long link, long zxid) {
            transfer.receiveSnapshot(link, zxid);
        }

        // ---- the effects on the replica

        @Override
        public void commit(long zxid) {
            updateStatus();
            replica.committed(zxid);
        }

        @Override
        public void replay(long zxid) {
            replica.handle(new ReplicaEvent.Replay(zxid));
        }

        @Override
        public void roleChanged(PeerState state, long epoch, long leader) {
            Role role = switch (state) {
                case LOOKING -> Role.LOOKING;
                case FOLLOWING -> Role.FOLLOWING;
                case LEADING -> Role.LEADING;
                case OBSERVING -> Role.OBSERVING;
            };
            mode = switch (role) {
                case LOOKING -> "looking";
                case FOLLOWING -> "follower";
                case LEADING -> "leader";
                case OBSERVING -> "observer";
            };
            transfer.roleChanged(role);
            if (role != Role.LOOKING) {
                LOG.info("{} in epoch {}, the leader is server {}", mode, epoch, leader);
                missingData.isOver();
            }
            replica.handle(new ReplicaEvent.RoleChanged(role, epoch));
        }

        @Override
        public void deliver(long link, QuorumMessage message) {
            replica.handle(eventOf(link, message));
        }

        private static ReplicaEvent eventOf(long link, QuorumMessage message) {
            return switch (message) {
                case QuorumMessage.Request request ->
                    new ReplicaEvent.Forwarded(
                            link,
                            new ForwardedRequest(
                                    request.sessionId(),
                                    request.cxid(),
                                    request.opCode(),
                                    request.body(),
                                    request.ids()));
                case QuorumMessage.Sync _ -> new ReplicaEvent.Synced();
                case QuorumMessage.ChannelRequest request ->
                    new ReplicaEvent.RequestReceived(link, new ChannelMessage(request.type(), request.body()));
                case QuorumMessage.ChannelResponse response ->
                    new ReplicaEvent.ResponseReceived(new ChannelMessage(response.type(), response.body()));
                case QuorumMessage.Pong pong ->
                    new ReplicaEvent.Touched(pong.sessions().stream()
                            .map(each -> new TouchedSession(each.sessionId(), each.timeoutMillis()))
                            .toList());
                case QuorumMessage.Revalidate request ->
                    new ReplicaEvent.RevalidationRequested(link, request.sessionId(), request.timeoutMillis());
                case QuorumMessage.Revalidated response ->
                    new ReplicaEvent.Revalidated(response.sessionId(), response.valid());
                case QuorumMessage.SessionFencing fencing ->
                    new ReplicaEvent.FencingEnabled(fencing.previousEpoch(), Set.copyOf(fencing.channelTypes()));
                default -> throw new IllegalStateException("not a message for the replica: " + message);
            };
        }

        @Override
        public List<Integer> channelTypes() {
            return channelTypes;
        }

        @Override
        public boolean reserveBacklog(long bytes) {
            return replica.reserveBacklog(bytes);
        }

        @Override
        public void membershipChanged(Membership membership) {
            updateStatus();
            members.change(membership);
            replica.handle(new ReplicaEvent.MembershipChanged(membership.text()));
        }

        @Override
        public void saveMemberships(KnownMemberships known, Membership active) {
            members.save(known, active);
        }

        @Override
        public void saveAdmission(AdmissionState state) {
            bridge.store(() -> history.values().saveAdmission(state));
            if (!state.protectsData() || runtime.authenticatesPeers()) {
                return;
            }
            if (state.started()) {
                LOG.info(
                        "The ensemble protects data, so the quorum port admits only servers that prove their membership");
            } else {
                LOG.warn(
                        "The ensemble protects data, but any host can join it until all members run Zookit 2.1 or later"
                                + " with quorum.verifyMembers=true");
            }
        }

        @Override
        public void membersReported(List<MemberInfo> states, Membership membership) {
            List<MemberReport> reports = new ArrayList<>();
            for (MemberInfo state : states) {
                reports.add(new MemberReport(
                        state.serverId(), membership.isVoter(state.serverId()), state.connected(), state.attributes()));
            }
            replica.handle(new ReplicaEvent.MembersReported(List.copyOf(reports)));
        }

        @Override
        public void electionStarted(String reason) {
            LOG.info("Looking for a leader: {}", reason);
            electionCause = reason;
            replica.handle(new ReplicaEvent.ElectionStarted(reason));
        }

        @Override
        public void synchronizationStarted() {
            replica.handle(new ReplicaEvent.SynchronizationStarted());
        }

        // ---- the reports for operators

        @Override
        public void discardsHistoryFor(long serverId) {
            LOG.warn(
                    "Discarding this server's transaction log because it conflicts with the log of server {}. No znode data is lost: the discarded log contains only sessions, which will expire",
                    serverId);
        }

        @Override
        public void learnerJoined(long serverId, boolean observer) {
            LOG.info("{} {} has joined and is synchronized", observer ? "Observer" : "Follower", serverId);
        }

        @Override
        public void learnerLeft(long serverId, boolean observer, String reason) {
            LOG.warn("{} {} has left: {}", observer ? "Observer" : "Follower", serverId, reason);
        }

        @Override
        public void learnerRefused(long serverId, long link, AdmissionRefusal refusal) {
            refusalWarnings.values().removeIf(millis -> cycleMillis - millis >= REFUSAL_WARNING_INTERVAL_MILLIS);
            if (refusalWarnings.size() < REFUSAL_WARNINGS_MAX
                    && refusalWarnings.putIfAbsent(serverId + refusal.code(), cycleMillis) == null) {
                LOG.warn("Server {} at {} waits without data: {}", serverId, peer(link), refusal.explanation());
            }
        }

        @Override
        public void duplicateRefused(long serverId, long keptLink, long refusedLink) {
            long now = clock.monotonicMillis();
            if (now >= nextDuplicateWarningMillis) {
                nextDuplicateWarningMillis = now + REFUSAL_WARNING_INTERVAL_MILLIS;
                LOG.warn(
                        "Two running servers have the id {}: keeping the one at {} and refusing the one at {}. Stop one of them, or correct its myid",
                        serverId,
                        peer(keptLink),
                        peer(refusedLink));
            }
        }

        @Override
        public void linkReplaced(long serverId, long oldLink, long newLink) {
            LOG.info(
                    "Server {} has connected from {}, and no longer responds at {}",
                    serverId,
                    peer(newLink),
                    peer(oldLink));
        }

        private Object peer(long link) {
            TransferLink open = links.transfer(link);
            return open == null ? "a closed connection" : open.peer();
        }

        @Override
        public void heartbeatTimeoutChanged(int timeoutMillis) {
            if (timeoutMillis == 0) {
                LOG.info(
                        "Fast failover is off: a silent leader is replaced after syncLimit. Fast failover requires that every voter has connected"
                                + " with a consensus.zab.heartbeatTimeout above 0 and below syncLimit, and that no Apache ZooKeeper server is connected");
            } else {
                LOG.info("Fast failover is on: a silent leader is replaced after {} ms", timeoutMillis);
            }
        }

        @Override
        public void abstains(long serverId) {
            replica.handle(new ReplicaEvent.DataIncomplete());
        }

        @Override
        public void awaitsRest() {
            replica.handle(new ReplicaEvent.DataIncomplete());
        }

        @Override
        public void keepsHistory(long serverId, String reason) {
            missingData.isElsewhere(reason);
        }

        @Override
        public void stopped(String reason) {
            LOG.error("This server has stopped participating in the ensemble: {}", reason);
            mode = "stopped";
            replica.handle(new ReplicaEvent.Stopped(reason));
        }
    }
}
