package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberLinks;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.ServerClock;
import io.zookit.wire.ElectionGreeting;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WireFormatException;
import java.io.IOException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the election connections. There is one connection per peer: the election protocol keeps the connection opened
 * by the server with the higher id. Either side may connect, but a server that accepts a connection from a server with
 * a lower id closes that connection and connects back.
 *
 * <p>The state is used only by the event loop. Handshakes run on separate threads.
 */
final class ElectionLinks implements MemberLinks.Votes {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionLinks.class);

    /** The maximum number of pending handshakes. It applies separately to incoming and outgoing connections. */
    private static final int HANDSHAKES_MAX = 64;

    /** The ids of calls lie in this range below the highest one. A server keeps a connection from a higher id, and responds to a non-voter. */
    private static final long CALLER_IDS = 1L << 32;

    private final EnsembleSettings settings;
    private final PeerAddresses peerAddresses;
    private final PeerSockets sockets;
    private final PeerAuthenticator authenticator;
    private final PeerThreads threads;
    private final EventLoop loop;
    private final ServerClock clock;
    private final EnsembleMember member;
    private final MemberComparison comparison;
    private final DialFailures failures;
    private final Map<Long, ElectionLink> links = new HashMap<>();
    private final Map<Long, Dial> dialing = new HashMap<>();

    private final PendingHandshakes incomingHandshakes = new PendingHandshakes(HANDSHAKES_MAX);
    private final PendingHandshakes outgoingHandshakes = new PendingHandshakes(HANDSHAKES_MAX);

    /** Servers whose host name could not be resolved at the last attempt. */
    private final Set<Long> unresolved = ConcurrentHashMap.newKeySet();

    /** The entries to which a {@link #call} is open. */
    private final Map<ServerLine, Dial> calls = new ConcurrentHashMap<>();

    private long nextAnonymousId = -1;
    private volatile boolean closed;

    ElectionLinks(
            EnsembleSettings settings,
            PeerAddresses peerAddresses,
            PeerSockets sockets,
            PeerAuthenticator authenticator,
            PeerThreads threads,
            EventLoop loop,
            ServerClock clock,
            EnsembleMember member) {
        this.settings = settings;
        this.peerAddresses = peerAddresses;
        this.sockets = sockets;
        this.authenticator = authenticator;
        this.threads = threads;
        this.loop = loop;
        this.clock = clock;
        this.member = member;
        this.failures = new DialFailures("election", clock::monotonicMillis, LOG::warn);
        this.comparison = new MemberComparison(LOG::error);
    }

    /** Learns the address of a member that is new or has restarted. This server may not dial it until it leads, when DNS may be down. */
    void lookUp(long serverId) {
        try {
            for (Target target : peerAddresses.election(serverId)) {
                threads.startLoose(
                        "lookup-" + serverId, () -> peerAddresses.resolver().refresh(target.host()));
            }
        } catch (OutOfMemoryError noThread) {
            LOG.debug("Cannot look up server {}: {}", serverId, noThread.getMessage());
        }
    }

    /** Closes the link to a server. The next one needs a new handshake. */
    void drop(long serverId) {
        ElectionLink previous = links.remove(serverId);
        if (previous != null) {
            previous.close();
            member.node().electionLinkDown(serverId);
        }
    }

    @Override
    public void send(long serverId, ElectionNotification vote) {
        ElectionLink link = links.get(serverId);
        if (link != null) {
            link.send(vote);
        }
    }

    /** Starts connecting to a server. The new link replaces any existing one. */
    @Override
    public void connect(long serverId) {
        List<Target> targets = peerAddresses.election(serverId);
        if (!targets.isEmpty() && !dialing.containsKey(serverId)) {
            dial(serverId, targets);
        }
    }

    private void dial(long serverId, List<Target> targets) {
        if (closed) {
            return;
        }
        String role = "election-dial-" + serverId;
        Dial dial = new Dial(
                sockets, peerAddresses.resolver(), threads, clock, role, targets, settings.connectTimeoutMillis());
        dialing.put(serverId, dial);
        try {
            threads.start(role, () -> {
                try {
                    dialAndGreet(serverId, dial);
                } finally {
                    loop.submit(() -> dialing.remove(serverId, dial));
                }
            });
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Cannot connect to the election port of server {}: {}", serverId, noThread.getMessage());
            dialing.remove(serverId, dial);
        }
    }

    @Override
    public void call(ServerLine entry, ElectionNotification notification) {
        List<Target> targets = entry.addresses().stream()
                .map(address -> new Target(address.host(), address.electionPort()))
                .toList();
        String role = "election-call-" + entry.id();
        Dial dial = new Dial(
                sockets, peerAddresses.resolver(), threads, clock, role, targets, settings.connectTimeoutMillis());
        try {
            if (!closed && calls.putIfAbsent(entry, dial) == null) {
                threads.start(role, () -> exchange(entry, dial, notification));
            }
        } catch (OutOfMemoryError noThread) {
            LOG.warn("Cannot call the election port of server {}: {}", entry.id(), noThread.getMessage());
            calls.remove(entry);
        }
    }

    // ---- handshake threads

    /** Sends one notification, and passes on the first response. The link of the real server id stays as it is. */
    private void exchange(ServerLine entry, Dial dial, ElectionNotification notification) {
        List<String> hosts = dial.targets().stream().map(Target::host).toList();
        try (Socket socket = dial.open()) {
            try {
                if (outgoingHandshakes.add(socket)) {
                    PeerStream stream = authenticator.opened(socket, entry.id(), hosts);
                    long callerId = Long.MAX_VALUE - 1 - Math.floorMod(clock.monotonicNanos(), CALLER_IDS);
                    stream.output().write(encode(new ElectionGreeting(0, callerId, List.of())));
                    authenticator.authenticateSelf(stream, entry.id(), hosts);
                    stream.readTimeoutMillis(settings.connectTimeoutMillis());
                    ElectionLink link = new ElectionLink(entry.id(), stream);
                    link.write(notification);
                    link.read(response -> {
                        loop.submit(() -> member.node().called(entry.id(), response));
                        link.close();
                    });
                }
            } finally {
                outgoingHandshakes.remove(socket);
            }
        } catch (IOException e) {
            LOG.debug("Cannot call the election port of server {}: {}", entry.id(), e.getMessage());
        } finally {
            calls.remove(entry);
        }
    }

    private void dialAndGreet(long serverId, Dial dial) {
        Socket socket;
        try {
            socket = dial.open();
        } catch (UnknownHostException e) {
            if (unresolved.add(serverId)) {
                LOG.warn(
                        "Cannot resolve the host name of server {}: {}. The lookup is repeated on each"
                                + " attempt; correct the server.{} entry or the DNS record",
                        serverId,
                        e.getMessage(),
                        serverId);
            }
            return;
        } catch (IOException e) {
            LOG.debug("Election connection attempt to server {} failed: {}", serverId, e.getMessage());
            reportDialFailure(serverId, e);
            return;
        }
        unresolved.remove(serverId);
        if (!outgoingHandshakes.add(socket)) {
            return;
        }
        try {
            PeerStream stream = authenticator.opened(socket, serverId, peerAddresses.hosts(serverId));
            // Use a single write, because some servers read the addresses with a single call.
            stream.output().write(greeting());
            authenticator.authenticateSelf(stream, serverId, peerAddresses.hosts(serverId));
            if (serverId < settings.serverId()) {
                registerLink(serverId, stream);
                return;
            }
            // The peer has the higher id, so close this connection. The peer then connects back.
            stream.finish(settings.connectTimeoutMillis());
        } catch (IOException e) {
            LOG.debug("Cannot send the election handshake to server {}: {}", serverId, e.getMessage());
            reportDialFailure(serverId, e);
        }
        outgoingHandshakes.remove(socket);
        Sockets.close(socket);
    }

    private void reportDialFailure(long serverId, IOException failure) {
        if (!closed) {
            failures.failed(serverId, peerAddresses.election(serverId), failure);
        }
    }

    private byte[] greeting() {
        List<String> addresses = new ArrayList<>();
        ServerLine self = peerAddresses.self();
        if (self != null) {
            for (ServerLine.Address address : self.addresses()) {
                addresses.add(address.election().toString());
            }
        }
        long version = addresses.size() > 1 ? ElectionGreeting.ADDRESSES : ElectionGreeting.ONE_ADDRESS;
        return encode(new ElectionGreeting(settings.isShadow() ? 0 : version, settings.serverId(), addresses));
    }

    private static byte[] encode(ElectionGreeting greeting) {
        JuteWriter writer = new JuteWriter(128);
        greeting.write(writer);
        return writer.toByteArray();
    }

    /** Handles an incoming connection. Called on the listener thread. */
    void accepted(Socket socket) {
        if (incomingHandshakes.add(socket)) {
            threads.start("election-greeting", () -> acceptHandshake(socket));
        }
    }

    private void acceptHandshake(Socket socket) {
        try {
            PeerStream stream = authenticator.accepted(socket);
            stream.readTimeoutMillis(settings.silenceMillis());
            ElectionGreeting greeting = readGreeting(stream.intake());
            stream.readTimeoutMillis(0);
            authenticator.authenticatePeer(stream);
            loop.submit(() -> onGreeting(greeting, stream));
            return;
        } catch (WireFormatException e) {
            LOG.warn("Rejected an election connection from {}: {}", socket.getRemoteSocketAddress(), e.getMessage());
        } catch (IOException e) {
            LOG.debug("Election connection from {} failed: {}", socket.getRemoteSocketAddress(), e.getMessage());
        }
        incomingHandshakes.remove(socket);
        Sockets.close(socket);
    }

    private static ElectionGreeting readGreeting(PeerInputBuffer intake) throws IOException {
        while (true) {
            ByteBuffer bytes = intake.unread().duplicate();
            ElectionGreeting greeting = ElectionGreeting.read(new JuteReader(bytes));
            if (greeting != null) {
                intake.unread().position(bytes.position());
                return greeting;
            }
            intake.more();
        }
    }

    // ---- event loop

    private void onGreeting(ElectionGreeting greeting, PeerStream stream) {
        long serverId = greeting.serverId();
        if (serverId == Long.MAX_VALUE) {
            // An observer without an id of its own sends this value. Its link gets a unique negative id.
            registerLink(nextAnonymousId--, stream);
        } else if (serverId > settings.serverId()) {
            registerLink(serverId, stream);
            lookUp(serverId);
        } else {
            incomingHandshakes.remove(stream.socket());
            stream.close();
            if (serverId == settings.serverId()) {
                LOG.warn(
                        "Rejected an election connection from {}: the peer claims server id {}, which is"
                                + " this server's id. Give each server a unique id (myid)",
                        stream.peer(),
                        serverId);
            } else {
                dialBack(serverId, greeting);
            }
        }
    }

    /**
     * Connects back to a server. The addresses in its initial message follow the known ones, because it may have moved before
     * this server's lines were edited.
     */
    private void dialBack(long serverId, ElectionGreeting greeting) {
        drop(serverId);
        List<Target> known = peerAddresses.election(serverId);
        Set<Target> targets = new LinkedHashSet<>(known);
        targets.addAll(advertisedTargets(greeting));
        Dial current = dialing.get(serverId);
        if (current == null) {
            dial(serverId, List.copyOf(targets));
        } else if (current.targets().equals(known) && !known.containsAll(targets)) {
            // The running attempt lacks the advertised addresses, so replace it.
            current.close();
            dial(serverId, List.copyOf(targets));
        } else {
            current.retryNow();
        }
    }

    private static List<Target> advertisedTargets(ElectionGreeting greeting) {
        List<Target> targets = new ArrayList<>();
        for (String address : greeting.addresses()) {
            Endpoint.parse(address)
                    .filter(endpoint -> !endpoint.isWildcard() && address.endsWith(":" + endpoint.port()))
                    .ifPresent(endpoint -> targets.add(new Target(endpoint.host(), endpoint.port())));
        }
        return targets;
    }

    /** Registers a link whose handshake is complete. Thread-safe. */
    private void registerLink(long serverId, PeerStream stream) {
        ElectionLink link = new ElectionLink(serverId, stream);
        loop.submit(() -> {
            incomingHandshakes.remove(stream.socket());
            outgoingHandshakes.remove(stream.socket());
            if (closed) {
                link.close();
                return;
            }
            try {
                threads.start("election-write-" + serverId, link::write);
                threads.start("election-read-" + serverId, () -> {
                    link.read(vote -> loop.submit(() -> onVote(link, vote)));
                    loop.submit(() -> onLinkClosed(link));
                });
            } catch (OutOfMemoryError noThread) {
                LOG.warn("Closed the election connection to server {}: {}", serverId, noThread.getMessage());
                link.close();
                return;
            }
            failures.succeeded(serverId);
            ElectionLink previous = links.put(serverId, link);
            if (previous != null) {
                previous.close();
            }
            member.node().electionLinkUp(serverId);
            // If one server is reachable, the others may be reachable too.
            dialing.values().forEach(Dial::retryNow);
        });
    }

    private void onVote(ElectionLink link, ElectionNotification vote) {
        link.handled();
        if (links.get(link.serverId()) == link) {
            if (!settings.isShadow()) {
                comparison.compare(peerAddresses.status().membership(), link.serverId(), vote.config());
            }
            member.node().voteReceived(link.serverId(), vote);
        }
    }

    private void onLinkClosed(ElectionLink link) {
        if (links.remove(link.serverId(), link)) {
            member.node().electionLinkDown(link.serverId());
        }
    }

    /** Closes all links. Called after the event loop has stopped. */
    void close() {
        closed = true;
        dialing.values().forEach(Dial::close);
        calls.values().forEach(Dial::close);
        incomingHandshakes.close();
        outgoingHandshakes.close();
        links.values().forEach(ElectionLink::close);
    }
}
