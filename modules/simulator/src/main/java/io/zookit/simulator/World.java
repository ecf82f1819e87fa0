package io.zookit.simulator;

import io.zookit.simulator.check.Checkers;
import io.zookit.simulator.storage.Storages;
import io.zookit.simulator.world.Agenda;
import io.zookit.simulator.world.Chance;
import io.zookit.simulator.world.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** What all parts of a run share. Servers are machines 0 and up, clients the machines after them, and the last is the operator's. */
final class World {
    final SimulationOptions options;
    final Agenda agenda = new Agenda();
    final Chance chance;
    final Network network;
    final Trace trace;
    final List<SimulatedServer> servers = new ArrayList<>();
    /** Whether there are no more faults. */
    boolean healed;
    /** Whether more voters have lost their data than the others can do without. */
    boolean majorityLost;

    /** Whether something has just happened after which all copies of all disks are worth a look. */
    boolean forksNow;

    /** The storages that the servers run. */
    final Storages storages;
    /** The same without mistakes: they read what is left on copies of disks. */
    final Storages soundStorages;

    final Checkers checkers;

    World(SimulationOptions options, Trace trace) {
        this.options = options;
        this.trace = trace;
        checkers = new Checkers(
                servers,
                Ensemble.membership(options),
                options.servers(),
                Ensemble.LOG_IDLE_MILLIS_MAX,
                ReplicaOptions.UNREAD_BYTES_MAX + SilentReaders.BYTES_MAX,
                agenda::nowMicros);
        chance = new Chance(options.seed());
        // A test that plants a mistake in a storage has its classes compiled anew, and loaded by the thread's loader.
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ClassLoader usual = World.class.getClassLoader();
        soundStorages = new Storages(usual, options.logKilobytes());
        storages = loader == usual ? soundStorages : new Storages(loader, options.logKilobytes());
        network = new Network(
                agenda, chance.named("network"), options.latency(), options.servers() + options.clients() + 1);
    }

    /** The server with an id. */
    SimulatedServer server(long id) {
        return servers.get((int) id - 1);
    }

    /** Lets something happen again and again, each time after another pause, until that is over. */
    void again(LongSupplier pauseMicros, BooleanSupplier isOver, Runnable happening) {
        agenda.in(pauseMicros.getAsLong(), () -> {
            if (!isOver.getAsBoolean()) {
                happening.run();
                again(pauseMicros, isOver, happening);
            }
        });
    }

    void trace(long who, String word, long one, long two) {
        trace.add(agenda.nowMicros(), who, word, one, two);
    }
}
