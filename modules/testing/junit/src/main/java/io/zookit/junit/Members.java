package io.zookit.junit;

import io.zookit.kernel.ClosingStack;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.consensus.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The members of one test ensemble and the network between them. Thread-safe. */
final class Members implements Servers {
    /** The time allowed for the leader to start tracking a session that was created on a follower. */
    private static final long NEW_SESSION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EnsembleNetwork network;
    private final List<ZookitMember> all = new ArrayList<>();
    private final ClosingStack closing = new ClosingStack();

    /**
     * Creates the members without starting them. If one cannot be created, the others are closed.
     *
     * @param network the network between the members, which is closed when the members are closed
     * @param count the number of members; ids start at 1
     * @param settings the {@code zoo.cfg} keys and values for all members, without the server lines
     * @param own the plugins that the test supplies
     * @param loader the class loader in which the other plugins are discovered as services
     */
    static Members make(
            EnsembleNetwork network,
            int count,
            Map<String, String> settings,
            List<PluginProvider<?>> own,
            ClassLoader loader) {
        Members members = new Members(network);
        try {
            members.add(count, settings, own, loader);
            return members;
        } catch (RuntimeException | Error failure) {
            try {
                members.close();
            } catch (RuntimeException | Error further) {
                failure.addSuppressed(further);
            }
            throw failure;
        }
    }

    private Members(EnsembleNetwork network) {
        this.network = network;
        closing.push(network::close);
    }

    private void add(int count, Map<String, String> settings, List<PluginProvider<?>> own, ClassLoader loader) {
        Map<String, String> whole = new LinkedHashMap<>(settings);
        for (int id = 1; id <= count; id++) {
            whole.put("server." + id, "127.0.0.1:" + network.port(id) + ":" + network.port(id));
        }
        for (int id = 1; id <= count; id++) {
            TestPlugins plugins = new TestPlugins(own, loader, network.socketsOf(id));
            TemporaryDirectory directory = TemporaryDirectory.create();
            TestServer server = new TestServer(whole, plugins, directory);
            closing.push(server::close);
            directory.write("myid", Integer.toString(id));
            all.add(new ZookitMember(id, server, this));
        }
    }

    @Override
    public void start() {
        all.forEach(member -> member.server().start());
        all.forEach(this::awaitServing);
    }

    @Override
    public void close() {
        closing.close();
    }

    List<ZookitMember> all() {
        return List.copyOf(all);
    }

    EnsembleNetwork network() {
        return network;
    }

    /** Waits until a member serves clients. Returns immediately if the member is not part of a reachable majority. */
    void awaitServing(ZookitMember member) {
        Polling.await(
                () -> !isWithMajority(member) || member.role() != Role.LOOKING, () -> member + " has found no leader");
    }

    private boolean isWithMajority(ZookitMember member) {
        return isThere(member) && 2 * all.stream().filter(Members::isThere).count() > all.size();
    }

    private static boolean isThere(ZookitMember member) {
        return member.isRunning() && !member.isCut();
    }

    /** Waits until exactly one member leads, and returns it. */
    ZookitMember leader() {
        Polling.await(() -> leaders().size() == 1, () -> "no member leads");
        return leaders().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the leader was lost during the operation"));
    }

    /** Waits until the other running, reachable members serve clients, and returns them. */
    List<ZookitMember> followers() {
        ZookitMember leader = leader();
        List<ZookitMember> others = all.stream()
                .filter(member -> member != leader && isThere(member))
                .toList();
        others.forEach(this::awaitServing);
        return others;
    }

    /** Reconnects all partitioned members and starts all stopped ones. */
    void heal() {
        all.forEach(member -> network.join(member.id()));
        start();
    }

    private List<ZookitMember> leaders() {
        return all.stream().filter(member -> member.role() == Role.LEADING).toList();
    }

    /**
     * Expires a session on the member that tracks it, wherever the client is connected, and waits until every serving
     * member has applied the close.
     */
    void expire(long sessionId) {
        leader();
        if (!Polling.await(NEW_SESSION_NANOS, () -> keeper(sessionId).isPresent())) {
            throw EarlyExpiry.noSuchSession(sessionId, "the ensemble has");
        }
        ZookitMember keeper =
                keeper(sessionId).orElseThrow(() -> EarlyExpiry.noSuchSession(sessionId, "the ensemble has"));
        Role role = keeper.role();
        // A local session is closed on its own member only, and the others are not notified.
        List<CompletableFuture<Void>> farewells = all.stream()
                .filter(member -> member == keeper || (role == Role.LEADING && member.role() != Role.LOOKING))
                .map(member -> member.server().plugins().expiry().farewell(sessionId))
                .toList();
        keeper.server().plugins().expiry().expire(sessionId);
        farewells.forEach(farewell -> Polling.await(farewell, () -> EarlyExpiry.hasNotEnded(sessionId)));
        if (keeper.role() != role) {
            throw new IllegalStateException(keeper + " lost its role while expiring a session. Retry the call.");
        }
    }

    /** Returns the member that tracks a session: the leader, or for a local session the member that holds it. */
    private Optional<ZookitMember> keeper(long sessionId) {
        return all.stream()
                .filter(member -> member.role() != Role.LOOKING
                        && member.server().plugins().expiry().knows(sessionId))
                .findFirst();
    }
}
