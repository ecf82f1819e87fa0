package io.zookit.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.server.ZookitServer;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Floods a server with malformed frames over loopback. A well-behaved client must keep working, and no connections,
 * files or memory may leak.
 */
@Tag("slow")
class LiveServerFuzzTest {
    private static final int CONNECTIONS = 8;

    private static final long HEAP_GROWTH_MAX = 24L << 20;
    private static final long SETTLE_NANOS = 20_000_000_000L;

    private final long seed = Long.getLong("fuzz.seed", 20261122L);
    private final long frames = Long.getLong("fuzz.frames", 10_000);

    @TempDir
    Path directory = Path.of("");

    @Test
    void aFloodOfMalformedFramesLeaksNothing() {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("plugin.storage", "memory")
                .set("4lw.commands.whitelist", "*")
                .set("maxClientCnxns", "0")
                .set("minSessionTimeout", "1000")
                .build();
        PluginSource plugins = PluginSource.services(getClass().getClassLoader());
        try (ZookitServer server = ZookitServer.start(config, plugins);
                WellBehavedClient good = WellBehavedClient.connect(server.clientAddress())) {
            flood(server, good, Math.min(frames, 5_000), seed);
            settle("connections", () -> connections(good), 2);
            long filesBefore = openFiles();
            long heapBefore = usedHeap();
            flood(server, good, frames, seed + 1);
            long received = number(good.command("srvr"), "Received: ");
            assertTrue(
                    received > frames / 2, () -> "only " + received + " frames of " + frames + " came to be looked at");
            settle("connections", () -> connections(good), 2);
            settle("open files", LiveServerFuzzTest::openFiles, filesBefore);
            settle("heap", LiveServerFuzzTest::usedHeap, heapBefore + HEAP_GROWTH_MAX);
            good.works();
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("-Dfuzz.seed=" + seed, failure);
        }
    }

    private static void flood(ZookitServer server, WellBehavedClient good, long frames, long seed) {
        HostileClient[] hostile = new HostileClient[CONNECTIONS];
        for (int i = 0; i < CONNECTIONS; i++) {
            hostile[i] = new HostileClient(server.clientAddress(), new RandomValues(seed + i));
        }
        try {
            long sent = 0;
            while (sent < frames) {
                for (HostileClient client : hostile) {
                    sent += client.burst();
                }
                // The good client sends no pings, so these requests also keep its session alive.
                good.works();
            }
        } finally {
            for (HostileClient client : hostile) {
                client.close();
            }
        }
    }

    /** The count includes the good client's connection and the one for this query. */
    private static long connections(WellBehavedClient good) {
        return number(good.command("srvr"), "Connections: ");
    }

    private static long number(String srvr, String label) {
        return srvr.lines()
                .filter(line -> line.startsWith(label))
                .mapToLong(line -> Long.parseLong(line.substring(label.length())))
                .sum();
    }

    private static long openFiles() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return system instanceof UnixOperatingSystemMXBean unix ? unix.getOpenFileDescriptorCount() : 0;
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Polls until a value is within its limit, because resources are released asynchronously. */
    private static void settle(String what, LongSupplier now, long most) {
        long deadline = System.nanoTime() + SETTLE_NANOS;
        long seen = now.getAsLong();
        while (seen > most && System.nanoTime() < deadline) {
            Thread.onSpinWait();
            seen = now.getAsLong();
        }
        long last = seen;
        assertTrue(last <= most, () -> what + ": " + last + ", at most " + most + " were expected");
    }

    @Test
    void connectionWithoutAHandshakeIsClosedByTheServer() {
        Config config = Config.builder()
                .dataDir(directory)
                .set("clientPortAddress", "127.0.0.1")
                .set("plugin.storage", "memory")
                .build();
        PluginSource plugins = PluginSource.services(getClass().getClassLoader());
        try (ZookitServer server = ZookitServer.start(config, plugins)) {
            assertEquals("closed", HostileClient.tlsHello(server.clientAddress()));
            assertEquals("closed", HostileClient.httpRequest(server.clientAddress()));
        }
    }
}
