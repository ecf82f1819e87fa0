package io.zookit.consensus.zab;

import io.zookit.ensemble.CopiedDataException;
import io.zookit.ensemble.EnsembleMember;
import io.zookit.ensemble.LatestMembershipStatus;
import io.zookit.ensemble.MemberParts;
import io.zookit.ensemble.MembershipListener;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.PluginContext;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.consensus.TransferResult;
import io.zookit.tls.ConnectionFailures;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.Membership;
import io.zookit.zab.ZabNode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consensus of an ensemble: runs an {@link EnsembleMember} with real threads, sockets and files. */
final class ZabConsensus implements EnsembleConsensus {
    private static final Logger LOG = LoggerFactory.getLogger(ZabConsensus.class);

    private final PluginContext context;
    private final EnsembleSettings settings;
    private final PeerThreads threads;
    private final PeerAuthenticator authenticator;
    private final EventLoop loop;
    private final ServerRequests requests;
    private final ElectionLinks elections;
    private final QuorumLinks quorum;
    private final PortListeners listeners;
    private final MemberComparison comparison;
    private final EnsembleMember member;

    private @Nullable Thread loopThread;

    ZabConsensus(PluginContext context, EnsembleSettings settings, PeerSockets sockets) {
        this.context = context;
        this.settings = settings;
        this.threads = new PeerThreads(context::threads);
        this.loop = new EventLoop(context.clock(), new Rounds(), this::bug);
        this.requests = new ServerRequests(loop);
        LatestMembershipStatus standing = new LatestMembershipStatus(settings.membership());
        PeerAddresses peerAddresses = new PeerAddresses(settings, standing);
        this.comparison = new MemberComparison(peerAddresses);
        this.authenticator = PeerAuthenticator.of(context, peerAddresses, settings.connectTimeoutMillis());
        this.listeners = new PortListeners(
                settings,
                peerAddresses,
                sockets,
                authenticator.openness(),
                threads,
                new ConnectionFailures(context.clock()::monotonicNanos));
        this.elections = new ElectionLinks(
                settings, peerAddresses, sockets, authenticator, threads, loop, context.clock(), new ElectionEvents());
        this.quorum = new QuorumLinks(
                settings, peerAddresses, sockets, authenticator, threads, loop, context.clock(), new QuorumEvents());
        MemberParts parts = new MemberParts(
                new PeerLinks(elections, quorum),
                loop::submit,
                requests,
                context.clock(),
                context.random(),
                new LocalHosts(),
                new EmptyStart(context.dataDirectory()),
                new MemberEvents());
        this.member = new EnsembleMember(settings.member(), parts, standing);
    }

    @Override
    public void start(Replica server, long lastZxid) {
        try {
            member.start(server, lastZxid);
        } catch (CopiedDataException copied) {
            throw context.settings().invalid(EnsembleSettings.MEMBERS.name(), String.valueOf(copied.getMessage()));
        }
        loopThread = context.threads("consensus").newThread(loop::run);
        loopThread.start();
        authenticator.start(threads);
        listen(reason -> member.submit(node -> node.failed(reason)));
    }

    @Override
    public List<String> joinProblems() {
        return authenticator.nameMismatch().stream().toList();
    }

    private void listen(Consumer<String> failed) {
        listeners.listen("election", ServerLine.Address::electionPort, elections::accepted, failed);
        listeners.listen("quorum", ServerLine.Address::quorumPort, quorum::accepted, failed);
        if (settings.observerMasterPort() != 0) {
            // Failure to bind this port is not fatal. Members on one host may share the observerMasterPort setting, and
            // those that cannot bind the port must still vote.
            listeners.listen(
                    "observer master",
                    address -> settings.observerMasterPort(),
                    quorum::accepted,
                    reason -> LOG.error("This server cannot serve observers: {}", reason));
        }
    }

    // ---- calls from the server

    @Override
    public void propose(long zxid, byte[] record) {
        member.propose(zxid, record);
    }

    @Override
    public void logged(long zxid) {
        // Run the node on the log thread only if no later append is pending. Otherwise the node could block on a full
        // log queue, which only the log thread drains.
        loop.take(() -> member.dispatch(node -> node.appended(zxid)), () -> member.isNewest(zxid));
    }

    @Override
    public void forward(ForwardedRequest request) {
        member.forward(request);
    }

    @Override
    public void sync() {
        member.sync();
    }

    @Override
    public void syncFor(long learner) {
        member.syncFor(learner);
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        member.revalidate(sessionId, timeoutMillis);
    }

    @Override
    public void revalidated(long learner, long sessionId, boolean valid) {
        member.revalidated(learner, sessionId, valid);
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        member.touched(sessionId, timeoutMillis);
    }

