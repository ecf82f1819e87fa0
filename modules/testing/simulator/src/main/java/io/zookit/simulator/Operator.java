package io.zookit.simulator;

import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.zab.membership.Membership;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A simulated administrator that periodically sends reconfiguration requests to any server that is serving clients. A
 * request adds or removes one or more members, or changes their roles.
 */
final class Operator {
    private static final long PAUSE_MICROS_MIN = 50_000;
    private static final long PAUSE_MICROS_MAX = 1_200_000;

    private static final int TIMEOUT_MILLIS = 1_000;

    private final World world;
    private final int machine;
    private final RandomStream random;
    private int requests;
    private boolean stopped;

    Operator(World world) {
        this.world = world;
        machine = world.options.servers() + world.options.clients();
        random = world.random.named("operator");
    }

    void start() {
        stopped = false;
        if (world.options.faults().contains(Fault.RECONFIG)) {
            world.again(
                    () -> random.between(PAUSE_MICROS_MIN, PAUSE_MICROS_MAX),
                    () -> stopped,
                    this::requestReconfiguration);
        }
    }

    /** Stops sending reconfiguration requests. */
    void stop() {
        stopped = true;
    }

    private void requestReconfiguration() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process == null || world.network.isBlocked(machine, server.machine())) {
            return;
        }
        Membership next = Ensemble.membership(wanted());
        if (RepairScenario.tampers(world.options)
                && (next.voters().size() < RepairScenario.VOTERS_MIN || !RepairScenario.isAtFullStrength(world))) {
            return;
        }
        String members = next.text();
        SimulatedConnection<ClientFrame> connection = world.network.connect(machine, server.machine());
        connection.setDialerEndpoint(new Request(connection, members));
        process.enter(() -> process.replica().accept(SimulatedAuthScheme.OPERATOR, connection));
        connection.send(true, new ClientFrame.Connect(0, 0, TIMEOUT_MILLIS));
    }

    /** One request, sent in its own session. */
    private final class Request implements Endpoint<ClientFrame> {
        private final SimulatedConnection<ClientFrame> connection;
        private final String members;

        Request(SimulatedConnection<ClientFrame> connection, String members) {
            this.connection = connection;
            this.members = members;
        }

        @Override
        public void received(ClientFrame frame) {
            if (frame instanceof ClientFrame.Connected) {
                world.trace(0, "asks for members", ++requests, 0);
                connection.send(true, new ClientFrame.Request(1, new ClientOperation.Reconfigure(members)));
                connection.send(true, new ClientFrame.Request(2, new ClientOperation.CloseSession()));
            }
        }

        @Override
        public void closed() {
            // The outcome of the reconfiguration is checked elsewhere.
        }
    }

    /** Chooses the next membership, by changing one member or choosing all of them again. */
    private SortedMap<Long, Boolean> wanted() {
        SortedMap<Long, Boolean> voters = new TreeMap<>();
        boolean all = random.percent(30);
        long changed = random.of(world.servers).id();
        for (SimulatedServer server : world.servers) {
            if (all || server.id() == changed) {
                int roll = random.below(10);
                if (roll < 7) {
                    voters.put(server.id(), roll < 5);
                }
            } else if (world.checkers.members().now().member(server.id()) != null) {
                voters.put(server.id(), server.isVoter());
            }
        }
        if (!voters.containsValue(true)) {
            voters.put(changed, true);
        }
        return voters;
    }
}
