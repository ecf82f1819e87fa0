package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.benchmarks.DelayTrial.Measurement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DelayTrialTest {
    private static final String SLOW_DISK =
            "../../../assembly/tests/src/test/resources/io/zookit/assembly/fixture/slow-disk.c";
    private static final String REQUIREMENTS =
            "echo '#include <linux/if_tun.h>' | cc -E - > /dev/null && unshare -Urn ip tuntap add mode tun"
                    + " && unshare -Urn ip rule delete priority 0";
    private static final int SYNC_MICROS = 1_500;
    private static final int TRIP_MICROS = 700;
    private static final int PROBES = 5;

    @Test
    void theTableHasTheMedianAndTheHighestDelayOfTheRows() {
        List<SummaryRow> rows = SummaryRow.parseAll("sync-get@3,new-session@3,set-100-64x1@3");
        SummaryTable table = new SummaryTable(List.of("zookit"), List.of());
        DelayTrial.addRound(
                table,
                "zookit",
                List.of(
                        new Measurement(rows.get(0), 900, 104, 110, 530),
                        new Measurement(rows.get(1), 300, 100, 100, 520),
                        new Measurement(rows.get(2), 8_000, 150, 190, 510)));
        assertEquals("""
                | workload | figure | zookit |
                |---|---|---:|
                | sync and get, one in flight, three servers | op/s | 900 |
                | open and close a session, one at a time, three servers | op/s | 300 |
                | set 100 B, 64 clients with one in flight, three servers | op/s | 8,000 |
                | achieved packet delay | us, median row | 104 |
                |  | us, highest row | 150 |
                | achieved one-way trip | us, median row | 110 |
                |  | us, highest row | 190 |
                | achieved fsync | us, median row | 520 |
                |  | us, highest row | 530 |
                """, table.print());
    }

    @Test
    void packetsPassThroughTheRelayAndSyncsThroughTheLibrary(@TempDir Path directory) throws Exception {
        Process check = new ProcessBuilder("sh", "-c", REQUIREMENTS).start();
        assumeTrue(check.waitFor() == 0, "cannot compile C or create a TUN device in a network namespace");
        String launcher = directory.resolve("delayed-network").toString();
        run("cc", "-o", launcher, "src/main/c/delayed-network.c");
        run("cc", "-shared", "-fPIC", "-o", directory.resolve("slow-disk.so").toString(), SLOW_DISK);

        String output = run(
                launcher,
                directory.resolve("network").toString(),
                JavaProgram.running().program("java").toString(),
                "-cp",
                "target/classes:target/test-classes",
                InNamespace.class.getName(),
                directory.toString());

        String[] totals = output.substring(output.lastIndexOf(':') + 1).trim().split(" ", -1);
        assertTrue(Long.parseLong(totals[0]) >= 2 * PROBES, "each probe is a round trip: " + output);
        assertEquals("1", totals[1], output);
        assertTrue(Long.parseLong(totals[2]) >= SYNC_MICROS, output);
        assertTrue(Long.parseLong(totals[3]) >= 2_000L * PROBES * TRIP_MICROS, output);
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    /** Sends probes, syncs one file in another process, and prints the totals. */
    static final class InNamespace {
        private InNamespace() {}

        public static void main(String[] arguments) throws Exception {
            InjectedDelays delays = new InjectedDelays(Path.of(arguments[0]));
            delays.setSyncMicros(SYNC_MICROS);
            delays.setTripMicros(TRIP_MICROS);
            ProcessBuilder sync = new ProcessBuilder("sync", arguments[0]).inheritIO();
            sync.environment()
                    .putAll(delays.applyTo(ServerCommand.parse("server=unused")).environment());
            sync.start().waitFor();
            InjectedDelays.probeTripMicros(probes -> probes < PROBES);
            InjectedDelays.Totals totals = delays.totals("server");
            System.out.println("totals: " + totals.packets() + " " + totals.syncs() + " " + totals.syncMicros() + " "
                    + totals.heldNanos());
        }
    }
}