    @Override
    public void renewLeases(List<TouchedSession> sessions) {
        member.renewLeases(sessions);
    }

    @Override
    public void confirmLeasesFor(long learner, List<Long> refused) {
        member.confirmLeasesFor(learner, refused);
    }

    @Override
    public void confirmLeases(List<Long> refused) {
        member.confirmLeases(refused);
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return member.changeMembers(request, zxid);
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferResult> callback) {
        member.transferLeadership(target, callback);
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {
        member.publishAttributes(attributes);
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {
        member.facts(consumer);
    }

    @Override
    public void observers(boolean reset, Consumer<List<ObserverFacts>> consumer) {
        member.submit(node -> consumer.accept(quorum.observers(node.syncedObservers(), reset)));
    }

    @Override
    public void stateReloaded() {
        member.stateReloaded();
    }

    @Override
    public void snapshotTaken() {
        member.snapshotTaken();
    }

    @Override
    public void roundEnded() {
        requests.roundEnded();
    }

    @Override
    public String mode() {
        return member.mode();
    }

    /** Stops the member after an unexpected exception has ended the event loop. */
    private void bug(Throwable cause) {
        LOG.error("Leader election and replication have stopped after an unexpected exception", cause);
        member.broken(cause);
    }

    /**
     * Stops the consensus. Must not be called on one of its threads, for example from {@code EnsembleReplica.stopped}.
     */
    @Override
    public void close() {
        listeners.close();
        authenticator.close();
        loop.stop();
        Thread thread = loopThread;
        if (thread != null) {
            join(thread);
        }
        elections.close();
        quorum.close();
        threads.join();
    }

    private static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The work at the start and end of each event loop cycle. */
    private final class Rounds implements EventLoop.Driven {
        private boolean prepared;

        @Override
        public void beginRound(long nowMillis) {
            member.tick(nowMillis);
        }

        @Override
        public void endRound() {
            member.endRound();
            quorum.endRound();
            if (!prepared && !member.mode().equals("looking")) {
                prepared = true;
                prepare();
            }
        }

        /** Preloads the classes for the next election, now that this server is serving clients. */
        private void prepare() {
            try {
                threads.startLoose(
                        "classes",
                        () -> ClassPreloader.load(
                                ZabNode.class, EnsembleMember.class, ZabConsensus.class, QuorumMessage.class));
            } catch (OutOfMemoryError noThread) {
                LOG.debug("Cannot start the thread that preloads classes for failover", noThread);
            }
        }

        @Override
        public long nextDeadlineMillis() {
            return Math.min(member.nextDeadlineMillis(), quorum.nextDeadlineMillis());
        }

        @Override
        public void released() {
            member.released();
        }
    }

    /** Updates the ports, the links and the configuration files after a membership change. */
    private final class MemberEvents implements MembershipListener {
        @Override
        public void changed(Membership before, Membership next) {
            for (ServerLine each : next.members().values()) {
                ServerLine same = before.member(each.id());
                if (same != null && !same.addresses().equals(each.addresses())) {
                    loop.submit(() -> elections.moved(each.id()));
                }
            }
            listen(LOG::error);
        }

        @Override
        public void stored(Membership members) {
            ServerLine self = members.member(settings.serverId());
            settings.file()
                    .map(MembershipFiles::new)
                    .ifPresent(files ->
                            files.write(members, self != null && !self.client().isEmpty()));
        }
    }

    /** Passes election link events to the node. */
    private final class ElectionEvents implements ElectionLinks.Events {
        @Override
        public void up(long serverId) {
            member.dispatch(node -> node.electionLinkUp(serverId));
        }

        @Override
        public void down(long serverId) {
            member.dispatch(node -> node.electionLinkDown(serverId));
        }

        @Override
        public void vote(long serverId, ElectionNotification vote) {
            comparison.compare(serverId, vote.config());
            member.dispatch(node -> node.voteReceived(serverId, vote));
        }
    }

    /** Passes quorum link events to the member. */
    private final class QuorumEvents implements QuorumLinks.Events {
        @Override
        public void learnerUp(long link) {
            member.dispatch(node -> node.learnerLinkUp(link));
        }

        @Override
        public void leaderUp(long link) {
            member.dispatch(node -> node.leaderLinkUp(link));
        }

        @Override
        public void down(long link) {
            member.linkDown(link);
        }

        @Override
        public void received(long link, QuorumMessage message, int waiting) {
            member.received(link, message, waiting);
        }

        @Override
        public boolean keepsReceived() {
            return member.keepsReceived();
        }
    }
}
