package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberLinks;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.wire.QuorumMessage;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the quorum connections: the incoming ones from learners and the outgoing one to the leader. Used only by the
 * event loop, unless a method states otherwise.
 */
final class QuorumLinks implements MemberLinks {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumLinks.class);

    /** The maximum number of learner links, including those whose learner has not identified itself yet. */
    private static final int LINKS_MAX = 256;

    /** The maximum number of pending TLS or SASL handshakes. */
    private static final int HANDSHAKES_MAX = 64;

    /** How long a closing link may take to write its remaining output and be closed by the peer. */
    private static final long CLOSE_TIMEOUT_MILLIS = 1000;

    private final EnsembleSettings settings;
    private final PeerAddresses peerAddresses;
    private final PeerSockets sockets;
    private final PeerAuthenticator authenticator;
    private final PeerThreads threads;
    private final EventLoop loop;
    private final EnsembleMember member;
    private final ServerClock clock;
    private final ElectionLinks elections;
    private final DialFailures failures;
    private final Map<Long, QuorumLink> links = new HashMap<>();
    private final Map<Long, Dial> dialing = new HashMap<>();

    /** The links that are closing gracefully, with the time at which they are closed forcibly. */
    private final Map<QuorumLink, Long> closeDeadlines = new HashMap<>();

    /** Sockets that have not reached the event loop yet, tracked so that they can be closed at shutdown. */
    private final Set<Socket> pendingSockets = ConcurrentHashMap.newKeySet();

    private final PendingHandshakes incomingHandshakes = new PendingHandshakes(HANDSHAKES_MAX);

    private long lastLearnerLinkId;
    private volatile boolean closed;

    QuorumLinks(
            EnsembleSettings settings,
            PeerAddresses peerAddresses,
            PeerSockets sockets,
            PeerAuthenticator authenticator,
            PeerThreads threads,
            EventLoop loop,
            ServerClock clock,
            EnsembleMember member,
            ElectionLinks elections) {
        this.settings = settings;
        this.peerAddresses = peerAddresses;
        this.sockets = sockets;
        this.authenticator = authenticator;
        this.threads = threads;
        this.loop = loop;
        this.clock = clock;
        this.member = member;
        this.elections = elections;
        this.failures = new DialFailures("quorum", clock::monotonicMillis, LOG::warn);
    }

    @Override
    public @Nullable QuorumLink transfer(long linkId) {
        return links.get(linkId);
    }

    @Override
    public List<ObserverFacts> observers(Map<Long, Long> serverIds, boolean reset) {
        List<ObserverFacts> all = new ArrayList<>();
        serverIds.forEach((linkId, serverId) -> {
            QuorumLink link = links.get(linkId);
            if (link != null) {
                all.add(link.observer(serverId));
                if (reset) {
                    link.counts().reset();
                }
            }
        });
        return all;
    }

    @Override
    public void send(long linkId, QuorumMessage message) {
        QuorumLink link = links.get(linkId);
        if (link != null) {
            link.send(message);
        }
    }

    @Override
    public void connectLeader(long linkId, long serverId) {
        connect(linkId, serverId, peerAddresses.quorum(serverId));
    }

    @Override
    public void connectObserverMaster(long linkId, long serverId) {
        connect(linkId, serverId, peerAddresses.observerMaster(serverId));
    }

    private void connect(long linkId, long serverId, List<Target> targets) {
        Dial dial = new Dial(
                sockets,
                peerAddresses.resolver(),
                threads,
                clock,
                "leader-dial",
                targets,
                settings.connectTimeoutMillis());
        dialing.put(linkId, dial);
        try {
            threads.start("leader-dial", () -> dial(linkId, serverId, targets, dial));
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Cannot connect to the leader, server {}: {}", serverId, noThread.getMessage());
            reportDialFailure(linkId);
        }
    }

    private void dial(long linkId, long serverId, List<Target> targets, Dial dial) {
        Socket socket = null;
        try {
            socket = dial.open();
            trackSocket(socket);
            PeerStream stream = authenticator.opened(socket, serverId, peerAddresses.hosts(serverId));
            authenticator.authenticateSelf(stream, serverId, peerAddresses.hosts(serverId));
            failures.succeeded(serverId);
            handToLoop(stream, () -> onConnected(linkId, stream));
        } catch (IOException e) {
            if (socket != null) {
                pendingSockets.remove(socket);
                Sockets.close(socket);
            }
            LOG.debug("Connection attempt to the leader, server {}, failed: {}", serverId, e.getMessage());
            if (!closed) {
                failures.failed(serverId, targets, e);
            }
            if (e.getCause() instanceof SSLHandshakeException) {
                // The election link may be older than the certificate's expiry or revocation. Over it, that server
                // would win the next election too.
                loop.submit(() -> elections.drop(serverId));
            }
            reportDialFailure(linkId);
        }
    }

    /** Reports a failed connection attempt. Thread-safe. */
    private void reportDialFailure(long linkId) {
        loop.submit(() -> {
            if (dialing.remove(linkId) != null) {
                member.linkDown(linkId);
            }
        });
    }

    /** Tracks a socket so that it is closed at shutdown. Thread-safe. */
    private void trackSocket(Socket socket) {
        pendingSockets.add(socket);
        if (closed) {
            Sockets.close(socket);
        }
    }

    /** Passes a connection to the event loop. Thread-safe. */
    private void handToLoop(PeerStream stream, Runnable event) {
        trackSocket(stream.socket());
        loop.submit(() -> {
            pendingSockets.remove(stream.socket());
            event.run();
        });
    }

    private void onConnected(long linkId, PeerStream stream) {
        if (dialing.remove(linkId) == null) {
            stream.close();
        } else if (startLink(linkId, stream)) {
            member.node().leaderLinkUp(linkId);
        } else {
            member.linkDown(linkId);
        }
    }

    /** Handles an incoming connection. Called on the listener thread. */
    void accepted(Socket socket) {
        if (authenticator.isOpen()) {
            authenticateIncoming(socket);
        } else if (incomingHandshakes.add(socket)) {
            threads.start("quorum-greeting", () -> authenticateIncoming(socket));
        }
    }

    private void authenticateIncoming(Socket socket) {
        try {
            PeerStream stream = authenticator.accepted(socket);
            authenticator.authenticatePeer(stream);
            handToLoop(stream, () -> onAccepted(stream));
        } catch (IOException e) {
            LOG.debug("Quorum connection from {} failed: {}", socket.getRemoteSocketAddress(), e.getMessage());
            Sockets.close(socket);
        }
        incomingHandshakes.remove(socket);
    }

    private void onAccepted(PeerStream stream) {
        long linkId = lastLearnerLinkId + 1;
        if (links.size() >= LINKS_MAX) {
            LOG.warn(
                    "Refusing the quorum connection from {}: {} connections are already open",
                    stream.peer(),
                    links.size());
            stream.close();
        } else if (startLink(linkId, stream)) {
            lastLearnerLinkId = linkId;
            member.node().learnerLinkUp(linkId);
        }
    }

    /** Starts the reader and writer threads of a link. Returns false, with the stream closed, if that fails. */
    private boolean startLink(long linkId, PeerStream stream) {
        if (closed) {
            stream.close();
            return false;
        }
        QuorumLink link;
        try {
            link = new QuorumLink(
                    linkId,
                    stream.nonBlocking(),
                    clock.wallMillis(),
                    settings.transferMillis(),
                    settings.inputBytesMax());
        } catch (IOException e) {
            LOG.warn("Cannot use the quorum connection to {}: {}", stream.peer(), e.getMessage());
            stream.close();
            return false;
        }
        try {
            threads.start("quorum-write", link::write);
            threads.start("quorum-read", () -> {
                link.read(
                        packets -> loop.enqueue(() -> onPackets(link, packets)),
                        new ProgressReporter(linkId),
                        loop::runCycles);
                loop.submit(() -> onLinkClosed(link));
            });
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Closed the quorum connection to {}: {}", stream.peer(), noThread.getMessage());
            link.close();
            return false;
        }
        links.put(linkId, link);
        return true;
    }

    /** Reports that a long packet is still arriving. Used only by the link's reader thread. */
    private final class ProgressReporter implements Runnable {
        private static final int INTERVAL_MILLIS = 20;

        private final long linkId;
        private long dueMillis = Long.MIN_VALUE;

        ProgressReporter(long linkId) {
            this.linkId = linkId;
        }

        @Override
        public void run() {
            long now = clock.monotonicMillis();
            if (now >= dueMillis) {
                dueMillis = now + INTERVAL_MILLIS;
                loop.enqueue(() -> member.node().receiving(linkId));
            }
        }
    }

    private void onPackets(QuorumLink link, PacketBatch packets) {
        for (QuorumMessage message : packets.messages()) {
            member.received(link.name(), message, link.waiting());
        }
        link.handled(packets, member.node().keepsReceived());
    }

    private void onLinkClosed(QuorumLink link) {
        if (links.remove(link.name(), link)) {
            member.linkDown(link.name());
        }
    }

    /**
     * Closes a link or cancels its connection attempt, without reporting an event. Output queued for a learner that keeps up is still
     * sent, because it may contain the commit that ends this server's leadership.
     */
    @Override
    public void close(long linkId, String reason) {
        Dial dial = dialing.remove(linkId);
        if (dial != null) {
            dial.close();
        }
        QuorumLink link = links.remove(linkId);
        if (link != null) {
            LOG.info("Closing the quorum connection to {}: {}", link.peer(), reason);
            // Only the links that learners have opened have positive ids.
            if (linkId > 0) {
                link.finish(settings.zab().limits().linkBytesMax());
                closeDeadlines.put(link, clock.monotonicMillis() + CLOSE_TIMEOUT_MILLIS);
            } else {
                link.close();
            }
        }
    }

    /** Flushes the output of a cycle, releases processed input, and closes overdue links. */
    void endCycle() {
        links.values().forEach(QuorumLink::endCycle);
        if (!member.node().keepsReceived()) {
            links.values().forEach(QuorumLink::keptAreHandled);
        }
        if (!closeDeadlines.isEmpty()) {
            long now = clock.monotonicMillis();
            closeDeadlines.entrySet().removeIf(link -> {
                if (now >= link.getValue()) {
                    link.getKey().close();
                }
                return link.getKey().isClosed();
            });
        }
    }

    /** Returns when the next closing link must be closed forcibly. */
    long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (long deadline : closeDeadlines.values()) {
            next = Math.min(next, deadline);
        }
        return next;
    }

    /** Closes all links. Called after the event loop has stopped. */
    void close() {
        closed = true;
        // Close the established links first, so that the learners detect the shutdown and start an election early.
        links.values().forEach(QuorumLink::close);
        dialing.values().forEach(Dial::close);
        incomingHandshakes.close();
        pendingSockets.forEach(Sockets::close);

        closeDeadlines.keySet().forEach(QuorumLink::close);
    }
}
