package io.zookit.simulator;

import io.zookit.simulator.check.Checkers;
import io.zookit.simulator.storage.Storages;
import io.zookit.simulator.world.EventQueue;
import io.zookit.simulator.world.Network;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The state that all components of a simulation run share. Machines are numbered from 0: the servers, the clients, then
 * the administrator that sends reconfiguration requests.
 */
final class World {
    final SimulationOptions options;
    final Deployment deployment;
    final EventQueue agenda = new EventQueue();
    final RandomStream random;
    final Network network;
    final Trace trace;
    final GatewayScenario gateways = new GatewayScenario();
    final List<SimulatedServer> servers = new ArrayList<>();
    /** Whether the fault phase has ended. */
    boolean healed;
    /** Whether more voters have lost their data than the ensemble can tolerate. */
    boolean majorityLost;

    /** Whether the last event calls for an immediate crash check on copies of all disks. */
    boolean forksNow;

    /** The storages that the servers run. */
    final Storages storages;
    /** The same storages without mutations, used to read the disk copies. */
    final Storages soundStorages;

    final Checkers checkers;
    final SecretScenario secrets;
    final AdmissionScenario admission;

    World(SimulationOptions options, Trace trace) {
        this.options = options;
        this.trace = trace;
        deployment = Deployment.of(options);
        checkers = new Checkers(
                servers,
                Ensemble.membership(options),
                options.servers(),
                ReplicaOptions.UNREAD_BYTES_MAX + StalledReaders.BYTES_MAX,
                deployment.hasLocalSessions(),
                agenda::nowMicros);
        random = new RandomStream(options.seed());
        secrets = new SecretScenario(this);
        admission = new AdmissionScenario(this);
        // A mutation test recompiles the storage classes and supplies them through the context class loader.
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ClassLoader usual = World.class.getClassLoader();
        soundStorages = new Storages(usual, options.logKilobytes());
        storages = loader == usual ? soundStorages : new Storages(loader, options.logKilobytes());
        network = new Network(
                agenda, random.named("network"), options.latency(), options.servers() + options.clients() + 1);
    }

    /** Returns the server with the given id. */
    SimulatedServer server(long id) {
        return servers.get((int) id - 1);
    }

    /** Repeats an action, with a new delay each time, until the end condition holds. */
    void again(LongSupplier pauseMicros, BooleanSupplier isOver, Runnable happening) {
        agenda.in(pauseMicros.getAsLong(), () -> {
            if (!isOver.getAsBoolean()) {
                happening.run();
                again(pauseMicros, isOver, happening);
            }
        });
    }

    void trace(long who, String event, long one, long two) {
        trace.add(agenda.nowMicros(), who, event, one, two);
    }
}
