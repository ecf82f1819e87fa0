package io.zookit.simulator;

import io.zookit.model.Check;
import io.zookit.simulator.keeper.KeeperChecker;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.tck.PluginUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * Adds the {@code protocol-keeper} plugin to the servers, and clients that use its operations (invariant I30). In some
 * runs, servers gain or lose the plugin when they restart, as in a rolling upgrade or downgrade.
 *
 * <p>Three clients pipeline the operations on a shared subtree with ACLs and ephemerals. The model in the package
 * {@code keeper} executes their requests in commit order, and predicts each logged change, response and watch event.
 */
final class KeeperScenario {
    private static final String PLUGINS_STREAM = "keeper plugins";
    private static final int FIRST_CLIENT = 90;
    private static final int CLIENTS = 3;
    private static final int MIXED_RUNS_PERCENT = 30;
    private static final int STARTS_WITHOUT_PLUGIN_PERCENT = 25;

    private final List<KeeperClient> clients = new ArrayList<>();

    KeeperScenario(World world) {
        if (world.options.has(Feature.KEEPER)) {
            KeeperChecker checker = new KeeperChecker(event -> world.trace(FIRST_CLIENT, event, 0, 0));
            world.checkers.add(checker);
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(new KeeperClient(world, FIRST_CLIENT + i, checker));
            }
        }
    }

    /** Returns whether some servers of a run start without the plugin. */
    static boolean isMixed(SimulationOptions options) {
        return options.choice(PLUGINS_STREAM).percent(MIXED_RUNS_PERCENT);
    }

    /** Returns whether a client number belongs to this scenario. */
    static boolean hasClient(int number) {
        return number >= FIRST_CLIENT && number < FIRST_CLIENT + CLIENTS;
    }

    /** Creates the protocol extensions of a server that is starting. */
    static List<ProtocolExtension> extensions(World world, SimulatedServer server) {
        FixedDeployment fixed = world.options.fixed();
        if (fixed != null) {
            return fixed.keeperMembers().contains(server.id()) ? loadPlugin() : List.of();
        } else if (!world.options.has(Feature.KEEPER)) {
            return List.of();
        }
        RandomStream mixed = world.random.named(PLUGINS_STREAM);
        if (isMixed(world.options)
                && mixed.named(server.id() + "/" + server.incarnation()).percent(STARTS_WITHOUT_PLUGIN_PERCENT)) {
            world.trace(server.id(), "keeper plugin absent", 0, 0);
            return List.of();
        }
        return loadPlugin();
    }

    private static List<ProtocolExtension> loadPlugin() {
        List<ProtocolExtension> extensions = new ArrayList<>();
        // A mutation test supplies the recompiled plugin through the context class loader.
        for (ProtocolExtensionProvider provider : ServiceLoader.load(ProtocolExtensionProvider.class)) {
            extensions.add(PluginUnderTest.create(provider, Map.of()));
        }
        Check.state(!extensions.isEmpty(), "the protocol-keeper plugin is on the class path");
        return extensions;
    }

    void start() {
        clients.forEach(KeeperClient::start);
    }

    /** Stops issuing requests. Outstanding ones still complete. */
    void retire() {
        clients.forEach(KeeperClient::retire);
    }

    /** Disconnects the clients permanently. */
    void leave() {
        clients.forEach(KeeperClient::leave);
    }

    /** Returns whether every request has completed or lost its connection. */
    boolean isDone() {
        return clients.stream().allMatch(KeeperClient::isDone);
    }
}
