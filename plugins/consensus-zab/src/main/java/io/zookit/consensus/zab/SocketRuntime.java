package io.zookit.consensus.zab;

import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberLinks;
import io.zookit.replication.MemberRuntime;
import io.zookit.replication.MissingData;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.tls.ConnectionFailures;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an {@link EnsembleMember} with real threads, sockets and files. */
final class SocketRuntime implements MemberRuntime, EventLoop.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(SocketRuntime.class);

    /** The clients that have waited for this server come first. */
    private static final int PRELOAD_DELAY_MILLIS = 500;

    private final EnsembleSettings settings;
    private final ServerClock clock;
    private final EnsembleMember member;
    private final PeerThreads threads;
    private final PeerThreads loopThread;
    private final PeerAuthenticator authenticator;
    private final EventLoop loop;
    private final ServerRequests requests;
    private final ElectionLinks elections;
    private final QuorumLinks quorum;
    private final PortListeners listeners;
    private final @Nullable MembershipFiles files;
    private boolean preloaded;
    private long preloadMillis = Long.MAX_VALUE;

    SocketRuntime(PluginContext context, EnsembleSettings settings, PeerSockets sockets) {
        this.settings = settings;
        this.clock = context.clock();
        MissingData missingData = new EmptyStart(context.dataDirectory(), settings.isShadow());
        this.member = new EnsembleMember(
                settings.member(context.dataDirectory()), this, clock, context.random(), missingData);
        this.threads = new PeerThreads(context::threads);
        this.loopThread = new PeerThreads(context::threads);
        this.loop = new EventLoop(clock, this, this::bug);
        this.requests = new ServerRequests(loop);
        PeerAddresses peerAddresses = new PeerAddresses(settings, member::status);
        this.authenticator = PeerAuthenticator.of(context, peerAddresses, settings.connectTimeoutMillis());
        this.listeners = new PortListeners(
                settings,
                peerAddresses,
                sockets,
                authenticator.openness(),
                threads,
                new ConnectionFailures(clock::monotonicNanos));
        this.elections =
                new ElectionLinks(settings, peerAddresses, sockets, authenticator, threads, loop, clock, member);
        this.quorum = new QuorumLinks(
                settings, peerAddresses, sockets, authenticator, threads, loop, clock, member, elections);
        this.files = settings.file().map(MembershipFiles::new).orElse(null);
    }

    EnsembleMember member() {
        return member;
    }

    @Override
    public MemberLinks links() {
        return quorum;
    }

    @Override
    public MemberLinks.Votes votes() {
        return elections;
    }

    @Override
    public void start() {
        loopThread.start("consensus", loop::run);
        authenticator.start(threads);
        listen(reason -> submit(() -> member.node().failed(reason)));
    }

    @Override
    public List<String> joinProblems() {
        return authenticator.certificateProblem().stream().toList();
    }

    @Override
    public boolean authenticatesPeers() {
        return authenticator.openness().isEmpty();
    }

    @Override
    public String newNonce() {
        return UUID.randomUUID().toString();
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

    // ---- the event loop

    @Override
    public void submit(Runnable event) {
        loop.submit(event);
    }

    @Override
    public void submitRequest(Runnable event) {
        requests.execute(event);
    }

    @Override
    public void requestsEnded() {
        requests.cycleEnded();
    }

    @Override
    public void submitFromLog(Runnable event, BooleanSupplier mayRunHere) {
        loop.runOrSubmit(event, mayRunHere);
    }

    @Override
    public void tick(long nowMillis) {
        member.tick(nowMillis);
    }

    @Override
    public void afterCycle() {
        member.afterCycle();
    }

    @Override
    public void endCycle() {
        member.endCycle();
        quorum.endCycle();
        if (!preloaded && member.node().phase() == Phase.BROADCAST) {
            long now = clock.monotonicMillis();
            preloadMillis = Math.min(preloadMillis, now + PRELOAD_DELAY_MILLIS);
            // zkArchive.sh records the classes of a leader that runs only briefly.
            preloaded = now >= preloadMillis || member.node().state() == PeerState.LEADING;
            if (preloaded) {
                preloadClasses();
            }
        }
    }

    /** Preloads the classes for the next election, now that this server is serving clients. */
    private void preloadClasses() {
        try {
            threads.startLoose("classes", () -> {
                ClassPreloader.load(ZabNode.class, EnsembleMember.class, SocketRuntime.class, QuorumMessage.class);
                var _ = newNonce();
            });
        } catch (OutOfMemoryError noThread) {
            LOG.debug("Cannot start the thread that preloads classes for failover", noThread);
        }
    }

    @Override
    public long nextDeadlineMillis() {
        return Math.min(member.nextDeadlineMillis(), quorum.nextDeadlineMillis());
    }

    /** Stops the member after an unexpected exception has ended the event loop. */
    private void bug(Throwable cause) {
        LOG.error("Leader election and replication have stopped after an unexpected exception", cause);
        member.broken(cause);
    }

    @Override
    public void close() {
        listeners.close();
        authenticator.close();
        loop.stop();
        loopThread.join();
        elections.close();
        quorum.close();
        threads.join();
    }

    // ---- the ports, the links and the configuration files follow the membership

    @Override
    public void membershipChanged(Membership before, Membership next) {
        for (ServerLine each : next.members().values()) {
            ServerLine same = before.member(each.id());
            if (same == null) {
                loop.submit(() -> elections.lookUp(each.id()));
            } else if (!same.addresses().equals(each.addresses())) {
                loop.submit(() -> elections.drop(each.id()));
            }
        }
        listen(LOG::error);
    }

    @Override
    public void membershipStored(Membership members) {
        ServerLine configured = settings.membership().member(settings.serverId());
        // After force-quorum, a file with one voter could make the next startup a standalone one.
        boolean meansStandalone =
                settings.standaloneEnabled() && members.voters().size() == 1;
        // A shadow has no line, and leaves its files unchanged.
        if (files != null && configured != null && !meansStandalone) {
            Membership written = new TlsOnlyGuard(files.keysAtStartup(), configured).toWrite(members);
            ServerLine self = written.member(settings.serverId());
            files.write(written, self != null && !self.client().isEmpty());
        }
    }
}
