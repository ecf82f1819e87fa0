package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.faults.WorkloadClient.Role;
import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ProductionSecurity;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;

/**
 * Paced clients that pipeline reads, writes, syncs and watches, and check every response. Each member has a writer and a reader, its
 * <em>residents</em>. Two more clients move between the members, and one opens short sessions.
 */
public final class Workload implements AutoCloseable {
    /** Ends a run that hangs. It exceeds every timeout of the servers several times. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final int CHECKED_OPERATIONS_MIN = 50;

    private final Ensemble ensemble;
    private final Timing timing;
    private final boolean localSessions;
    private final List<WorkloadClient> clients = new ArrayList<>();
    private final Histories histories = new Histories();
    private final DisruptionRecorder disruption = new DisruptionRecorder();
    private boolean disconnectsForbidden;
    private int gatewayPort;
    private final Queue<String> gatewayDisconnects = new ConcurrentLinkedQueue<>();

    private Workload(Ensemble ensemble, Timing timing, boolean localSessions, long seed) {
        this.ensemble = ensemble;
        this.timing = timing;
        this.localSessions = localSessions;
        for (Member member : members()) {
            add(Role.WRITER, member, seed);
            add(Role.READER, member, seed);
        }
        for (Role role : List.of(Role.ROAMER, Role.ROAMER, Role.VISITOR)) {
            add(role, members().get(clients.size() % members().size()), seed);
        }
    }

    private void add(Role role, Member home, long seed) {
        clients.add(new WorkloadClient(this, clients.size(), role, home, seed));
    }

    /** Starts the clients, and does not wait for them. */
    public static Workload start(Ensemble ensemble, Timing timing, boolean localSessions, long seed) {
        Workload workload = new Workload(ensemble, timing, localSessions, seed);
        workload.clients.forEach(WorkloadClient::start);
        return workload;
    }

    /** Starts as many clients of a gateway as there are Zookit members. */
    void addGatewayClients(int port, long seed) {
        gatewayPort = port;
        for (Member member : members()) {
            if (member.kind() == Member.Kind.OURS) {
                add(Role.RELAYED, member, seed);
                clients.get(clients.size() - 1).start();
            }
        }
    }

    /** Records that a client of the gateway has lost its connection. Thread-safe. */
    void gatewayDisconnected(String description) {
        gatewayDisconnects.add(description);
    }

    /** Waits until the clients of the gateway are served, and returns their disconnects since the last call. */
    List<String> takeGatewayDisconnects() throws Exception {
        awaitProgress(client -> client.role() == Role.RELAYED);
        return Stream.generate(gatewayDisconnects::poll)
                .takeWhile(Objects::nonNull)
                .toList();
    }

    int gatewayPort() {
        return gatewayPort;
    }

    List<Member> members() {
        return ensemble.members();
    }

    Optional<ProductionSecurity> production() {
        return ensemble.production();
    }

    Timing timing() {
        return timing;
    }

    boolean hasLocalSessions() {
        return localSessions;
    }

    Histories histories() {
        return histories;
    }

    DisruptionRecorder disruption() {
        return disruption;
    }

    /** Returns whether a session's requests are ordered across its connections, which Apache ZooKeeper does not guarantee. */
    boolean ordersConnections() {
        return members().stream().allMatch(member -> member.kind() == Member.Kind.OURS);
    }

    /** Sets whether {@link #await} fails if a resident has been disconnected in the current period. */
    void forbidDisconnects(boolean forbidden) {
        disconnectsForbidden = forbidden;
    }

    /** Waits until each of the members has completed a write and a read that were sent after this call. */
    public void awaitWrites(Collection<Member> members) throws Exception {
        awaitProgress(client -> client.role().isResident() && members.contains(client.home()));
    }

    /** Waits until each of the members has completed a read that was sent after this call. */
    void awaitReads(Collection<Member> members) throws Exception {
        awaitProgress(client -> client.role() == Role.READER && members.contains(client.home()));
    }

    private void awaitProgress(Predicate<WorkloadClient> selected) throws Exception {
        long start = System.nanoTime();
        List<WorkloadClient> waiting =
                new ArrayList<>(clients.stream().filter(selected).toList());
        await(
                () -> {
                    waiting.removeIf(client -> client.hasProgressedSince(start));
                    waiting.forEach(WorkloadClient::returnHome);
                    return waiting.isEmpty();
                },
                () -> "these clients complete a request at their server: " + waiting);
    }

    /** Waits for a condition, and fails as soon as a client observes a violation or a member exits by itself. */
    void await(Waiting.Condition condition, Supplier<String> what) throws Exception {
        Waiting.until(
                PATIENCE,
                () -> {
                    for (Member member : members()) {
                        assertFalse(member.exitedByItself(), () -> "Server " + member.id() + " has exited by itself");
                    }
                    clients.forEach(WorkloadClient::assertNoViolation);
                    if (disconnectsForbidden) {
                        assertEquals(List.of(), disruption.current().disconnects(), "Clients were disconnected");
                    }
                    return condition.holds();
                },
                what);
    }

    /** Stops the requests and checks the histories. The sessions stay open. Returns the number of operations that were checked for linearizability. */
    public long stopAndCheck() throws Exception {
        // Requests are paced, so a short run may have to continue until its histories are long enough to check.
        await(() -> histories.answered() >= CHECKED_OPERATIONS_MIN, () -> "the clients have completed more requests");
        awaitWrites(members());
        awaitProgress(client -> client.role() == Role.RELAYED);
        clients.forEach(WorkloadClient::drain);
        await(() -> clients.stream().allMatch(WorkloadClient::isIdle), () -> "all requests are complete: " + clients);
        assertTrue(
                disruption.current().lostSessions().stream().allMatch(Disruption.LostSession::local),
                () -> "Sessions were lost: " + disruption.current().lostSessions());
        histories.assertLinearizable();
        try (Client reader = ensemble.client()) {
            reader.zk().sync("/");
            histories.assertDurable(reader.zk());
            for (WorkloadClient client : clients) {
                long session = client.ephemeralOwner();
                if (session != 0) {
                    Stat stat = reader.zk().exists(WorkloadSession.ephemeralPath(session), false);
                    assertNotNull(stat, () -> "The ephemeral znode of " + client);
                    assertEquals(session, stat.getEphemeralOwner());
                }
            }
        }
        return histories.answered();
    }

    @Override
    public void close() throws IOException {
        try {
            for (WorkloadClient client : clients) {
                client.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
