package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.SimulatedConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Connects clients through a {@link SimulatedGateway}, and checks that no gateway takes a session
 * back (invariant I33).
 *
 * <p>It adds planned moves, and breaks connections between any two frames. Some runs put the members
 * behind one load-balanced address.
 */
final class GatewayScenario {
    /** The client number from whose address the members accept forwarded clients. */
    static final int TRUSTED = 108;
    /** The client number of a gateway that the members must refuse. */
    static final int UNTRUSTED = 109;

    private static final int UNTRUSTED_RUNS_PERCENT = 12;
    private static final int LOAD_BALANCER_PERCENT = 15;

    private final Map<Long, Long> latestOpenedMicros = new HashMap<>();
    private final Map<Long, SimulatedServer> destinations = new HashMap<>();
    private final Set<Long> evictedHistories = new HashSet<>();
    private int connections;

    /** Returns whether some connections of a run come from an untrusted gateway. */
    static boolean hasUntrustedGateway(SimulationOptions options) {
        return options.choice("untrusted gateway").percent(UNTRUSTED_RUNS_PERCENT);
    }

    /** Returns whether the gateways of a run have one address during the random faults, which leads to any member. */
    static boolean hasLoadBalancer(SimulationOptions options) {
        return options.choice("load balancer").percent(LOAD_BALANCER_PERCENT);
    }

    /** Opens a client's connection: to its gateway if the run has gateways, and otherwise to the given server. */
    SimulatedConnection<ClientFrame> connect(
            World world, int machine, int client, SimulatedServer server, ServerProcess process) {
        return world.options.has(Feature.GATEWAY)
                ? connectToGateway(world, machine, client, null)
                : connectDirectly(world, machine, client, server, process);
    }

    /** @param first the member that the gateway tries first, or {@code null} for a random one */
    SimulatedConnection<ClientFrame> connectToGateway(
            World world, int machine, int client, @Nullable SimulatedServer first) {
        SimulatedConnection<ClientFrame> local = world.network.connect(machine, machine);
        local.setAcceptorEndpoint(new SimulatedGateway(
                world, world.random.named("gateway " + connections++), machine, client, local, first));
        return local;
    }

    static SimulatedConnection<ClientFrame> connectDirectly(
            World world, int machine, int client, SimulatedServer server, ServerProcess process) {
        SimulatedConnection<ClientFrame> direct = world.network.connect(machine, server.machine());
        process.enter(() -> process.replica().accept(client, direct));
        return direct;
    }

    /** Records that a member has accepted a session for a client connection that was opened at the given time. */
    void accepted(long sessionId, long openedMicros) {
        latestOpenedMicros.merge(sessionId, openedMicros, Math::max);
    }

    /** Returns whether the client has reconnected successfully after a connection was accepted at the given time. */
    boolean isSuperseded(long sessionId, long acceptedMicros) {
        return latestOpenedMicros.getOrDefault(sessionId, 0L) > acceptedMicros;
    }

    /** Records that a gateway has moved a session. */
    void moved(long sessionId, SimulatedServer to) {
        destinations.put(sessionId, to);
    }

    /** Returns the member to which a session has moved last, or {@code null}. */
    @Nullable
    SimulatedServer destination(long sessionId) {
        return destinations.get(sessionId);
    }

    boolean hasMoved(long sessionId) {
        return destinations.containsKey(sessionId);
    }

    /** Records that a member has evicted, during the replay, history that a session's move needed. */
    void historyEvicted(long sessionId) {
        evictedHistories.add(sessionId);
    }

    boolean wasHistoryEvicted(long sessionId) {
        return evictedHistories.contains(sessionId);
    }

    static Violation violation(int client, String what) {
        return new Violation("I33", "the gateway of client " + client + " " + what);
    }
}
