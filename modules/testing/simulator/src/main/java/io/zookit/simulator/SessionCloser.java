package io.zookit.simulator;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.RandomStream;
import io.zookit.wire.JuteReader;
import io.zookit.wire.MemberQuery;
import io.zookit.wire.TxnCodec;
import java.util.List;

/**
 * An operator who closes random sessions through any member while faults are injected. Their leases must still hold
 * (invariants I29 and R1).
 */
final class SessionCloser {
    private static final long INTERVAL_MICROS_MAX = 400_000;

    private final World world;
    private final RandomStream random;

    SessionCloser(World world) {
        this.world = world;
        this.random = world.random.named("session closer");
    }

    /** Checks that a global session whose client has learned of its expiry is closed (invariant I39). */
    static void expiryReported(World world, long sessionId) {
        if ((world.options.has(Feature.SESSION_CLOSES) || SecretScenario.isOnAllMembers(world))
                && world.checkers.history().txns().stream()
                        .map(stored -> TxnCodec.read(JuteReader.of(stored.record())))
                        .noneMatch(logged ->
                                logged.header().sessionId() == sessionId && logged.txn() instanceof Txn.CloseSession)) {
            throw new Violation("I39", "session " + Zxid.text(sessionId) + " is reported as expired, but still exists");
        }
    }

    void start() {
        if (world.options.has(Feature.SESSION_CLOSES)) {
            world.again(() -> random.between(1, INTERVAL_MICROS_MAX), () -> world.healed, this::close);
        }
    }

    private void close() {
        SimulatedServer entry = random.of(world.servers);
        ServerProcess process = entry.process();
        // A server that has been deposed, or has never led, must refuse.
        SimulatedServer target = world.servers.stream()
                .filter(server -> server.leads() && random.percent(90))
                .findFirst()
                .orElse(random.of(world.servers));
        if (process != null
                && process.replica().isServing()
                && !process.replica().state().sessions().isEmpty()) {
            long sessionId = random.of(List.copyOf(process.replica().state().sessions()));
            process.enter(() -> process.replica()
                    .query(target.id(), new MemberQuery(MemberQuery.Kind.CLOSE_SESSION, sessionId), result -> {
                        if (result.contains("\"accepted\":true")) {
                            world.trace(
                                    entry.id(),
                                    entry == target ? "session closed" : "session closed by relay",
                                    sessionId,
                                    0);
                        }
                    }));
        }
    }
}
