package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs seeds whose clients connect through gateways, and verifies that sessions move instead of merely being disconnected. */
@Tag("slow")
class GatewaySimulationTest {
    private static final int STEPS = 8_000;
    private static final int TWIN_STEPS = 1_000;
    private static final boolean SOAK = Boolean.getBoolean("zookit.sim.fresh");
    private static final int SEEDS = SOAK ? 600 : 22;

    @Test
    void aGatewayClientKeepsWhatItsDirectTwinKeeps() {
        // Seeds with local sessions have no twins. The seeds from this one on cover every outage.
        Map<String, Long> counts = run(TwinScenario.FIRST_SEED + 11, TWIN_STEPS);
        for (TwinScenario.Outage outage : TwinScenario.Outage.values()) {
            assertTrue(counts.containsKey("twins " + outage), () -> outage + " did not happen: " + counts);
        }
        assertTrue(counts.containsKey("twins under random faults"));
        assertTrue(
                counts.getOrDefault("twins: gateway disconnected", 0L) < counts.get("twins: direct disconnected"),
                "no gateway has hidden an outage");
    }

    @Test
    void movesKeepAllGuaranteesUnderFaults() {
        long first =
                GatewayScenario.FIRST_SEED + (SOAK ? System.currentTimeMillis() % (GatewayScenario.SEEDS - SEEDS) : 0);
        Map<String, Long> counts = run(first, STEPS);
        // In this run, a gateway tries a member that lacks the Keeper plugin.
        Simulation.run(SimulationOptions.of(400_000_108, STEPS));
        for (String event : List.of(
                "moved CONNECTION_LOST",
                "moved REQUESTED",
                "moved UNRESPONSIVE",
                "stays",
                "replays event",
                "replays response")) {
            assertTrue(counts.getOrDefault("gateway " + event, 0L) >= SEEDS, () -> event + " is too rare: " + counts);
        }
    }

    @Test
    void anUnmovableSessionOutlastsTheReconnectDelayBehindAFrozenMember() {
        ScriptedCluster cluster = new ScriptedCluster.Builder(1).start();
        ScriptedClient client = cluster.connectThroughGateway(1);
        client.create("/a");
        client.pin();

        cluster.pause(1, 2 * client.timeoutMillis());
        cluster.runFor(client.timeoutMillis() * 2 / 3);
        client.disconnect();
        cluster.runFor(client.timeoutMillis() * 2 / 3);

        assertTrue(cluster.hasSession(3, client));
        client.connectTo(2).set("/a", "resumed");
    }

    private static Map<String, Long> run(long firstSeed, int steps) {
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + SEEDS; seed++) {
            Simulation.run(SimulationOptions.of(seed, steps))
                    .counts()
                    .forEach((event, count) -> counts.merge(event, count, Long::sum));
        }
        return counts;
    }
}
