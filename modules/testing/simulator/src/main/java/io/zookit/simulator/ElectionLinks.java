package io.zookit.simulator;

import io.zookit.replication.MemberLinks;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.ServerLine;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader election connections of one simulated server process, one to each other server. The server with the higher
 * id connects, and retries until it succeeds.
 */
final class ElectionLinks implements MemberLinks.Votes {
    private static final long RETRY_MICROS_MIN = 20_000;
    private static final long RETRY_MICROS_MAX = 300_000;
    private static final int REFUSED_PERCENT = 5;

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final RandomStream random;
    private final Map<Long, Link> links = new TreeMap<>();
    private final Set<Long> dialing = new HashSet<>();
    private long lastCallerId = Long.MAX_VALUE;

    ElectionLinks(World world, SimulatedServer server, ServerProcess process, RandomStream random) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.random = random;
    }

    /** One end of a link. */
    private final class Link implements Endpoint<ElectionNotification> {
        private final long peer;
        private final SimulatedConnection<ElectionNotification> connection;
        private final boolean dialer;

        private Link(long peer, SimulatedConnection<ElectionNotification> connection, boolean dialer) {
            this.peer = peer;
            this.connection = connection;
            this.dialer = dialer;
        }

        @Override
        public void received(ElectionNotification vote) {
            if (process.isDead()) {
                // The process died before it accepted the connection.
                connection.close(dialer);
            }
            process.enter(() -> {
                if (links.get(peer) == this) {
                    world.trace(server.id(), "vote", peer, vote.leader());
                    process.repair().voteReceived(peer, vote);
                    process.node().voteReceived(peer, server.isDeaf() ? withoutData(vote) : vote);
                }
            });
        }

        @Override
        public void closed() {
            process.enter(() -> {
                if (links.remove(peer, this)) {
                    process.node().electionLinkDown(peer);
                }
            });
        }
    }

    /**
     * Hides the sender's data from a server that already has a leader, by setting the zxid and epoch of a LOOKING vote
     * to 0. Returns all other votes unchanged.
     */
    private ElectionNotification withoutData(ElectionNotification vote) {
        return process.node().state() == PeerState.LOOKING || vote.state() != PeerState.LOOKING
                ? vote
                : new ElectionNotification(
                        vote.state(), vote.leader(), 0, vote.round(), 0, vote.version(), vote.config());
    }

    @Override
    public void send(long peer, ElectionNotification vote) {
        if (vote.leader() > 0) {
            process.repair().requireTrust("votes");
        }
        Link link = links.get(peer);
        if (link != null) {
            link.connection.send(link.dialer, world.options.encoded() ? Messages.copy(vote) : vote);
        }
    }

    /** Starts connecting to a peer, unless a link exists or is being established. */
    @Override
    public void connect(long peer) {
        if (links.containsKey(peer) || !dialing.add(peer)) {
            return;
        }
        long delay =
                world.network.latencyMicros(server.machine(), world.server(peer).machine());
        world.agenda.in(delay, () -> reach(peer));
    }

    /** The simulated network finds a server by its id, and the stranger by its host. */
    @Override
    public void call(ServerLine entry, ElectionNotification notification) {
        if (entry.electionAddress().host().equals(Stranger.HOST)) {
            world.agenda.in(1, () -> world.admission.stranger().called(notification));
            return;
        }
        SimulatedServer other = world.server(entry.id());
        world.agenda.in(world.network.latencyMicros(server.machine(), other.machine()), () -> {
            ServerProcess there = other.process();
            if (there != null && !process.isDead() && !random.percent(REFUSED_PERCENT)) {
                exchange(other, there, notification);
            }
        });
    }

    private void exchange(SimulatedServer other, ServerProcess there, ElectionNotification notification) {
        world.trace(
                server.id(), notification.config() == null ? "confirms a membership" : "sends a token", other.id(), 0);
        SimulatedConnection<ElectionNotification> connection = world.network.connect(server.machine(), other.machine());
        Link far = there.election().new Link(--there.election().lastCallerId, connection, false);
        connection.setAcceptorEndpoint(far);
        connection.setDialerEndpoint(new Endpoint<>() {
            @Override
            public void received(ElectionNotification response) {
                connection.close(true);
                process.enter(() -> {
                    process.repair().voteReceived(other.id(), response);
                    process.node().called(other.id(), response);
                });
            }

            @Override
            public void closed() {
                // The node calls again if it still needs a response.
            }
        });
        there.enter(() -> there.election().adopt(far));
        connection.send(true, notification);
    }

    private void reach(long peer) {
        if (process.isDead()) {
            return;
        }
        dialing.remove(peer);
        SimulatedServer other = world.server(peer);
        ServerProcess there = other.process();
        boolean open = !world.network.isBlocked(server.machine(), other.machine())
                && !world.network.isBlocked(other.machine(), server.machine());
        if (links.containsKey(peer)) {
            return;
        }
        if (there == null || !open || random.percent(REFUSED_PERCENT)) {
            if (dialing.add(peer)) {
                world.agenda.in(random.between(RETRY_MICROS_MIN, RETRY_MICROS_MAX), () -> reach(peer));
            }
        } else if (server.id() > peer) {
            SimulatedConnection<ElectionNotification> connection =
                    world.network.connect(server.machine(), other.machine());
            Link here = new Link(peer, connection, true);
            Link far = there.election().new Link(server.id(), connection, false);
            connection.setDialerEndpoint(here);
            connection.setAcceptorEndpoint(far);
            process.enter(() -> adopt(here));
            there.enter(() -> there.election().adopt(far));
        } else {
            there.enter(() -> there.election().dialBack(server.id()));
            if (dialing.add(peer)) {
                world.agenda.in(RETRY_MICROS_MAX, () -> reach(peer));
            }
        }
    }

    /**
     * Reconnects at the request of a server with a lower id. The request shows that the server has lost the previous
     * link.
     */
    private void dialBack(long peer) {
        Link former = links.remove(peer);
        if (former != null) {
            former.connection.close(former.dialer);
            process.node().electionLinkDown(peer);
        }
        connect(peer);
    }

    private void adopt(Link link) {
        @Nullable Link former = links.put(link.peer, link);
        if (former != null) {
            former.connection.close(former.dialer);
        }
        world.trace(server.id(), "election link", link.peer, 0);
        process.node().electionLinkUp(link.peer);
    }

    /** Returns whether a link has broken without this server noticing, which it does only when it next votes. */
    boolean hasBrokenLink() {
        return serverLinks().anyMatch(link -> link.connection.isBroken());
    }

    int count() {
        return (int) serverLinks().count();
    }

    private Stream<Link> serverLinks() {
        return links.values().stream().filter(link -> link.peer <= world.options.servers());
    }

    void die(boolean powerIsLost) {
        for (Link link : links.values()) {
            link.connection.die(link.dialer, powerIsLost, random);
        }
        links.clear();
    }
}
