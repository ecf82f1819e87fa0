package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.ensemble.EnsembleMember;
import io.zookit.ensemble.MemberLinks;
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
    private static final int NEWCOMERS_MAX = 64;

    /** How long a closing link may take to write its remaining output and be closed by the peer. */
    private static final long ENDING_MILLIS = 1000;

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
    private final Map<QuorumLink, Long> ending = new HashMap<>();

    /** Sockets that have not reached the event loop yet, tracked so that they can be closed at shutdown. */
    private final Set<Socket> arriving = ConcurrentHashMap.newKeySet();

    private final PendingHandshakes newcomers = new PendingHandshakes(NEWCOMERS_MAX);

    private long lastLearner;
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
    public @Nullable QuorumLink transfer(long name) {
        return links.get(name);
    }

    /**
     * Returns the statistics of observers.
     *
     * @param serverIds their server ids, by link id
     * @param reset whether to reset their counters
     */
    List<ObserverFacts> observers(Map<Long, Long> serverIds, boolean reset) {
        List<ObserverFacts> all = new ArrayList<>();
        serverIds.forEach((name, serverId) -> {
            QuorumLink link = links.get(name);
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
    public void send(long name, QuorumMessage message) {
        QuorumLink link = links.get(name);
        if (link != null) {
            link.send(message);
        }
    }

    @Override
    public void connectLeader(long name, long serverId) {
        connect(name, serverId, peerAddresses.quorum(serverId));
    }

    @Override
    public void connectObserverMaster(long name, long serverId) {
        connect(name, serverId, peerAddresses.observerMaster(serverId));
    }

    private void connect(long name, long serverId, List<Target> targets) {
        Dial dial = new Dial(
                sockets,
                peerAddresses.resolver(),
                threads,
                clock,
                "leader-dial",
                targets,
                settings.connectTimeoutMillis());
        dialing.put(name, dial);
        try {
            threads.start("leader-dial", () -> dial(name, serverId, targets, dial));
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Cannot connect to the leader, server {}: {}", serverId, noThread.getMessage());
            undialed(name);
        }
    }

    private void dial(long name, long serverId, List<Target> targets, Dial dial) {
        Socket socket = null;
        try {
            socket = dial.open();
            hold(socket);
            PeerStream stream = authenticator.opened(socket, serverId);
            authenticator.authenticateSelf(stream, serverId);
            failures.succeeded(serverId);
            arrive(stream, () -> dialed(name, stream));
        } catch (IOException e) {
            if (socket != null) {
                arriving.remove(socket);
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
            undialed(name);
        }
    }

    /** Reports a failed connection attempt. Thread-safe. */
    private void undialed(long name) {
        loop.submit(() -> {
            if (dialing.remove(name) != null) {
                member.linkDown(name);
            }
        });
    }

    /** Tracks a socket so that it is closed at shutdown. Thread-safe. */
    private void hold(Socket socket) {
        arriving.add(socket);
        if (closed) {
            Sockets.close(socket);
        }
    }

    /** Passes a connection to the event loop. Thread-safe. */
    private void arrive(PeerStream stream, Runnable event) {
        hold(stream.socket());
        loop.submit(() -> {
            arriving.remove(stream.socket());
            event.run();
        });
    }

    private void dialed(long name, PeerStream stream) {
        if (dialing.remove(name) == null) {
            stream.close();
        } else if (begin(name, stream)) {
            member.dispatch(node -> node.leaderLinkUp(name));
        } else {
            member.linkDown(name);
        }
    }

    /** Handles an incoming connection. Called on the listener thread. */
    void accepted(Socket socket) {
        if (authenticator.isOpen()) {
            admit(socket);
        } else if (newcomers.add(socket)) {
            threads.start("quorum-greeting", () -> admit(socket));
        }
    }

    private void admit(Socket socket) {
        try {
            PeerStream stream = authenticator.accepted(socket);
            authenticator.authenticatePeer(stream);
            arrive(stream, () -> admitted(stream));
        } catch (IOException e) {
            LOG.debug("Quorum connection from {} failed: {}", socket.getRemoteSocketAddress(), e.getMessage());
            Sockets.close(socket);
        }
        newcomers.remove(socket);
    }

    private void admitted(PeerStream stream) {
        long name = lastLearner + 1;
        if (links.size() >= LINKS_MAX) {
            LOG.warn(
                    "Refusing the quorum connection from {}: {} connections are already open",
                    stream.peer(),
                    links.size());
            stream.close();
        } else if (begin(name, stream)) {
            lastLearner = name;
            member.dispatch(node -> node.learnerLinkUp(name));
        }
    }

    private boolean begin(long name, PeerStream stream) {
        if (closed) {
            stream.close();
            return false;
        }
        QuorumLink link;
        try {
            link = new QuorumLink(
                    name,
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
                        packets -> loop.enqueue(() -> arrived(link, packets)),
                        new ProgressReporter(name),
                        loop::runCycles);
                loop.submit(() -> ended(link));
            });
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Closed the quorum connection to {}: {}", stream.peer(), noThread.getMessage());
            link.close();
            return false;
        }
        links.put(name, link);
        return true;
    }

    /** Reports that a long packet is still arriving. Used only by the link's reader thread. */
    private final class ProgressReporter implements Runnable {
        private static final int INTERVAL_MILLIS = 20;

        private final long name;
        private long dueMillis = Long.MIN_VALUE;

        ProgressReporter(long name) {
            this.name = name;
        }

        @Override
        public void run() {
            long now = clock.monotonicMillis();
            if (now >= dueMillis) {
                dueMillis = now + INTERVAL_MILLIS;
                loop.enqueue(() -> member.dispatch(node -> node.receiving(name)));
            }
        }
    }

    private void arrived(QuorumLink link, PacketBatch packets) {
        for (QuorumMessage message : packets.messages()) {
            member.received(link.name(), message, link.waiting());
        }
        link.handled(packets, member.keepsReceived());
    }

    private void ended(QuorumLink link) {
        if (links.remove(link.name(), link)) {
            member.linkDown(link.name());
        }
    }

    /**
     * Closes a link or cancels its connection attempt, without reporting an event. Output queued for a learner that keeps up is still
     * sent, because it may contain the commit that ends this server's leadership.
     */
    @Override
    public void close(long name, String reason) {
        Dial dial = dialing.remove(name);
        if (dial != null) {
            dial.close();
        }
        QuorumLink link = links.remove(name);
        if (link != null) {
            LOG.info("Closing the quorum connection to {}: {}", link.peer(), reason);
            if (name > 0) {
                link.finish(settings.zab().limits().linkBytesMax());
                ending.put(link, clock.monotonicMillis() + ENDING_MILLIS);
            } else {
                link.close();
            }
        }
    }

    /** Flushes the output of a cycle, releases processed input, and closes overdue links. */
    void endCycle() {
        links.values().forEach(QuorumLink::endCycle);
        if (!member.keepsReceived()) {
            links.values().forEach(QuorumLink::keptAreHandled);
        }
        if (!ending.isEmpty()) {
            long now = clock.monotonicMillis();
            ending.entrySet().removeIf(link -> {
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
        for (long deadline : ending.values()) {
            next = Math.min(next, deadline);
        }
        return next;
    }

    /** Closes all links. Called after the event loop has stopped. */
    void close() {
        closed = true;
        // Close the established links first, so that the learners detect the shutdown and start an election early.
        for (QuorumLink link : links.values()) {
            link.close();
        }
        dialing.values().forEach(Dial::close);
        newcomers.close();
        arriving.forEach(Sockets::close);

        ending.keySet().forEach(QuorumLink::close);
    }
}
