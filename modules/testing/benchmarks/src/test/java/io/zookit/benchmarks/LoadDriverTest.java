package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.benchmarks.ScriptedServer.Script;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LoadDriverTest {
    private static final int XID_OFFSET = 4;
    private static final int ERROR_OFFSET = 16;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get-100-3x4",
                "set-100-3x4",
                "exists-0-1x1",
                "create-1k-2x5",
                "multi-100-2x3",
                "sequential-100-1x7"
            })
    void aRunMeasuresItsWorkloadAndLeavesNoZnodeBehind(String scenario) throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        try (server) {
            LoadResult result = LoadDriver.run(plan(server, scenario));
            assertTrue(result.operations() > 0);
            assertTrue(result.throughput() > 0);
            assertTrue(result.p50Micros() > 0 && result.p50Micros() <= result.p99Micros());
            assertTrue(result.worstMicros() * 1.04 >= result.p999Micros());
            assertTrue(result.driverCoreShare() >= 0 && result.driverCoreShare() < 1.1);
        }
        Scenario parsed = Scenario.parse(scenario);
        assertEquals(1 + 1 + parsed.connections(), server.znodes().size(), "the root and the directories");
        assertEquals(
                parsed.workload().makesZnodes() ? 2 * parsed.connections() : 3 * parsed.connections(),
                server.sessionsClosed());
    }

    @Test
    void setsGoRoundOverTheZnodesThatLoadHasMade() throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        try (server) {
            LoadPlan plan = plan(server, "set-5-2x4", 7, Duration.ZERO, Duration.ofMillis(50));
            LoadDriver.load(plan);
            assertEquals(1 + 1 + 2 + 2 * 7, server.znodes().size());
            LoadResult result = LoadDriver.measure(plan);
            assertTrue(server.sets() >= result.operations());
        }
        assertTrue(server.znodes()
                .keySet()
                .containsAll(Set.of("/load/0000/0000000006", "/load/0001/0000000000", "/load/0001/0000000006")));
        assertEquals(1 + 1 + 2 + 2 * 7, server.znodes().size());
    }

    @Test
    void multiSetsTheConfiguredNumberOfZnodes() throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        try (server) {
            LoadPlan plan = plan(server, "multi-5-1x2", 20, Duration.ZERO, Duration.ofMillis(50));
            LoadDriver.load(plan);
            server.znodes().replaceAll((path, data) -> path.startsWith("/load/0000/") ? new byte[0] : data);
            LoadResult result = LoadDriver.measure(plan);
            assertTrue(server.sets() >= 10 * result.operations());
        }
        assertEquals(
                20,
                server.znodes().values().stream()
                        .filter(data -> data.length == 5)
                        .count());
    }

    @Test
    void aMultiThatFailedEndsTheRunThoughItsHeaderHasNoError() throws Exception {
        try (ScriptedServer server = new ScriptedServer(Script.HONEST)) {
            LoadPlan withoutZnodes = plan(server, "multi-5-1x2");
            ProtocolException failure = assertThrows(ProtocolException.class, () -> LoadDriver.measure(withoutZnodes));
            assertTrue(failure.getMessage().contains("error 0 and"), failure::getMessage);
        }
    }

    @Test
    void responsesMayBeFragmented() throws Exception {
        byte[][] withheld = new byte[1][];
        Script fragmenting = (number, reply) -> {
            // The second half of each reply goes with the next one; every third request gets all that is due.
            if (number < 3) {
                return reply;
            }
            byte[] before = withheld[0] == null ? new byte[0] : withheld[0];
            int cut = number % 3 == 0 ? reply.length : 7;
            withheld[0] = Arrays.copyOfRange(reply, cut, reply.length);
            return ByteBuffer.allocate(before.length + cut)
                    .put(before)
                    .put(reply, 0, cut)
                    .array();
        };
        try (ScriptedServer server = new ScriptedServer(fragmenting)) {
            // The 301 znodes and their two directories make the number of requests a multiple of three.
            LoadPlan plan = plan(server, "create-100-1x6", 301, Duration.ZERO, Duration.ZERO);
            LoadDriver.load(plan);
            assertEquals(304, server.znodes().size());
        }
    }

    @Test
    void aReplyWithAnotherXidEndsTheRun() throws Exception {
        assertFails("the server sent xid 99", reply -> reply.putInt(XID_OFFSET, 99));
    }

    @Test
    void aReplyWithAnErrorEndsTheRun() throws Exception {
        assertFails("error -4 and", reply -> reply.putInt(ERROR_OFFSET, -4));
    }

    @Test
    void aReplyOfAnotherLengthEndsTheRunAtOnce() throws Exception {
        assertFails("and 1000000 bytes", reply -> reply.putInt(0, 1_000_000));
    }

    @Test
    void aServerThatClosesTheConnectionEndsTheRun() throws Exception {
        try (ScriptedServer server = new ScriptedServer((number, reply) -> number < 20 ? reply : new byte[0])) {
            assertThrows(IOException.class, () -> LoadDriver.run(plan(server, "get-10-2x4")));
        }
    }

    /** Corrupts the twentieth reply of each connection. */
    private static void assertFails(String message, Consumer<ByteBuffer> change) throws Exception {
        Script script = (number, reply) -> {
            if (number == 20) {
                change.accept(ByteBuffer.wrap(reply));
            }
            return reply;
        };
        try (ScriptedServer server = new ScriptedServer(script)) {
            ProtocolException failure =
                    assertThrows(ProtocolException.class, () -> LoadDriver.run(plan(server, "get-10-2x4")));
            assertTrue(failure.getMessage().contains(message), failure::getMessage);
        }
    }

    private static LoadPlan plan(ScriptedServer server, String scenario) {
        return plan(
                server, scenario, Scenario.parse(scenario).inFlight(), Duration.ofMillis(20), Duration.ofMillis(100));
    }

    private static LoadPlan plan(
            ScriptedServer server, String scenario, int znodes, Duration warmUp, Duration measured) {
        List<Long> pids = List.of(ProcessHandle.current().pid());
        return new LoadPlan(List.of(server.address()), pids, Scenario.parse(scenario), 0, znodes, warmUp, measured);
    }
}
