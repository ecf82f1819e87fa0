package io.zookit.consensus.zab;

import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberParts;
import io.zookit.replication.MembershipListener;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.PluginContext;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.tls.ConnectionFailures;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.zab.ZabNode;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The consensus of an ensemble: runs an {@link EnsembleMember} with real threads, sockets and files. */
final class ZabConsensus extends EnsembleMember implements EventLoop.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(ZabConsensus.class);

    /** The clients that have waited for this server come first. */
    private static final int PRELOAD_DELAY_MILLIS = 500;

    private final EnsembleSettings settings;
    private final PeerThreads threads;
    private final PeerThreads loopThread;
    private final PeerAuthenticator authenticator;
    private final EventLoop loop;
    private final ServerRequests requests;
    private final ElectionLinks elections;
    private final QuorumLinks quorum;
    private final PortListeners listeners;
    private final MemberParts parts;
    private boolean preloaded;
    private long preloadMillis = Long.MAX_VALUE;

    ZabConsensus(PluginContext context, EnsembleSettings settings, PeerSockets sockets) {
        super(settings.member(context.dataDirectory()));
        this.settings = settings;
        this.threads = new PeerThreads(context::threads);
        this.loopThread = new PeerThreads(context::threads);
        this.loop = new EventLoop(context.clock(), this, this::bug);
        this.requests = new ServerRequests(loop);
        PeerAddresses peerAddresses = new PeerAddresses(settings, status());
        this.authenticator = PeerAuthenticator.of(context, peerAddresses, settings.connectTimeoutMillis());
        this.listeners = new PortListeners(
                settings,
                peerAddresses,
                sockets,
                authenticator.openness(),
                threads,
                new ConnectionFailures(context.clock()::monotonicNanos));
        this.elections = new ElectionLinks(
                settings, peerAddresses, sockets, authenticator, threads, loop, context.clock(), this);
        this.quorum = new QuorumLinks(
                settings, peerAddresses, sockets, authenticator, threads, loop, context.clock(), this, elections);
        this.parts = new MemberParts(
                elections,
                quorum,
                loop::submit,
                requests,
                context.clock(),
                context.random(),
                new EmptyStart(context.dataDirectory(), settings.isShadow()),
                new MemberEvents());
    }

    @Override
    protected MemberParts parts() {
        return parts;
    }

    @Override
    public void start(Replica server, long lastZxid) {
        super.start(server, lastZxid);
        loopThread.start("consensus", loop::run);
        authenticator.start(threads);
        listen(reason -> submit(node -> node.failed(reason)));
    }

    @Override
    public List<String> joinProblems() {
        return authenticator.certificateProblem().stream().toList();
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
    public void logged(long zxid) {
        // Run the node on the log thread only if no later append is pending. Otherwise the node could block on a full
        // log queue, which only the log thread drains.
        loop.runOrSubmit(() -> dispatch(node -> node.appended(zxid)), () -> isNewest(zxid));
    }

    @Override
    public void observers(boolean reset, Consumer<List<ObserverFacts>> consumer) {
        submit(node -> consumer.accept(quorum.observers(node.syncedObservers(), reset)));
    }

    @Override
    public void roundEnded() {
        requests.cycleEnded();
    }

    // ---- the event loop

    @Override
    public void endCycle() {
        super.endCycle();
        quorum.endCycle();
        if (!preloaded && !mode().equals("looking")) {
            long now = parts().clock().monotonicMillis();
            preloadMillis = Math.min(preloadMillis, now + PRELOAD_DELAY_MILLIS);
            // zkArchive.sh records the classes of a leader that runs only briefly.
            preloaded = now >= preloadMillis || mode().equals("leader");
            if (preloaded) {
                preloadClasses();
            }
        }
    }

    /** Preloads the classes for the next election, now that this server is serving clients. */
    private void preloadClasses() {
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
        return Math.min(super.nextDeadlineMillis(), quorum.nextDeadlineMillis());
    }

    /** Stops the member after an unexpected exception has ended the event loop. */
    private void bug(Throwable cause) {
        LOG.error("Leader election and replication have stopped after an unexpected exception", cause);
        broken(cause);
    }

    /**
     * Stops the consensus. Must not be called on one of its threads, for example in response to {@code ReplicaEvent.Stopped}.
     */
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

    /** Updates the ports, the links and the configuration files after a membership change. */
    private final class MemberEvents implements MembershipListener {
        private final @Nullable MembershipFiles files =
                settings.file().map(MembershipFiles::new).orElse(null);

        @Override
        public void changed(Membership before, Membership next) {
            for (ServerLine each : next.members().values()) {
                ServerLine same = before.member(each.id());
                if (same == null) {
                    loop.submit(() -> elections.lookUp(each.id()));
                } else if (!same.addresses().equals(each.addresses())) {
                    loop.submit(() -> elections.moved(each.id()));
                }
            }
            listen(LOG::error);
        }

        @Override
        public void stored(Membership members) {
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
}
