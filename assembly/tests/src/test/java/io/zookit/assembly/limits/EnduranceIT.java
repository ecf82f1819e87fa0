package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.SecureEnsemble;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.limits.ResourceUsage.Resource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link ChurnLoad} with elections on the production configuration, and checks that the members' resources level off and
 * that only abandoned sessions expire. No member restarts, because that would hide a leak. The samples are written to
 * {@code target/endurance.tsv}.
 */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
class EnduranceIT {
    /** Each third of the run must see every member lead. */
    private static final int ROUNDS_MIN = 9;

    @TempDir
    Path directory = Path.of("");

    private final Map<Integer, List<Map<Resource, Long>>> samples = new TreeMap<>();
    private final StringBuilder table = new StringBuilder("round\tsessions\tinterrupted\texpired\trequests\tserver");

    /**
     * The shape of a run, which ends when it has reached both minimums.
     *
     * @param freezesPerRound how often the leader is frozen between two samples; the leadership is then moved once
     * @param requestsPerPhase the requests before each freeze, and after the move
     */
    private record Workload(
            int stepsPerSessionMax, int freezesPerRound, int requestsPerPhase, int sessionsMin, Duration durationMin) {}

    @Test
    @EnabledIfSystemProperty(named = "zookit.endurance.minutes", matches = "[1-9][0-9]*")
    void resourcesLevelOff() throws Exception {
        check(new Workload(200, 1, 8_000, 0, Duration.ofMinutes(Long.getLong("zookit.endurance.minutes"))));
    }

    /** Has the sessions and elections of an hour, so it finds their leaks, but none that depend on time. */
    @Test
    void resourcesLevelOffWithShortSessions() throws Exception {
        check(new Workload(20, 14, 400, 7_000, Duration.ZERO));
    }

    private void check(Workload workload) throws Exception {
        try (SecureEnsemble ensemble = new SecureEnsemble(directory)) {
            // With the defaults, the history would grow for a day.
            ensemble.with(
                            "history.maxBytes=16000000",
                            "snapCount=20000",
                            "preAllocSize=4096",
                            "txnLogSizeLimitInKb=4096")
                    .install();
            ensemble.set("SERVER_JVMFLAGS", ResourceUsage.JVM_OPTION);
            ensemble.startDaemons();
            run(ensemble, workload);
            ensemble.await("zkTool.sh status --server $SERVERS", 0, "HEALTHY");
        }
        assertEquals(List.of(), growingResources(), table::toString);
    }

    private void run(SecureEnsemble ensemble, Workload workload) throws Exception {
        List.of(Resource.values()).forEach(resource -> table.append('\t').append(resource));
        Random seeds = new Random(1);
        ChurnLoad load = new ChurnLoad(ensemble, workload.stepsPerSessionMax());
        long deadline = System.nanoTime() + workload.durationMin().toNanos();
        try {
            for (int round = 0;
                    round < ROUNDS_MIN || load.sessions() < workload.sessionsMin() || System.nanoTime() < deadline;
                    round++) {
                load.start(seeds);
                for (int freeze = 0; freeze < workload.freezesPerRound(); freeze++) {
                    load.awaitRequests(workload.requestsPerPhase());
                    freezeLeader(ensemble, load, workload.requestsPerPhase() / 5);
                }
                ensemble.await("zkTool.sh status --server $SERVERS", 0, "HEALTHY");
                int next = SecureEnsemble.IDS.get(round % SecureEnsemble.IDS.size());
                if (leader(ensemble) != next) {
                    ensemble.run("zkTool.sh move-leader --server $SERVERS $ID", next);
                }
                load.awaitRequests(workload.requestsPerPhase());
                load.pause();
                sample(
                        ensemble,
                        "%d\t%d\t%d\t%d\t%d"
                                .formatted(
                                        round,
                                        load.sessions(),
                                        load.interruptedSessions(),
                                        load.expiredSessions(),
                                        load.requests()));
                assertEquals(0, load.expiredSessions(), () -> "Sessions expired while in use:\n" + table);
            }
        } finally {
            load.close();
        }
    }

    /** Stops the leader's process until the others have served this many requests under a new one. */
    private static void freezeLeader(SecureEnsemble ensemble, ChurnLoad load, int requests) throws Exception {
        int leader = leader(ensemble);
        ensemble.run("kill -STOP " + ensemble.pid(leader), leader);
        load.awaitRequests(requests);
        ensemble.run("kill -CONT " + ensemble.pid(leader), leader);
    }

    /** Waits for one leader and two followers. Under load, starting a tool would take longer than an election. */
    private static int leader(SecureEnsemble ensemble) throws Exception {
        List<String> modes = new ArrayList<>();
        Waiting.until(
                () -> {
                    modes.clear();
                    for (int id : SecureEnsemble.IDS) {
                        modes.add(ensemble.mode(id));
                    }
                    return modes.contains("leader") && Collections.frequency(modes, "follower") == 2;
                },
                () -> "one leader and two followers in " + modes);
        return SecureEnsemble.IDS.get(modes.indexOf("leader"));
    }

    private void sample(SecureEnsemble ensemble, String progress) throws Exception {
        for (int id : SecureEnsemble.IDS) {
            Map<Resource, Long> usage = ResourceUsage.of(ensemble, id);
            samples.computeIfAbsent(id, first -> new ArrayList<>()).add(usage);
            table.append('\n').append(progress).append('\t').append(id);
            usage.values().forEach(value -> table.append('\t').append(value));
        }
        Files.writeString(Path.of("target/endurance.tsv"), table + "\n");
    }

    /** Compares the peak of the last third with that of the middle third. The first third is the warm-up. */
    private List<String> growingResources() {
        List<String> growing = new ArrayList<>();
        samples.forEach((id, rounds) -> {
            int third = rounds.size() / 3;
            int end = rounds.size();
            for (Resource resource : Resource.values()) {
                long middle = peak(rounds.subList(end - 2 * third, end - third), resource);
                long last = peak(rounds.subList(end - third, end), resource);
                if (last > middle + resource.variation) {
                    growing.add("%s of server %d grew from %d to %d".formatted(resource, id, middle, last));
                }
            }
        });
        return growing;
    }

    private static long peak(List<Map<Resource, Long>> rounds, Resource resource) {
        return rounds.stream().mapToLong(usage -> usage.get(resource)).max().orElseThrow();
    }
}
