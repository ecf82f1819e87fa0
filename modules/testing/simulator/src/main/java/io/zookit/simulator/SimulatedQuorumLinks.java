package io.zookit.simulator;

import io.zookit.replication.MemberLinks;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.wire.QuorumMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The connections of one simulated server process to its leader, or to its followers and observers. */
final class SimulatedQuorumLinks implements MemberLinks {
    private static final int REFUSED_PERCENT = 4;

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final RandomStream random;
    private final Map<Long, SimulatedQuorumLink> wires = new TreeMap<>();
    private final Set<Long> dialing = new HashSet<>();
    private long lastAccepted;

    SimulatedQuorumLinks(World world, SimulatedServer server, ServerProcess process, RandomStream random) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.random = random;
    }

    @Override
    public @Nullable SimulatedQuorumLink transfer(long name) {
        return wires.get(name);
    }

    /** Returns whether a link end still belongs to this process. */
    boolean has(SimulatedQuorumLink wire) {
        return wires.get(wire.name()) == wire;
    }

    /** Removes a link and returns whether it was present. */
    boolean forget(SimulatedQuorumLink wire) {
        return wires.remove(wire.name(), wire);
    }

    @Override
    public void connectLeader(long name, long peer) {
        world.trace(server.id(), "dials leader", peer, name);
        SimulatedServer other = world.server(peer);
        dialing.add(name);
        world.agenda.in(world.network.latencyMicros(server.machine(), other.machine()), () -> {
            ServerProcess there = other.process();
            boolean open = !world.network.isBlocked(server.machine(), other.machine())
                    && !world.network.isBlocked(other.machine(), server.machine());
            // The attempt may have been canceled in the meantime.
            if (process.isDead() || !dialing.contains(name)) {
                return;
            }
            if (there == null || !open || random.percent(REFUSED_PERCENT)) {
                dialing.remove(name);
                process.enter(() -> process.member().linkDown(name));
                return;
            }
            connect(name, peer, there);
        });
    }

    private void connect(long name, long peer, ServerProcess there) {
        SimulatedConnection<SimulatedQuorumLink.Item> connection =
                world.network.connect(server.machine(), world.server(peer).machine());
        SimulatedQuorumLink here = end(name, peer, connection, true);
        SimulatedQuorumLinks others = there.quorum();
        SimulatedQuorumLink far = others.end(++others.lastAccepted, server.id(), connection, false);
        connection.setDialerEndpoint(here);
        connection.setAcceptorEndpoint(far);
        there.enter(() -> {
            others.wires.put(far.name(), far);
            there.node().learnerLinkUp(far.name());
        });
        process.enter(() -> {
            if (!dialing.remove(name)) {
                connection.close(true);
                return;
            }
            wires.put(name, here);
            process.node().leaderLinkUp(name);
        });
    }

    /** Accepts a connection from a host that is no server, and shows each message for it to an observer. */
    void accept(long peer, SimulatedConnection<SimulatedQuorumLink.Item> connection, Consumer<QuorumMessage> observer) {
        SimulatedQuorumLink wire = end(++lastAccepted, peer, connection, false);
        wire.observe(observer);
        connection.setAcceptorEndpoint(wire);
        wires.put(wire.name(), wire);
        process.node().learnerLinkUp(wire.name());
    }

    private SimulatedQuorumLink end(
            long name, long peer, SimulatedConnection<SimulatedQuorumLink.Item> connection, boolean dialer) {
        return new SimulatedQuorumLink(world, server, process, random, name, peer, connection, dialer);
    }

    /** Returns the number of outgoing or incoming links. */
    int count(boolean dialed) {
        int count = 0;
        for (SimulatedQuorumLink wire : wires.values()) {
            count += wire.isDialer() == dialed ? 1 : 0;
        }
        return count;
    }

    @Override
    public void send(long link, QuorumMessage message) {
        SimulatedQuorumLink wire = wires.get(link);
        if (wire != null) {
            wire.send(message);
        }
    }

    @Override
    public void close(long name, String reason) {
        world.trace(server.id(), "closes link", name, 0);
        world.checkers.dispatch(checker -> checker.closes(server, name, reason));
        if (reason.startsWith("has not proved") && wires.containsKey(name)) {
            world.trace(
                    server.id(),
                    wires.get(name).isStranger() ? "closes the stranger's link" : "closes a member's link",
                    name,
                    0);
        }
        world.trace.log("link " + name + " of server " + server.id() + ": " + reason);
        dialing.remove(name);
        SimulatedQuorumLink wire = wires.remove(name);
        if (wire != null) {
            wire.close();
        }
    }

    void die(boolean powerIsLost) {
        wires.values().forEach(wire -> wire.die(powerIsLost));
        wires.clear();
    }

    @Override
    public void connectObserverMaster(long link, long serverId) {
        connectLeader(link, serverId);
    }

    @Override
    public List<ObserverFacts> observers(Map<Long, Long> serverIds, boolean reset) {
        return List.of();
    }
}
